#pragma once
/// @file
/// A simulated machine, whatever program it runs.

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "raft/coordination/admission.h"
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

/// What one run of a machine has told one run of a peer.
struct Handshake {
  coordination::Announcement announcement;
  std::string url;
  std::uint64_t sender_run = 0;  ///< see Machine::incarnation
  std::uint64_t receiver_run = 0;
};
/// Shared with the messages that were sent after it.
using SentAnnouncement = std::shared_ptr<const Handshake>;

/// A data directory that is not in use. The default is an empty one.
struct Directory {
  storage::SimulatedDisk disk = {};
  coordination::DirectoryRecords records = {};
};

/// Its Environment changes it. Others only read it.
struct Machine {
  std::string name = {};
  std::uint64_t id = 0;
  ServerId server = {};
  std::string url = {};  ///< where it listens for peers
  storage::SimulatedDisk disk = {};
  coordination::DirectoryRecords records = {};  ///< beside the log on its disk
  HostClock clock = {};

  bool running = false;
  std::uint64_t incarnation = 0;  ///< changes whenever the program starts or stops
  Millis changed_at{0};           ///< when that last happened
  bool removed = false;           ///< it has left the cluster, and does not start again
  unsigned refusals = 0;          ///< how often it has stopped because of its directory

  Millis paused_until{0};
  Millis slow_disk_until{0};
  Millis slow_disk_latency{0};
  Millis slow_jobs_until{0};

  bool turn_due = false;
  bool disk_busy = false;
  /// The URLs that it dials for each peer, by member ID.
  std::map<std::uint64_t, std::vector<std::string>> routes = {};
  /// The latest that the running program has sent to each peer, by member ID.
  std::map<std::uint64_t, SentAnnouncement> announced = {};
  /// The latest of each peer that the running program has accepted, by member ID.
  std::map<std::uint64_t, SentAnnouncement> admitted = {};

  ServerId slot() const { return server; }
  coordination::Incarnations::Member owner() const { return {server, id}; }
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
