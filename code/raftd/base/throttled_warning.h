#pragma once
/// @file
/// A warning that clients can trigger, and that therefore must not flood the log.

#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>
#include <utility>

#include "raftd/base/log_line.h"

namespace raft::service {

/// Logs at most one line every ten seconds. Use one instance per kind of warning. Thread-safe.
class ThrottledWarning {
 public:
  void log(std::string message) {
    const auto now = std::chrono::steady_clock::now();
    std::uint64_t suppressed = 0;
    {
      const std::lock_guard lock(mutex_);
      if (now < next_) {
        ++suppressed_;
        return;
      }
      next_ = now + std::chrono::seconds(10);
      suppressed = std::exchange(suppressed_, 0);
    }
    if (suppressed > 0) message += " (" + std::to_string(suppressed) + " similar lines suppressed)";
    log_line(Gravity::warning, message);
  }

 private:
  std::mutex mutex_;
  std::chrono::steady_clock::time_point next_ = {};
  std::uint64_t suppressed_ = 0;
};

}  // namespace raft::service
