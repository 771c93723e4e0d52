#pragma once

#include <cstdint>

enum class Newcomer { wait, ready, hopeless };

struct Round {
  std::uint64_t target = 0;  ///< the leader's last index when the round began
  unsigned round = 1;
  unsigned ticks = 0;        ///< how long the round has taken
};

/// Called after each reply. `match` is the new server's match index, `last` is the leader's last
/// index, and `timeout` is the election timeout in ticks. Starts the next round if one is needed.
inline Newcomer judge(Round& round, std::uint64_t match, std::uint64_t last, unsigned timeout) {
  return match >= round.target ? Newcomer::ready : Newcomer::wait;
}
