#pragma once
/// @file
/// What a request to the store takes: which keys its caller must be allowed to read and to write.
///
///     read, compare                    to read the keys
///     write, delete                    to write them; to read them, too, if it answers with what
///                                      was there
///     put a key into a lease, revoke   to write every key that the lease has: they end with it
///     or prolong it
///     list a lease's keys              to read them
///     grant a lease                    to be somebody
///     compact, alarms                  to be root
///
/// A transaction takes what each of its parts takes, in both branches, however deep it stands. It
/// is asked before it is known which branch will be taken, as the answer to that is already a
/// secret.

#include <optional>

#include "raftd/security/users.h"
#include "raftd/store/leases.h"
#include "raftd/store/requests.h"

namespace raft::security {

/// Judges the requests of one caller. Refers to users and leases as they are.
class Guard {
 public:
  using Objection = std::optional<store::Error>;

  Guard(const Caller& caller, const Users& users, const store::Leases& leases)
      : caller_(caller), users_(users), leases_(leases) {}

  Objection objection_to(const store::Request& request) const;
  Objection objection_to(const store::Question& question) const;
  /// To do this with all keys of a lease. One that is not there has none.
  Objection objection_to_keys_of(store::LeaseId lease, Access access) const;

 private:
  Objection judge(const store::Range& request) const;
  Objection judge(const store::Put& request) const;
  Objection judge(const store::DeleteRange& request) const;
  Objection judge(const store::Txn& request) const;
  Objection judge(const store::LeaseGrant&) const { return users_.objection_to(caller_); }
  Objection judge(const store::LeaseRevoke& request) const;
  /// Whatever is not named here only root may do.
  template <class Other>
  Objection judge(const Other&) const {
    return users_.objection_to_root(caller_);
  }
  Objection judge(Access access, const store::KeyRange& keys) const {
    return users_.objection_to(caller_, access, keys);
  }

  const Caller& caller_;
  const Users& users_;
  const store::Leases& leases_;
};

}  // namespace raft::security
