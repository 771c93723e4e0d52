#pragma once
/// @file
/// Chapter 8's node: a Raft whose log does not grow for ever.

#include "raft/compaction/compaction.h"
#include "raft/membership/raft.h"

namespace raft {

template <class Whole, class... More>
struct With;
template <class... Parts, class... More>
struct With<Node<Parts...>, More...> {
  using type = Node<Parts..., More...>;
};

/// The Raft of chapters 2 to 5, and snapshots.
using CompactingNode = With<Raft, Compaction>::type;

}  // namespace raft
