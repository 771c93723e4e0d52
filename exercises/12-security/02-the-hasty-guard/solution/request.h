#pragma once

#include "raftd/store/requests.h"

/// The read is inside a nested transaction, which the buggy check doesn't examine.
inline raft::store::Txn request() {
  using namespace raft::store;
  return {.success = {{Txn{.success = {{Range{.key = "safe/code"}}}}}}};
}
