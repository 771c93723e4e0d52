#pragma once
/// @file
/// Logs each alarm that is raised or cleared, whichever member or client did it.

#include <string>
#include <vector>

#include "raftd/member/cluster.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Compares states instead of commands, so it also reports alarms that come with a snapshot.
class AlarmLog {
 public:
  AlarmLog(Core& core, const Cluster& cluster) : core_(core), cluster_(cluster) {}

  /// Call it after entries have been applied.
  void update();

 private:
  std::string describe(const store::Alarm& alarm) const;

  Core& core_;
  const Cluster& cluster_;
  std::vector<store::Alarm> logged_;
};

}  // namespace raft::member
