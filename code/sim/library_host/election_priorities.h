#pragma once
/// @file
/// Constructs a reader's copy of the library's Raft. Exercise 15c adds election priorities to its
/// constructor.

#include <concepts>
#include <map>

#include "raft/node/setup.h"

namespace raft {

/// From 1 to 3, of which 3 is the highest.
using Priorities = std::map<ServerId, unsigned>;

template <class Node>
inline constexpr bool takes_priorities = std::constructible_from<Node, Setup, const Priorities&>;

/// Ignores the priorities if the copy still has the library's constructor.
template <class Node>
Node construct_node(const Setup& setup, const Priorities& priorities) {
  if constexpr (takes_priorities<Node>) {
    return Node(setup, priorities);
  } else {
    return Node(setup);
  }
}

}  // namespace raft
