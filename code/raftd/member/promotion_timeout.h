#pragma once
/// @file
/// Limits how long a promotion can block other membership changes.
///
/// Before the node gives a server a vote, it waits for that server to catch up: for ten election
/// timeouts if it is silent, and for as long as a snapshot takes. That is longer than a request may
/// take. Each of `raftd`'s new voters is already a learner, so it loses nothing if the leader gives
/// up early and tries again later.

#include <cstdint>
#include <tuple>

#include "raft/membership/membership.h"

namespace raft::member {

/// A part of the node. It abandons a change that is not in the log after one election timeout.
struct PromotionTimeout {
  using builds_on = After<Membership>;
  using hears = Events<Reconfigure, Tick>;

  explicit PromotionTimeout(const Setup& /*setup*/) {}

  std::uint32_t promotion_ticks = 0;  ///< since the latest change was requested

  void on(const Reconfigure& /*change*/, auto& /*node*/) { promotion_ticks = 0; }
  void on(const Tick& /*tick*/, auto& node) {
    if (node.change && ++promotion_ticks > node.election_timer.shortest()) {
      node.abandon_change(node);
    }
  }

  auto fields() const { return std::tie(promotion_ticks); }
  friend bool operator==(const PromotionTimeout&, const PromotionTimeout&) = default;
};

}  // namespace raft::member
