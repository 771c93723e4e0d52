#pragma once
/// @file
/// One run out of what each server has recorded of it, for itself (service/tracing/). A server
/// knows when something happened by a clock that is later than that of every message it has heard,
/// so what came of something never stands before it.

#include <vector>

#include "analysis/trace/event.h"

namespace raft {

/// Puts them together, in any order. A server that started again has a trace for each time that it
/// ran. What nobody could record is added: that a server was killed, when it starts again; and that
/// a message was lost, if its receiver went on and never told of it.
///
/// Times begin with 0, and numbers with 1, as in every trace.
Trace merged(const std::vector<Trace>& traces);

}  // namespace raft
