#pragma once
/// @file
/// Turns the states that a test cluster has recorded into the events of a trace.

#include "analysis/trace/event.h"
#include "raft/testing/fuzz.h"

namespace raft::testing {

/// The failure must have a recording.
Trace to_trace(const Failure& failure);

}  // namespace raft::testing
