#pragma once
/// @file
/// A simulated machine, whatever program it runs.

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "raft/coordination/incarnations.h"
#include "raft/storage/simulated_disk.h"
#include "raftd/member/settings.h"
#include "sim/member_sim/scheduler.h"

namespace raft::member_sim {

/// A monotonic clock whose rate can change, and a wall clock that can jump.
class HostClock {
 public:
  member::Time read(Millis now) const {
    constexpr std::int64_t epoch = 1'700'000'000;
    const Millis monotonic(microseconds(now) / 1000);
    return {monotonic, epoch + monotonic.count() / 1000 + skew_seconds_};
  }
  /// @param rate  in thousandths of the true rate
  void set(Millis now, std::int64_t rate, std::int64_t skew_seconds) {
    base_microseconds_ = microseconds(now);
    since_ = now;
    rate_ = rate;
    skew_seconds_ = skew_seconds;
  }
  /// The true duration of an interval on this clock.
  Millis true_duration(Millis local) const { return local * 1000 / rate_; }

 private:
  std::int64_t microseconds(Millis now) const {
    return base_microseconds_ + (now - since_).count() * rate_;
  }

  Millis since_{0};
  std::int64_t base_microseconds_ = 0;
  std::int64_t rate_ = 1000;
  std::int64_t skew_seconds_ = 0;
};

/// The contents of a file `incarnations`, shared with the messages that were sent after it.
using KnownIncarnations = std::shared_ptr<const coordination::Incarnations>;

/// A data directory that is not in use. The default is an empty one.
struct Directory {
  storage::SimulatedDisk disk = {};
  KnownIncarnations known = {};
};

/// Its Environment changes it. Others only read it.
struct Machine {
  std::string name = {};
  std::uint64_t id = 0;
  ServerId server = {};
  std::string url = {};  ///< where it listens for peers
  storage::SimulatedDisk disk = {};
  KnownIncarnations known = {};  ///< beside the log on its disk; null before the first start
  HostClock clock = {};

  bool running = false;
  std::uint64_t incarnation = 0;  ///< changes whenever the program starts or stops
  Millis changed_at{0};           ///< when that last happened
  bool removed = false;           ///< it has left the cluster, and does not start again

  Millis paused_until{0};
  Millis slow_disk_until{0};
  Millis slow_disk_latency{0};
  Millis slow_jobs_until{0};

  bool turn_due = false;
  bool disk_busy = false;
  /// The URLs that it dials for each peer, by member ID.
  std::map<std::uint64_t, std::vector<std::string>> routes = {};
  /// The incarnation of each peer that has connected to this incarnation, by member ID.
  std::map<std::uint64_t, std::uint64_t> connections = {};
  /// The latest numbers of each peer that the running program has accepted, by member ID.
  std::map<std::uint64_t, KnownIncarnations> admitted = {};

  ServerId slot() const { return server; }
  coordination::Incarnations::Member incarnation_key() const { return {server, id}; }
  bool has_route_to(const Machine& peer) const {
    const auto found = routes.find(peer.id);
    return found != routes.end() && std::ranges::count(found->second, peer.url) > 0;
  }
  /// The time since which it has run without a fault. It may be in the future.
  Millis sound_since() const {
    return std::max({changed_at, paused_until, slow_disk_until, slow_jobs_until});
  }
};

}  // namespace raft::member_sim
