#pragma once
/// @file
/// Ends a child process when its parent ends. Only Linux offers this. That is enough for starting
/// raftd, which runs only there.

#ifdef __linux__
#include <sys/prctl.h>

#include <csignal>
#endif

namespace raft {

/// Call this between fork and exec. It does nothing on other systems.
inline void die_with_parent() {
#ifdef __linux__
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
}

}  // namespace raft
