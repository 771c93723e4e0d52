#pragma once
/// @file
/// The threads that read gRPC's sockets and run its callbacks, and two ways to save wake-ups.
///
/// gRPC 1.51 starts at least two such threads, which wake each other for every event. `raftd`
/// therefore starts its own, one for every two cores, and one that helps when needed. With another
/// version or a static library, gRPC keeps its threads, and both functions just run the task.

#include <functional>

namespace raft::service {

/// On a callback thread, defers `task` until no other event is ready, or for a bounded number of
/// events. Any callback thread may then run it. On other threads, runs it at once.
void run_when_idle(std::move_only_function<void()> task);

/// Runs `task`, which may start an operation on a call. If that completes at once, its callback
/// runs here too, instead of waking a callback thread. Hold no lock that the callback needs.
void run_with_completion(std::move_only_function<void()> task);

}  // namespace raft::service
