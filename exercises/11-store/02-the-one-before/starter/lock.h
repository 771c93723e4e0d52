#pragma once

#include "raftd/store/requests.h"
#include "raftd/store/responses.h"

/// The transaction that tries to acquire the lock for `who`. It succeeds only if the lock is free.
inline raft::store::Txn take(const std::string& who, raft::store::LeaseId lease) {
  using namespace raft::store;
  return {.success = {{Put{.key = "lock", .value = who, .lease = lease}}}};
}

/// The fencing token that the lock's holder sends with each write.
/// @param taken  the store's response to the transaction that acquired the lock
inline std::int64_t token(const raft::store::Response& taken, raft::store::LeaseId lease) {
  return lease;  // A lease ID is unique. Is that enough?
}

/// Whether the file server accepts a write with this token.
/// @param remembered  the file server's state, which starts at 0 and is kept between calls
inline bool admits(std::int64_t& remembered, std::int64_t token) { return true; }
