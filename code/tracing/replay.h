#pragma once
/// @file
/// Forwarding header: new code should include trace/replay.h.

#include "trace/flights.h"
#include "trace/message_kind.h"
#include "trace/replay.h"

namespace raft {

using Journey = trace::Flight;
using Journeys = trace::Flights;
inline bool has_terms(const Trace& trace) { return trace.header.terms; }

}  // namespace raft
