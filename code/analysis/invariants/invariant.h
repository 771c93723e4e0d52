#pragma once
/// @file
/// The invariants by name: what each says, where the paper says it, and what usually breaks it.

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

/// The five of the paper's Figure 3, then the things that only ever grow, then what must outlive a
/// crash, and what takes the place of a log.
enum class Invariant : std::uint8_t {
  election_safety,
  leader_append_only,
  log_matching,
  leader_completeness,
  state_machine_safety,
  term_monotonicity,
  vote_stability,
  commit_monotonicity,
  apply_order,
  stable_storage,
  snapshot_safety,
};

/// The names of all, in this order.
std::span<const char* const> invariant_names();

/// The invariant of this name, if there is one.
std::optional<Invariant> find_invariant(std::string_view name);

/// Some of the invariants.
using InvariantSet = PromiseSet<Invariant, Invariant::snapshot_safety>;

/// A violation of this invariant by a step of `server`, with all that is to be said of it.
Violation broken(Invariant invariant, ServerId server, std::vector<std::string> facts);

}  // namespace raft
