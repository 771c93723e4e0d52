#pragma once
/// @file
/// Starts stream writes outside the Raft thread, where thousands at once would delay heartbeats.

#include <algorithm>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "raft/transport/event_loop.h"

namespace raft::service {

/// Runs each task once, on one of its threads. Tasks may overlap. Thread-safe.
class WriteScheduler {
 public:
  WriteScheduler() : threads_(std::clamp(std::thread::hardware_concurrency(), 1U, 4U)) {
    for (std::jthread& thread : threads_) thread = std::jthread([this] { work(); });
  }
  /// Runs the remaining tasks first.
  ~WriteScheduler() {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
    changed_.notify_all();
  }

  void post(net::EventLoop::Task task) {
    std::unique_lock lock(mutex_);
    tasks_.push_back(std::move(task));
    const bool needs_thread = tasks_.size() % tasks_per_thread == 1;
    lock.unlock();
    if (needs_thread) changed_.notify_one();
  }

 private:
  static constexpr std::size_t tasks_per_thread = 32;  // fewer are not worth another wake-up

  void work() {
    while (net::EventLoop::Task task = next_task()) task();
  }

  // Empty once the scheduler is stopping and no task is left.
  net::EventLoop::Task next_task() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return stopping_ || !tasks_.empty(); });
    if (tasks_.empty()) return {};
    net::EventLoop::Task task = std::move(tasks_.front());
    tasks_.pop_front();
    return task;
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<net::EventLoop::Task> tasks_;
  bool stopping_ = false;
  std::vector<std::jthread> threads_;  // last, so that they stop first
};

}  // namespace raft::service
