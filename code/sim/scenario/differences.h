#pragma once
/// @file
/// Where two servers differ that should be the same.

#include <optional>
#include <string>
#include <vector>

#include "raft/core/log.h"
#include "sim/simulation/stage.h"

namespace raft {

/// The first index at which the logs differ, if they do. What one has given up is as the other has
/// it, for it was committed.
std::optional<LogIndex> parting(const Log& one, const Log& other);
/// Where the log of `other` parts from that of `one`, or "".
std::string parting_text(const Stage& stage, ServerId one, ServerId other);

/// What a server's store holds: "x=1", "y=2". No word of a store has a blank in it.
std::vector<std::string> pairs_in(const Stage& stage, ServerId server);
/// Where the store of `other` differs from that of `one`: the first key; or "".
std::string difference_text(const Stage& stage, ServerId one, ServerId other);

}  // namespace raft
