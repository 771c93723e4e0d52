#pragma once

#include <variant>

#include "guard_trials.h"
#include "raftd/store/requests.h"

inline bool may(const Rights& mine, const raft::store::Range& range) {
  return mine.may_read(range.key, range.range_end);
}

inline bool may(const Rights& mine, const raft::store::Put& put) {
  return mine.may_write(put.key) && (!put.prev_kv || mine.may_read(put.key));
}

inline bool may(const Rights& mine, const raft::store::DeleteRange& range) {
  return mine.may_write(range.key, range.range_end) &&
         (!range.prev_kv || mine.may_read(range.key, range.range_end));
}

/// Whether a user with the permissions `mine` may run the transaction.
inline bool may(const Rights& mine, const raft::store::Txn& txn) {
  for (const raft::store::Compare& one : txn.compare) {
    if (!mine.may_read(one.key, one.range_end)) return false;
  }
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const raft::store::Operation& one : *branch) {
      if (!std::visit([&](const auto& request) { return may(mine, request); }, one.request)) {
        return false;
      }
    }
  }
  return true;
}
