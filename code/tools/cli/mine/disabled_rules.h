#pragma once
/// @file
/// What the lines that a reader has marked with a rule call, once the source is rewritten.

namespace raft::mine {

/// Whether the server that this thread is calling must skip the line that is marked with `rule`.
bool is_disabled(const char* rule);

}  // namespace raft::mine
