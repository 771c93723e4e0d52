#pragma once
/// @file
/// Decodes the value of a transaction in a history file. It is either a list of steps, such as
/// `[[:r :x 1] [:w :y 2]]`, or a map with the keys `compare`, `then`, `else`, `succeeded` and
/// `revision`. JSON has the same shapes, with strings in place of keywords.

#include <expected>

#include "analysis/linearizability/edn.h"
#include "analysis/linearizability/txn_operation.h"

namespace raft {

/// The transaction that `value` describes. The caller sets its client and times.
/// @param completed  whether the outcome is known, in which case the results are required
std::expected<TxnOperation, EdnError> decode_transaction(const Edn& value, bool completed);

}  // namespace raft
