#pragma once
/// @file
/// Detects an endless loop in the reader's code.

namespace raft::mine {

/// From now on, a thread raises SIGXCPU if one call into a plain server takes two seconds of CPU
/// time. Waiting does not count, so neither a busy machine nor a debugger can cause that.
void start_watchdog();

}  // namespace raft::mine
