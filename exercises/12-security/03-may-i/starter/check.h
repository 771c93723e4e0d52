#pragma once

#include <variant>

#include "guard_trials.h"
#include "raftd/store/requests.h"

inline bool may(const Rights& mine, const raft::store::Range& range) {
  return mine.may_read(range.key, range.range_end);
}

inline bool may(const Rights& mine, const raft::store::Put& put) { return mine.may_write(put.key); }

inline bool may(const Rights& mine, const raft::store::DeleteRange& range) {
  return mine.may_write(range.key, range.range_end);
}

/// Whether a user with the permissions `mine` may run the transaction.
inline bool may(const Rights& mine, const raft::store::Txn& txn) {
  for (const raft::store::Operation& one : txn.success) {
    if (!std::visit([&](const auto& request) { return may(mine, request); }, one.request)) {
      return false;
    }
  }
  return true;
}
