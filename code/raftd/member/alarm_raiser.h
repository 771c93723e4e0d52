#pragma once
/// @file
/// Raises one kind of alarm on behalf of this member.

#include <algorithm>
#include <utility>

#include "raftd/member/core.h"

namespace raft::member {

/// Keeps at most one proposal in flight.
class AlarmRaiser {
 public:
  AlarmRaiser(Core& core, store::AlarmType type) : core_(core), alarm_{core.id, type} {}

  /// Returns whether it proposed the alarm, which it does not if that is active or in flight.
  bool raise() {
    const auto& active = core_.store().alarms();
    if (std::ranges::count(active, alarm_) > 0 || std::exchange(in_flight_, true)) return false;
    core_.submit(WriteRequest{store::RaiseAlarm{alarm_}}, {.credentials = Internal{}},
                 [this](const Response&) { in_flight_ = false; });
    return true;
  }

 private:
  Core& core_;
  store::Alarm alarm_;
  bool in_flight_ = false;
};

}  // namespace raft::member
