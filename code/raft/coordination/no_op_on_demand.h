#pragma once
/// @file
/// Lets a leader append a no-op at any time. A disk that hangs shows only when it has to store
/// something, which may never happen in an idle cluster.

#include <tuple>

#include "raft/election/election.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft::coordination {

/// An input for the node. Only a leader acts on it.
struct AppendNoOp {};

/// A part of the node. Followers need not have it.
struct NoOpOnDemand {
  using builds_on = After<Election, Replication>;
  using hears = Events<AppendNoOp>;

  explicit NoOpOnDemand(const Setup& /*setup*/) {}

  static void on(const AppendNoOp& /*input*/, auto& node) {
    const Command nothing;
    if (node.leads()) node.append({&nothing, 1}, EntryKind::no_op, node);
  }

  static auto fields() { return std::tuple<>(); }
  friend bool operator==(const NoOpOnDemand&, const NoOpOnDemand&) = default;
};

}  // namespace raft::coordination
