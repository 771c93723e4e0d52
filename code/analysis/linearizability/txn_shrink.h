#pragma once
/// @file
/// Reduces a history of transactions with a violation to a small one that has the same violation.

#include <cstdint>
#include <vector>

#include "analysis/linearizability/txn_operation.h"

namespace raft {

/// A part of `history` that is not strictly serializable either, found by delta debugging within
/// about `limit` steps. Some transactions are kept whole. Those whose writes they may have seen are
/// kept too, but without their own reads and comparisons.
/// @param history      not strictly serializable
/// @param trial_limit  the most steps for one smaller history; an undecided one is not accepted
std::vector<TxnOperation> shrink_violation(const std::vector<const TxnOperation*>& history,
                                           std::uint64_t limit, std::uint64_t trial_limit);

/// The address of each transaction, in order.
std::vector<const TxnOperation*> addresses_of(const std::vector<TxnOperation>& transactions);

}  // namespace raft
