#pragma once
/// @file
/// The plain Raft's rule against disruptive servers applies only to elections that a timer started
/// (code/sim/plain_host/steps.h). A reader's messages have no field for that, so it is kept here.

#include <cstdint>
#include <map>

namespace raft::pipe_test {

class TimerElections {
 public:
  /// Call this when a server starts for the first time in a run.
  void forget(unsigned server) { by_timer_.erase(server); }
  void record(unsigned candidate, std::uint64_t term, bool by_timer) {
    by_timer_[candidate][term] = by_timer;
  }
  bool by_timer(unsigned candidate, std::uint64_t term) { return by_timer_[candidate][term]; }

 private:
  std::map<unsigned, std::map<std::uint64_t, bool>> by_timer_;
};

}  // namespace raft::pipe_test
