#pragma once
/// @file
/// The liveness demands by name. An invariant says what never happens; a demand says what time must
/// bring once nothing stands in the way of it. simulation/liveness.h judges them.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/invariants/promise_set.h"
#include "analysis/invariants/violation.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// What is demanded. A group of servers *is in touch* while each of them runs at the right speed,
/// on a disk that works, and hears each of the others soon: simulation/contacts.h says how soon.
enum class LivenessDemand : std::uint8_t {
  /// A majority that is in touch has a leader within 20 election timeouts.
  leader_in_time,
  /// A leader that is in touch with a majority stays in office, unless it leaves the cluster or was
  /// asked to hand over.
  steady_leadership,
  /// What a leader has in its log is committed within 20 election timeouts, by it or another, while
  /// a majority is in touch: a leader that cannot do it makes room.
  progress,
  /// A leader has no more entries that are not committed, and no more under way to one follower,
  /// than its limits allow (node/setup.h), whatever the others do.
  bounded_memory,
};

/// The names of all, in this order.
std::span<const char* const> liveness_demand_names();

/// The demand of this name, if there is one.
std::optional<LivenessDemand> find_liveness_demand(std::string_view name);

/// Some of the demands.
using LivenessDemands = PromiseSet<LivenessDemand, LivenessDemand::bounded_memory>;

/// This demand is not met, because of a step of `server` or of nobody's, with all that is to be
/// said of it.
Violation unmet(LivenessDemand demand, std::optional<ServerId> server,
                std::vector<std::string> facts);

}  // namespace raft
