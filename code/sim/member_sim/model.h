#pragma once
/// @file
/// What etcd's API specifies, in the simplest possible form: a full copy of the keys for every
/// revision. It shares no logic with the store, the member or code/raftd/security/.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/security/guarded_store.h"
#include "raftd/store/responses.h"
#include "sim/member_sim/auth_model.h"
#include "sim/member_sim/scheduler.h"

namespace raft::member_sim {

/// A regular value. A *position* is a number of applied commands.
class Model {
 public:
  using Keys = std::map<std::string, Shared<store::KeyValue>>;

  /// The revocation of a lease.
  struct Revocation {
    std::size_t position = 0;
    Millis at{0};
    /// The first revision at which the lease is certainly gone.
    store::Revision revision = 0;
    bool expired = false;  ///< the leader revoked it, and not a client
  };
  /// One grant. A client can grant the same ID again after a revocation.
  struct Lease {
    store::LeaseId id = 0;
    std::int64_t ttl = 0;
    std::size_t position = 0;  ///< the first at which it exists
    std::optional<Revocation> revocation = {};
    /// The position of its oldest checkpoint that no renewal has cleared.
    std::optional<std::size_t> checkpoint = {};
  };

  /// A compaction that the leader decided on.
  struct AutoCompaction {
    store::Revision revision = 0;
    store::Revision latest = 0;  ///< the store's revision at the time
    Millis at{0};
  };

  /// What authorization depends on, at one position.
  struct State {
    store::Revision revision = 1;
    Shared<AuthModel> auth = {};
  };

  /// Executes a command from the log.
  store::Answer apply(std::string_view command, Millis now);
  /// The response of a store whose latest revision is `current`, and that was never compacted.
  store::Answer read(const store::Question& question, store::Revision current) const;

  std::size_t position() const { return states_.size() - 1; }
  const State& state_at(std::size_t position) const { return states_.at(position); }
  /// The first position that has this revision.
  std::size_t position_of(store::Revision revision) const;
  store::Revision revision() const { return static_cast<store::Revision>(keys_.size()) - 1; }
  store::Revision compacted() const { return compacted_; }
  /// The keys after a revision, from 0 to revision().
  const Keys& keys_at(store::Revision revision) const;
  /// The changes of a revision in order, each with the key's previous value.
  const std::vector<store::Event>& events_at(store::Revision revision) const;
  /// When the first member applied a revision.
  Millis written_at(store::Revision revision) const {
    return written_at_.at(static_cast<std::size_t>(revision));
  }
  const std::vector<AutoCompaction>& auto_compactions() const { return auto_compactions_; }
  /// All grants so far.
  const std::vector<Lease>& leases() const { return leases_; }
  /// The index in leases() of the lease that has this ID now.
  std::optional<std::size_t> live_lease(store::LeaseId id) const;
  const std::set<store::Alarm>& alarms() const { return alarms_; }
  const AuthModel& auth() const { return *states_.back().auth; }
  /// Whether authentication has been off at any position from this one on.
  bool auth_disabled_since(std::size_t position) const;

  /// Names a part of `state` that differs from the model, or returns nothing.
  std::optional<std::string> difference(const security::GuardedStore& state) const;

 private:
  class Transaction;

  store::Answer execute(const store::Request& request, bool by_leader, Millis now);
  store::Answer transact(const store::Operation& operation);
  store::Answer grant(store::LeaseGrant request);
  store::Answer checkpoint(const store::LeaseCheckpoint& request);
  store::Answer revoke(store::LeaseId id, bool by_leader, Millis now);

  std::vector<State> states_ = std::vector<State>(1);  // by position
  std::vector<Keys> keys_ = std::vector<Keys>(2);      // by revision; a new store has revision 1
  std::vector<std::vector<store::Event>> events_ = std::vector<std::vector<store::Event>>(2);
  std::vector<Millis> written_at_ = std::vector<Millis>(2);
  store::Revision compacted_ = 0;
  std::vector<AutoCompaction> auto_compactions_;
  std::vector<Lease> leases_;
  std::uint64_t chosen_ids_ = 0;
  std::set<store::Alarm> alarms_;
};

}  // namespace raft::member_sim
