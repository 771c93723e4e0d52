#pragma once
/// @file
/// Names the step in which the reader's code crashed or hung, and has the command save its run.

namespace raft::mine {

/// From now on, a fatal signal writes the report to this file, for
/// code/tools/learn/mine_reports.sh. It then goes on to the handler that was installed before, and
/// ends the program.
void install_crash_report(const char* path);

/// Gives the calling thread a stack on which it can report an endless recursion. Cheap to repeat.
void ensure_signal_stack();

}  // namespace raft::mine
