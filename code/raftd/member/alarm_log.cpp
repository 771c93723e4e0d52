#include "raftd/member/alarm_log.h"

#include <fmt/format.h>

#include <algorithm>

namespace raft::member {

void AlarmLog::update() {
  const std::vector<store::Alarm>& active = core_.store().alarms();
  if (active == logged_) return;
  for (const store::Alarm& alarm : logged_) {
    if (std::ranges::count(active, alarm) > 0) continue;
    core_.log(LogLevel::info, describe(alarm) + " is cleared");
  }
  for (const store::Alarm& alarm : active) {
    if (std::ranges::count(logged_, alarm) > 0) continue;
    if (alarm.type == store::AlarmType::corrupt) {
      core_.log(LogLevel::error,
                describe(alarm) +
                    " is active: the cluster rejects reads and writes. Find the member that "
                    "differs with 'etcdctl endpoint hashkv --cluster', replace it, then run "
                    "'etcdctl alarm disarm'");
    } else {
      core_.log(LogLevel::warning,
                describe(alarm) +
                    " is active: the cluster rejects writes that need space. Delete keys and "
                    "compact, or raise --quota-backend-bytes, then run 'etcdctl alarm disarm'");
    }
  }
  logged_ = active;
}

std::string AlarmLog::describe(const store::Alarm& alarm) const {
  const AddressBook::Entry* const known = cluster_.book().find(alarm.member);
  return fmt::format("alarm {} of member {:x}{}",
                     alarm.type == store::AlarmType::corrupt ? "CORRUPT" : "NOSPACE", alarm.member,
                     known != nullptr ? " (" + known->name + ")" : "");
}

}  // namespace raft::member
