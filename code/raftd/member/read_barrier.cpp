#include "raftd/member/read_barrier.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace raft::member {

void ReadBarrier::wait(std::uint64_t deadline, Continuation then) {
  unsent_.push_back({deadline, std::move(then)});
}

void ReadBarrier::flush() {
  if (!has_work()) return;
  rounds_.emplace(++last_round_, std::exchange(unsent_, {}));
  core_.raft.read_index(last_round_);
}

void ReadBarrier::finish(const ReadIndexResult& result) {
  auto round = rounds_.extract(result.round);
  if (round.empty()) return;
  if (!result.confirmed) {
    std::ranges::move(round.mapped(), std::back_inserter(unsent_));
    return;
  }
  passed_once_ = true;
  for (Waiter& waiter : round.mapped()) waiter.then();
}

void ReadBarrier::tick() {
  if (!core_.at_heartbeat()) return;
  const auto expired = [this](const Waiter& waiter) { return waiter.deadline <= core_.ticks; };
  std::erase_if(unsent_, expired);
  std::erase_if(rounds_,
                [&](const auto& round) { return std::ranges::all_of(round.second, expired); });
}

}  // namespace raft::member
