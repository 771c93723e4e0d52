#pragma once
/// @file
/// Chooses the differences from the book's program that a report shows, and describes them.

#include <functional>
#include <optional>
#include <vector>

#include "tools/cli/mine/responsible_lines.h"

namespace raft::mine {

/// Starts a description with the step's place in its run or test, and with what it means there.
using LocateGroup = std::function<FirstDifference(const DifferenceGroup& group)>;

/// The first of the groups, with up to two other kinds of difference.
std::optional<FirstDifference> describe_groups(const std::vector<DifferenceGroup>& groups,
                                               const RunDifferences& run, const Sources& sources,
                                               const LocateGroup& locate);

}  // namespace raft::mine
