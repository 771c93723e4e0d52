#pragma once
/// @file
/// Explains a violation that ModelSearch has found: how far the best order gets, and why the next
/// operation cannot follow.

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "analysis/linearizability/impossible_window.h"
#include "analysis/linearizability/sequential_model.h"

namespace raft {

/// Creates a model of one history. If the argument is true, the model must keep every value
/// exactly, so that its messages can quote them.
using ModelFactory = std::function<std::unique_ptr<SequentialModel>(bool)>;

/// The operations around the violation, at most a dozen, and the reason for it. A ModelSearch of
/// `make_model(false)` must be known to end with Verdict::not_linearizable: this may repeat it.
ImpossibleWindow explain_violation(const ModelFactory& make_model);

/// The time of an operation for messages: "34..40", or "34.." if its outcome is unknown.
std::string interval_text(const SequentialModel::Summary& operation);

}  // namespace raft
