#pragma once
/// @file
/// The reads that this replica serves itself. Each waits for a read index from the node, then for
/// the state machine to apply that entry, and then for its own query.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "raft/node/effects.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/machine_work.h"
#include "raft/replica/pending_requests.h"

namespace raft::net {

/// Not thread-safe.
class Reads {
 public:
  Reads(LocalReplica& replica, PendingRequests& pending) : replica_(replica), pending_(pending) {}

  /// False while too many wait for a state machine that hangs. They outlive their requests.
  bool has_room() const { return waiting_ < PendingRequests::max_count; }
  void add(RequestId id);
  /// Asks the node once for all reads that were added.
  void ask();
  /// Ignores an answer that is not to a read.
  void answered(const Answered& answered);
  void tick();

  bool has_queries() const { return !readable_.empty(); }
  /// Appends the oldest queries, up to this many.
  void take_queries(std::size_t count, std::vector<Query>& queries);
  /// The state only gets newer, so the queries without an answer can run in a later batch.
  void finish_queries(const std::vector<Query>& queries, std::vector<Result>& answers);

 private:
  PendingRequest* find_readable(RequestId id);

  LocalReplica& replica_;
  PendingRequests& pending_;
  std::vector<RequestId> added_;
  std::map<std::uint64_t, std::vector<RequestId>> asked_;  // by ticket, which is the first ID
  std::size_t waiting_ = 0;                                // the IDs in those two
  std::deque<RequestId> readable_;
};

}  // namespace raft::net
