#pragma once
/// @file
/// A counter of the cloakroom who asks the store for more than he may have, and guards that look at
/// what he asks for.

#include <string>

#include "raftd/security/key_set.h"
#include "raftd/store/requests.h"

/// A user's permissions. In the tests, `counter` may read and write keys with the prefix `coats/`,
/// and may write but not read keys with the prefix `lost/`.
struct Rights {
  raft::security::KeySet readable = {};
  raft::security::KeySet writable = {};

  /// Whether the permission covers the whole range. An empty `range_end` means a single key.
  bool may_read(const std::string& key, const std::string& range_end = "") const {
    return readable.covers({key, range_end});
  }
  bool may_write(const std::string& key, const std::string& range_end = "") const {
    return writable.covers({key, range_end});
  }
};

/// What a reader writes: may somebody with these rights do all that is in the transaction?
using Check = bool (*)(const Rights& mine, const raft::store::Txn& txn);

/// What the check says wrongly of single puts, deletions and reads; "" if all is right. So do the
/// others.
std::string trouble_with_deeds(Check check);
/// Of requests that tell more than they seem to.
std::string trouble_with_answers(Check check);
/// Of transactions that have more in them than one sees at first.
std::string trouble_with_what_is_inside(Check check);
/// Of thousands of drawn transactions.
std::string trouble_with_drawn_transactions(Check check);

/// What the guard of chapter 12 says if the counter asks for this: "" if it refuses it.
std::string passed_by_the_guard(const raft::store::Txn& txn);
/// Here the trouble is that the counter does not get at `safe/code`, with the hasty guard
/// (code/sim/bugs/security.h).
std::string code_kept_by_the_hasty_guard(const raft::store::Txn& txn);
