#pragma once
/// @file
/// Virtual time, and the events that are due in it.

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "raft/core/move_only_function.h"

namespace raft::member_sim {

/// A duration, or the time since the start of a run.
using Millis = std::chrono::milliseconds;

/// Runs events in order of time, and those with equal times in the order they were added.
class Scheduler {
 public:
  using Task = MoveOnlyFunction<void()>;

  explicit Scheduler(Millis start) : now_(start) {}

  Millis now() const { return now_; }

  void after(Millis delay, Task task) {
    if (free_tasks_.empty()) {
      free_tasks_.push_back(tasks_.size());
      tasks_.emplace_back();
    }
    const std::size_t index = free_tasks_.back();
    free_tasks_.pop_back();
    tasks_[index] = std::move(task);
    events_.push_back({now_ + delay, ++last_number_, index});
    std::push_heap(events_.begin(), events_.end(), Later());
  }

  /// Runs the next event. If none is due by `limit`, advances to that time and returns false.
  bool run_next(Millis limit) {
    if (events_.empty() || events_.front().at > limit) {
      now_ = std::max(now_, limit);
      return false;
    }
    std::pop_heap(events_.begin(), events_.end(), Later());
    const Event event = events_.back();
    events_.pop_back();
    now_ = event.at;
    Task task = std::move(tasks_[event.task]);
    free_tasks_.push_back(event.task);
    task();
    return true;
  }

 private:
  // The tasks stay outside the heap, because they are slow to move.
  struct Event {
    Millis at;
    std::uint64_t number;
    std::size_t task;  // an index in tasks_
  };
  struct Later {
    bool operator()(const Event& a, const Event& b) const {
      return a.at != b.at ? a.at > b.at : a.number > b.number;
    }
  };

  Millis now_;
  std::uint64_t last_number_ = 0;
  std::vector<Event> events_;
  std::vector<Task> tasks_;
  std::vector<std::size_t> free_tasks_;
};

}  // namespace raft::member_sim
