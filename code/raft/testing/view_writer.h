#pragma once
/// @file
/// Does the job of a replica's snapshot thread, without blocking.

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/replica/machine_runner.h"
#include "raft/replica/replica_core.h"

namespace raft::net {

class ViewWriter {
 public:
  /// Call it after each proceed(). Returns whether it has given the core an input.
  /// @param may_begin  whether a view may run now; otherwise it waits for a later call
  bool poll(ReplicaCore& core, const MachineRunner& runner, bool may_begin = true) {
    if (core.outputs().view) view_ = std::exchange(core.outputs().view, nullptr);
    if (view_ && may_begin) {
      SnapshotView view = std::exchange(view_, nullptr);
      chunks_.emplace();
      failure_ = runner.write(view, [this](std::string_view chunk) {
        chunks_->emplace_back(chunk);
        return std::optional<std::uint64_t>(0);
      });
    }
    const auto wanted = core.snapshot_bytes_wanted();
    if (!chunks_ || wanted == 0U) return false;
    if (wanted && !chunks_->empty()) {
      core.write_snapshot(chunks_->front());
      chunks_->pop_front();
    } else {
      core.end_snapshot(failure_);
      chunks_.reset();
    }
    return true;
  }

 private:
  SnapshotView view_;
  std::optional<std::deque<std::string>> chunks_;  // of the view that is being written
  std::optional<std::string> failure_;
};

}  // namespace raft::net
