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

#include "net/event_loop.h"
#include "service/rpc/callback_threads.h"

namespace raft::service {

/// Runs each task once, on one of its threads or in help(). Tasks may overlap. Thread-safe.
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

  /// Runs the oldest task, and returns false if there is none. The write's callback usually runs
  /// here too, because waking a gRPC thread for it would cost as much as the write.
  bool help() {
    std::unique_lock lock(mutex_);
    if (tasks_.empty()) return false;
    net::EventLoop::Task task = std::move(tasks_.front());
    tasks_.pop_front();
    lock.unlock();
    run_with_completion(std::move(task));
    return true;
  }

 private:
  static constexpr std::size_t tasks_per_thread = 32;  // fewer are not worth another wake-up

  void work() {
    while (wait_for_task()) {
      while (help()) continue;
    }
  }

  bool wait_for_task() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return stopping_ || !tasks_.empty(); });
    return !tasks_.empty();
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<net::EventLoop::Task> tasks_;
  bool stopping_ = false;
  std::vector<std::jthread> threads_;  // last, so that they stop first
};

}  // namespace raft::service
