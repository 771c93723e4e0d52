#include "raftd/listener/cancellations.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

namespace raft::service {
namespace {

std::string without_port(const std::string& connection) {
  return connection.substr(0, connection.rfind(':'));
}

}  // namespace

Cancellations::Offenders Cancellations::check(const CallsOfConnections& sample,
                                              Clock::time_point now) {
  leak(now);
  std::erase_if(connections_, [&](const auto& known) { return !sample.contains(known.first); });
  return {.resetting = find_resetting(sample), .backlogged = find_backlogged(sample)};
}

void Cancellations::leak(Clock::time_point now) {
  const auto elapsed = std::chrono::duration_cast<std::chrono::milliseconds>(now - leaked_at_);
  leaked_at_ = now;
  const std::int64_t leaked = elapsed.count() * max_resets_per_second / 1000;
  for (auto& [address, level] : buckets_) level -= leaked;
  std::erase_if(buckets_, [](const auto& bucket) { return bucket.second <= 0; });
}

std::vector<std::string> Cancellations::find_resetting(const CallsOfConnections& sample) {
  std::vector<std::string> charged;
  for (const auto& [connection, calls] : sample) {
    History& history = connections_[connection];
    history.canceled_in_service += calls.canceled_in_service;
    const std::int64_t resets = calls.cancelled - history.canceled_in_service;
    if (history.reported || resets <= history.resets) continue;
    // The cap lets an address recover within seconds, however large its flood was.
    std::int64_t& level = buckets_[without_port(connection)];
    level = std::min(level + resets - std::exchange(history.resets, resets), 2 * max_reset_burst);
    charged.push_back(connection);
  }
  std::erase_if(charged, [&](const std::string& connection) {
    return buckets_[without_port(connection)] <= max_reset_burst;
  });
  for (const std::string& connection : charged) connections_[connection].reported = true;
  return charged;
}

// gRPC counts a call as canceled only when it frees it, which in a flood may be much later.
std::vector<std::string> Cancellations::find_backlogged(const CallsOfConnections& sample) {
  std::vector<std::pair<std::int64_t, std::string>> backlogs;
  std::int64_t total = 0;
  for (const auto& [connection, calls] : sample) {
    const History& history = connections_[connection];
    const std::int64_t canceled = std::max(calls.cancelled, history.canceled_in_service);
    const std::int64_t backlog = calls.begun - calls.answered - canceled - calls.in_service;
    if (history.reported || backlog <= 0) continue;
    backlogs.emplace_back(backlog, connection);
    total += backlog;
  }
  std::ranges::sort(backlogs, std::greater());
  std::vector<std::string> largest;
  for (const auto& [backlog, connection] : backlogs) {
    if (total <= max_backlog) break;
    total -= backlog;
    connections_[connection].reported = true;
    largest.push_back(connection);
  }
  return largest;
}

}  // namespace raft::service
