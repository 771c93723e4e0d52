#pragma once
/// @file
/// Keeps the store within Settings::quota_bytes.

#include <fmt/format.h>

#include <cstdint>

#include "raftd/member/alarm_raiser.h"
#include "raftd/member/core.h"
#include "raftd/store/request_check.h"

namespace raft::member {

/// Checks a write before it is proposed, so writes in flight can overshoot the quota.
class Quota {
 public:
  explicit Quota(Core& core) : core_(core), alarm_(core, store::AlarmType::no_space) {}

  /// Whether the write fits. If not, raises NOSPACE, after which all members reject such writes.
  bool admits(const store::Request& request) {
    const std::uint64_t needed = store::space_for(request);
    const std::uint64_t quota = core_.settings.quota_bytes;
    if (needed == 0 || core_.store().bytes() + needed <= quota) return true;
    if (alarm_.raise()) {
      core_.log(LogLevel::warning, fmt::format("the store has reached its quota of {} bytes "
                                               "(--quota-backend-bytes); raising the NOSPACE alarm",
                                               quota));
    }
    return false;
  }

 private:
  Core& core_;
  AlarmRaiser alarm_;
};

}  // namespace raft::member
