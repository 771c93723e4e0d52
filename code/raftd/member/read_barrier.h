#pragma once
/// @file
/// Waits until this member has applied everything that was committed at the time of the call. All
/// waiters that arrive in one turn share a ReadIndex round.

#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "raft/core/move_only_function.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Repeats a round that fails, so a waiter survives a change of leader.
class ReadBarrier {
 public:
  using Continuation = MoveOnlyFunction<void()>;

  explicit ReadBarrier(Core& core) : core_(core) {}

  /// Calls `then` from finish(). It may be dropped instead once the tick `deadline` has passed.
  void wait(std::uint64_t deadline, Continuation then);
  /// Starts a round for the new waiters, if a leader is known.
  void flush();
  void finish(const ReadIndexResult& result);
  void tick();

  bool has_work() const { return !unsent_.empty() && core_.raft.leader(); }
  /// Whether any round has succeeded in this run.
  bool passed_once() const { return passed_once_; }

 private:
  struct Waiter {
    std::uint64_t deadline = 0;
    Continuation then = {};
  };

  Core& core_;
  std::vector<Waiter> unsent_;
  std::map<std::uint64_t, std::vector<Waiter>> rounds_;
  std::uint64_t last_round_ = 0;
  bool passed_once_ = false;
};

}  // namespace raft::member
