#pragma once
/// @file
/// Expires simple tokens. Every member reports the tokens that its clients use. The leader alone
/// times them, on its monotonic clock, and ends an unused session with a log entry. A new leader
/// gives every session a full TTL.

#include <chrono>
#include <map>
#include <set>
#include <string>

#include "raftd/member/cluster.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Both halves of the scheme: reporting uses, and the leader's timers.
class TokenKeeper {
 public:
  TokenKeeper(Core& core, const Cluster& cluster) : core_(core), cluster_(cluster) {}

  /// A client has used the token with this hash.
  void used(const std::string& hash) { unreported_.insert(hash); }
  void receive(const TokensUsed& report);
  /// Call it once per heartbeat interval.
  void poll();

 private:
  void report();
  void expire();

  Core& core_;
  const Cluster& cluster_;
  std::set<std::string> unreported_;
  Term term_;  // in which last_used_ was filled
  std::map<std::string, std::chrono::milliseconds> last_used_;
  std::set<std::string> ending_;  // the leader has proposed to end these sessions
};

}  // namespace raft::member
