#pragma once

#include "raftd/store/requests.h"

/// The transaction that the user `counter` sends. Change it to get past the buggy check.
inline raft::store::Txn request() {
  using namespace raft::store;
  return {.success = {{Range{.key = "safe/code"}}}};
}
