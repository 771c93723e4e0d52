#pragma once
/// @file
/// What several threads hand to one, which does it in that order. With this nothing of what the one
/// thread works on needs a lock.

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <utility>
#include <vector>

namespace raft::service {

using Clock = std::chrono::steady_clock;

/// Something to be done, once.
using Task = std::function<void()>;

/// Tasks that wait for their thread. For use from any thread.
class Tasks {
 public:
  void add(Task task) {
    {
      const std::lock_guard lock(mutex_);
      waiting_.push_back(std::move(task));
    }
    some_.notify_one();
  }

  /// All tasks that have come since the last time. If there are none, waits for one until then.
  std::vector<Task> take(Clock::time_point until) {
    std::unique_lock lock(mutex_);
    some_.wait_until(lock, until, [this] { return !waiting_.empty(); });
    return std::exchange(waiting_, {});
  }

 private:
  std::mutex mutex_;
  std::condition_variable some_;
  std::vector<Task> waiting_;
};

}  // namespace raft::service
