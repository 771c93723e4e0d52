#pragma once
/// @file
/// How a small program ends when its input needs code that only `raft` has.

#include <cstdio>
#include <cstdlib>

namespace raft {

/// ./learn and the tutor react to this exit code by building `raft` and repeating the command, so
/// nothing may have been printed or written yet.
[[noreturn]] inline void exit_needing_full_program() {
  constexpr int exit_code = 75;
  if (std::getenv("RAFT_PROGRAM_NAME") == nullptr) {  // both of them set it
    static_cast<void>(std::fputs("raft: this needs the full program; use ./learn\n", stderr));
  }
  std::_Exit(exit_code);
}

}  // namespace raft
