#pragma once
/// @file
/// The state machine behind the service: etcd's keys with revisions, transactions, leases and
/// alarms. It is a value like the small table of chapter 1, and everything about it follows from
/// the log.
///
/// **Revisions.** The store begins at revision 1, and each transaction that changes a key makes the
/// next one. A put or a delete alone is a transaction, too. Nothing is overwritten: a change is put
/// behind those before it (store/keyspace.h).
///
///     revision   change            the key a: create_revision, mod_revision, version
///            2   put a=1           2, 2, 1
///            3   put a=2, put b=9  2, 3, 2     one transaction, one revision
///            4   delete a          gone; but in the state of revision 3 it is still there
///            5   put a=3           5, 5, 1     another life of the same key
///
/// From this the rest follows. A reader asks for the state after a revision, and gets all of one
/// moment. A client that saw version 2 of a key changes it if it is still version 2 (Txn): a lock
/// without locks. A watch is a place in the history from which one reads on (store/watches.h). A
/// snapshot is the history, read while writes go on (store/store_image.h). And servers compare
/// their states by a hash of it.
///
/// **What goes through the log.** Requests do (store/requests.h): encoded(request) is a command
/// (store/encoding.h), apply() executes it on each server, and answer_in() reads the answer.
/// Questions do not. range() and read() are const and cost no entry; whether the state in which
/// they look is recent enough is the business of who calls them (chapter 9: clients/reads.h).
///
/// **What is not in here.** Time, chance, and whoever asks. A lease ends by a command
/// (store/lease_deadlines.h), a full disk is an alarm that a member raises by a command, and who
/// may do what is decided by the guard in front of it (security/guarded_store.h).

#include <cstddef>
#include <cstdint>
#include <expected>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "raftd/store/delete_backlog.h"
#include "raftd/store/error.h"
#include "raftd/store/keyspace.h"
#include "raftd/store/leases.h"
#include "raftd/store/request_check.h"
#include "raftd/store/requests.h"
#include "raftd/store/response_size.h"
#include "raftd/store/responses.h"

namespace raft::store {

/// What two servers compare. The hashes are equal if the states are and both were compacted at the
/// same revision.
struct StateHash {
  std::uint32_t hash = 0;
  Revision revision = 0;  ///< whose state it is
  Revision compacted = 0;

  friend bool operator==(const StateHash&, const StateHash&) = default;
};

/// Bounds the work of Store::execute(). Except for `max_operations`, the resulting state does not
/// depend on these options, so each server may choose its own.
struct ExecuteOptions {
  /// If response_bytes() of a put, delete or transaction would exceed this, the answer is
  /// Error::response_too_large. Unlike after other errors, the writes have been performed.
  std::uint64_t max_response_bytes = unlimited;
  /// If false, ranges are not read and `prev_kv` is ignored. Other fields and errors are unchanged.
  bool want_response = true;
  /// A range delete or lease revocation that brings a request's deleted keys above this is left to
  /// tidy(), in slices of at most this many keys. See Store::has_backlog().
  std::size_t max_inline_deletes = std::numeric_limits<std::size_t>::max();
  /// A larger transaction is rejected. All servers must use the same limit for a log entry.
  std::size_t max_operations = most_operations;
};

/// A regular value, a ReadableMachine (core/state_machine.h), and with store/store_image.h a
/// SnapshotableMachine. Copying does not depend on the number of keys.
///
/// One thread creates, changes and destroys a store and all its copies. It may lend a copy to one
/// other thread at a time, for its const functions, and keep changing the original. Responses
/// may be used and destroyed on any thread.
class Store {
 public:
  Store() = default;
  /// Of a snapshot.
  Store(Keyspace keys, Leases leases, std::vector<Alarm> alarms);

  /// Executes a command: encoded(request). The answer is for answer_in(). Bytes that are no request
  /// are answered with an error, as on every other server.
  std::string apply(std::string_view command);
  /// The same without bytes. O(log n) for each key that it concerns.
  Answer execute(const Request& request);
  Answer execute(const Request& request, const ExecuteOptions& options);
  /// Moves the values of puts into the store.
  Answer execute(Request&& request, const ExecuteOptions& options);
  /// The answer that execute() would give, without changing the store.
  Answer preview(const Request& request, std::uint64_t max_response_bytes) const;
  Answer preview(const Request& request, std::uint64_t max_response_bytes,
                 std::size_t max_operations) const;
  /// Whether to reject the request before proposing it. See store/response_size.h for the cost.
  /// Keys in the backlog still count, so the result may be too high for a request that blocks().
  bool response_would_exceed(const Request& request, std::uint64_t max_bytes) const;

