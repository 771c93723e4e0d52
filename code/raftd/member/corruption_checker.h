#pragma once
/// @file
/// Compares each member's keys with the leader's. Raft gives all members the same log, but a bug or
/// a flipped bit can still make their stores differ.

#include "raftd/member/alarm_raiser.h"
#include "raftd/member/cluster.h"
#include "raftd/member/core.h"

namespace raft::member {

/// The leader sends its hash every Settings::hash_interval. A member that differs raises CORRUPT.
class CorruptionChecker {
 public:
  CorruptionChecker(Core& core, Cluster& cluster)
      : core_(core), cluster_(cluster), alarm_(core, store::AlarmType::corrupt) {}

  void tick();
  void receive(const LeaderHash& leader);

 private:
  Core& core_;
  Cluster& cluster_;
  AlarmRaiser alarm_;
  bool hashing_ = false;
};

}  // namespace raft::member
