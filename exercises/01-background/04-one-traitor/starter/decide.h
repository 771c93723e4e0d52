#pragma once

#include <span>

#include "sim/background/oral_messages.h"

/// Returns a lieutenant's decision. `told` came from the commander, and `others` are the orders
/// that the other lieutenants forwarded.
inline raft::Order decide(raft::Order told, std::span<const raft::Order> others) {
  return raft::Order::retreat;
}
