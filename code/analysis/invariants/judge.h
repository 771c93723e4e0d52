#pragma once
/// @file
/// Checks a recorded run against the invariants. On the stage they are checked while the run goes
/// on; real members can only be judged by what they have recorded (raftd/tracing/recorder.h,
/// trace/merge.h). That is the whole of what they did, and nothing that a crash has undone.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>

#include "analysis/invariants/violation.h"
#include "analysis/trace/event.h"

namespace raft {

/// The first invariant that is broken, and where.
struct Judgement {
  Violation violation = {};
  std::uint64_t event = 0;  ///< the number of the event that broke it
};

/// O(events and entries of the run).
/// @return nothing, if all invariants hold; or why that cannot be said
std::expected<std::optional<Judgement>, std::string> judge(const Trace& run);

}  // namespace raft
