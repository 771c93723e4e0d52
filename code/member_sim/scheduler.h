#pragma once
/// @file
/// Virtual time, and the events that are due in it.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "core/move_only_function.h"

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
    events_.push_back({now_ + delay, ++last_number_, std::move(task)});
    std::push_heap(events_.begin(), events_.end(), later);
  }

  /// Runs the next event. If none is due by `limit`, advances to that time and returns false.
  bool run_next(Millis limit) {
    if (events_.empty() || events_.front().at > limit) {
      now_ = std::max(now_, limit);
      return false;
    }
    std::pop_heap(events_.begin(), events_.end(), later);
    Event event = std::move(events_.back());
    events_.pop_back();
    now_ = event.at;
    event.task();
    return true;
  }

 private:
  struct Event {
    Millis at;
    std::uint64_t number;
    Task task;
  };

  static bool later(const Event& a, const Event& b) {
    return a.at != b.at ? a.at > b.at : a.number > b.number;
  }

  Millis now_;
  std::uint64_t last_number_ = 0;
  std::vector<Event> events_;
};

}  // namespace raft::member_sim
