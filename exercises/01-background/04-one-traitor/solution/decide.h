#pragma once

#include <algorithm>
#include <cstddef>
#include <span>

#include "sim/background/oral_messages.h"

/// Returns a lieutenant's decision. `told` came from the commander, and `others` are the orders
/// that the other lieutenants forwarded.
inline raft::Order decide(raft::Order told, std::span<const raft::Order> others) {
  const auto attack = raft::Order::attack;
  const std::ptrdiff_t attacks =
      std::count(others.begin(), others.end(), attack) + (told == attack ? 1 : 0);
  return 2 * attacks > std::ssize(others) + 1 ? attack : raft::Order::retreat;
}
