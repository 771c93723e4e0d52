#pragma once
/// @file
/// The store of chapter 11 behind a guard. It is a state machine like the store alone, and executes
/// the same requests; but each has a caller in front of it, and is executed only if he may do that,
/// as users and roles are at this place of the log.

#include <cstddef>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "raftd/security/caller.h"
#include "raftd/security/users.h"
#include "raftd/store/store.h"

namespace raft::security {

/// A regular value, a ReadableMachine (core/state_machine.h), and with security/guarded_image.h a
/// SnapshotableMachine.
class GuardedStore {
 public:
  GuardedStore() = default;
  /// Of a snapshot.
  GuardedStore(store::Store store, Users users)
      : store_(std::move(store)), users_(std::move(users)) {}

  /// Executes a command: signed_by(caller, encoded(request)), of either kind of request
  /// (security/requests.h). The answer is for store::answer_in().
  std::string apply(std::string_view command);
  /// The same for a request that is already decoded. See store::Store::execute().
  store::Answer execute(const Caller& caller, store::Request&& request,
                        const store::ExecuteOptions& options);
  store::Answer execute(const Caller& caller, const UsersRequest& request);
  /// See store::Store::has_backlog().
  bool has_backlog() const { return store_.has_backlog(); }
  /// See store::Store::tidy().
  void tidy() { store_.tidy(); }
  /// See store::Store::needs_tidy().
  bool needs_tidy() const { return store_.needs_tidy(); }
  /// Answers signed_by(caller, store::encoded(question)), likewise.
  std::string get(std::string_view question) const;

  const store::Store& store() const { return store_; }
  const Users& users() const { return users_; }

  auto fields() const { return std::tuple_cat(store_.fields(), std::tuple(users_.revision())); }
  friend bool operator==(const GuardedStore&, const GuardedStore&) = default;

 private:
  store::Answer execute_encoded(const Caller& caller, std::string_view bytes,
                                std::size_t max_operations);

  store::Store store_;
  Users users_;
};

}  // namespace raft::security
