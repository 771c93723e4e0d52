#pragma once
/// @file
/// Checks that a history of transactions is strictly serializable, which is linearizability with
/// the whole store as one object.

#include <cstdint>
#include <vector>

#include "analysis/linearizability/linearizability.h"
#include "analysis/linearizability/txn_operation.h"

namespace raft {

/// Searches for a serial order that respects real time and gives every recorded result. If any
/// transaction uses revisions, the history must contain every change to the store. Pass the result
/// to explanation() or window_text() for a message. Deterministic and thread-safe.
/// @param limit  the verdict is unknown after this many search steps; explaining a violation takes
///               about twice as many at most
Linearizability check_transactions(const std::vector<TxnOperation>& transactions,
                                   std::uint64_t limit = usual_search_limit);

}  // namespace raft
