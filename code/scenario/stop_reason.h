#pragma once
/// @file
/// Matches the text of `expect stopped SERVER "TEXT"` against the reason why a server stopped.

#include <string_view>

namespace raft {

/// Whether `reason` contains `text`, either as it is or as release 8a6770fb worded it. Scenarios
/// written for that release may quote any part of its storage errors. Thread-safe.
bool stop_reason_contains(std::string_view reason, std::string_view text);

}  // namespace raft
