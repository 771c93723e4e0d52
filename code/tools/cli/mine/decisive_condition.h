#pragma once
/// @file
/// Finds a condition that causes a difference, by repeating the step with one condition negated at
/// a time. The debugging literature calls this predicate switching.

#include <cstddef>
#include <functional>
#include <optional>

#include "tools/cli/mine/difference_groups.h"
#include "tools/cli/mine/statement_log.h"

namespace raft::mine {

/// An `if` whose opposite result removes a difference, and adds none.
struct DecisiveCondition {
  std::size_t statement;
  std::size_t other_differences;  ///< the harmful ones that remain
};

/// The one that leaves the fewest differences, and of those the latest. Each trial has a process of
/// its own, since the code may crash or loop.
/// @param is_candidate  takes the position of a statement in `log`
std::optional<DecisiveCondition> find_decisive_condition(
    const DifferingStep& step, const Difference& difference, const StatementLog& log,
    const std::function<bool(std::size_t)>& is_candidate);

}  // namespace raft::mine
