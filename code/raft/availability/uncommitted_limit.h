#pragma once
/// @file
/// A leader that cannot commit goes on taking commands, and its log grows until there is no memory
/// left. So it refuses new ones when too many wait; clients that are told no at once can slow down.

#include <cstdint>
#include <tuple>

#include "raft/compaction/log_bytes.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// Bounds the entries that are not committed. How large a command may be is the business of whoever
/// takes it from a client.
struct UncommittedLimit {
  using builds_on = After<Replication>;
  using hears = Events<Elected, Appended, Committed>;
  using objects_to = Questions<Proposal>;

  explicit UncommittedLimit(const Setup& setup)
      : entries_uncommitted(setup.limits.entries_uncommitted),
        bytes_uncommitted(setup.limits.bytes_uncommitted) {}

  std::uint64_t entries_uncommitted;  ///< from so many on, no more are taken
  std::uint64_t bytes_uncommitted;    ///< the same limit in bytes
  LogBytes uncommitted;               ///< only updated on a leader

  bool allows(const Proposal& proposal, const auto& node) const {
    const std::uint64_t now = node.log.last_index().value - node.commit_index.value;
    if (now < entries_uncommitted && uncommitted.bytes() < bytes_uncommitted) return true;
    proposal.why = Refusal::too_much_uncommitted;
    return false;
  }

  void on(const Elected&, auto& node) {
    uncommitted = LogBytes(node.commit_index);
    uncommitted.extend_to(node.log.last_index(), node.log);
  }
  void on(const Appended&, auto& node) {
    if (node.leads()) uncommitted.extend_to(node.log.last_index(), node.log);
  }
  void on(const Committed&, auto& node) {
    if (node.leads()) uncommitted.shrink_to(node.commit_index, node.log);
  }

  auto fields() const { return std::tie(entries_uncommitted, bytes_uncommitted, uncommitted); }
  friend bool operator==(const UncommittedLimit&, const UncommittedLimit&) = default;
};

}  // namespace raft
