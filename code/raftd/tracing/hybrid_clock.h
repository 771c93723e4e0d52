#pragma once
/// @file
/// A clock by which the members of a cluster put in order what happened on several machines. It is
/// Lamport's clock of chapter 1: what a message brings about is later than the message. But it
/// stays beside the machine's time as long as it can, so that a reader also sees how long things
/// took. Kulkarni and others 2014, "Logical Physical Clocks".

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace raft::service {

/// Gives each moment of a member a time of its own. Nothing is decided by it.
class HybridClock {
 public:
  using Time = std::chrono::microseconds;  ///< since 1970, roughly

  /// The next moment.
  /// @param machine  what time the machine has
  Time tick(Time machine) { return last_ = std::max(last_ + Time{1}, machine); }

  /// A message has brought the time of another member. If that is far ahead, the other's machine is
  /// wrong, and is not followed.
  void learn(Time other, Time machine) {
    if (other <= machine + furthest_ahead) last_ = std::max(last_, other);
  }

 private:
  static constexpr Time furthest_ahead = std::chrono::minutes(1);

  Time last_{0};
};

}  // namespace raft::service
