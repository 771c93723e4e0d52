#pragma once
/// @file
/// Automatic compaction of the store's history (Settings::auto_compaction).

#include <chrono>
#include <deque>

#include "raftd/member/core.h"

namespace raft::member {

/// The leader proposes the compactions. Every member records which revision it had at which time,
/// so a new leader continues without waiting for another retention period.
class Compactor {
 public:
  explicit Compactor(Core& core) : core_(core), settings_(core.settings.auto_compaction) {}

  /// Call it once per heartbeat interval, before applying that turn's entries.
  void poll();

 private:
  // The member had applied `revision` by the time `at`.
  struct Sample {
    std::chrono::milliseconds at{0};
    store::Revision revision = 0;
  };

  std::chrono::milliseconds interval() const;
  void sample();
  void propose(store::Revision revision);

  Core& core_;
  const AutoCompaction& settings_;
  std::deque<Sample> samples_;   // from the last retention period, oldest first
  store::Revision expired_ = 0;  // the newest sampled revision that is older than that
  bool started_ = false;
  std::chrono::milliseconds last_compaction_{0};  // or the first poll
  bool in_flight_ = false;
};

}  // namespace raft::member