  /// Whether tidy() still has to write tombstones of a delete that exceeded `max_inline_deletes`.
  /// Until then, keys() and leases() still show its keys as existing and attached. The store's own
  /// functions give the same results as without a backlog, except for bytes(). To do so, hash(),
  /// ==, ImageOf and blocked requests first finish it, which takes O(keys * log n).
  bool has_backlog() const { return !backlog_.empty(); }
  /// Whether the request should wait until the backlog is done: it is a compaction, or may involve
  /// a deleted key or a lease that has one. O(log n) for each operation and unfinished delete.
  bool blocks(const Request& request) const { return backlog_.blocks(request, keys_, leases_); }
  bool blocks(const Question& question) const { return backlog_.blocks(question, keys_, leases_); }
  /// The history has every change up to this revision. It is revision() if there is no backlog.
  Revision complete_revision() const {
    return has_backlog() ? backlog_.first_revision() - 1 : revision();
  }
  void finish_backlog() { backlog_.finish(keys_, leases_); }
  /// A copy whose backlog is finished.
  Store without_backlog() const;

  /// After a compaction there is memory to give back, more than can be done while others wait. Each
  /// call gives back some of it, if there is any. No answer depends on it, so that each server can
  /// do it when it has time. While there is a backlog, each call writes a slice of that instead.
  void tidy();
  /// Whether tidy() has work left.
  bool needs_tidy() const { return has_backlog() || keys_.needs_tidy(); }

  /// Answers encoded(question). The answer is for answer_in().
  std::string get(std::string_view question) const;
  /// A transaction must only read, otherwise this is a bug of the caller's.
  Answer read(const Question& question) const;
  /// Stops with Error::response_too_large once response_bytes() would exceed the limit.
  Answer read(const Question& question, std::uint64_t max_response_bytes) const;
  /// The same with another limit on a transaction's operations than `most_operations`.
  Answer read(const Question& question, std::uint64_t max_response_bytes,
              std::size_t max_operations) const;

  Revision revision() const { return keys_.revision(); }
  const Keyspace& keys() const { return keys_; }
  const Leases& leases() const { return leases_; }
  /// In the order of the members.
  const std::vector<Alarm>& alarms() const { return alarms_; }
  bool alarmed(AlarmType type) const;

  /// How large it is, in bytes; never 0. A member compares this with its quota before it proposes
  /// what needs space_for() (store/request_check.h), and if that is too much it refuses and raises
  /// the alarm.
  std::uint64_t bytes() const;
  /// Of the state after `revision`; 0: the latest. O(n).
  std::expected<StateHash, Error> hash(Revision revision = 0) const;

  auto fields() const { return std::tuple(hash()->hash, keys_.revision(), keys_.compacted()); }
  friend bool operator==(const Store& a, const Store& b) {
    if (a.has_backlog() || b.has_backlog()) return a.without_backlog() == b.without_backlog();
    return a.keys_ == b.keys_ && a.leases_ == b.leases_ && a.alarms_ == b.alarms_;
  }

 private:
  std::optional<Error> refusal_of(const Request& request, std::size_t max_operations) const;
  template <class KeyRequest>
  Answer perform(KeyRequest request, const ExecuteOptions& options);
  Answer perform(const Compact& request, const ExecuteOptions&);
  Answer perform(const LeaseGrant& request, const ExecuteOptions&);
  Answer perform(const LeaseRevoke& request, const ExecuteOptions& options);
  Answer perform(const LeaseCheckpoint& request, const ExecuteOptions&);
  Answer perform(const RaiseAlarm& request, const ExecuteOptions&);
  Answer perform(const ClearAlarm& request, const ExecuteOptions&);

  Keyspace keys_;
  Leases leases_;
  DeleteBacklog backlog_;
  std::vector<Alarm> alarms_;
  std::size_t tidy_debt_ = 0;  // changes written while tidy() had work left
};

}  // namespace raft::store
