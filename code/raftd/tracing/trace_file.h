#pragma once
/// @file
/// A member's part of the run, written to a file (trace/json_lines.h).

#include <expected>
#include <string>

#include "raft/core/vocabulary.h"
#include "raftd/tracing/recorder.h"

namespace raft::service {

/// Begins a new file in this directory, which is made if it is not there.
/// @param name  of the member
/// @return or why it cannot be written
std::expected<Recorder::Listener, std::string> trace_file(const std::string& directory,
                                                          const std::string& name, ServerId me);

}  // namespace raft::service
