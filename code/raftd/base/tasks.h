#pragma once
/// @file
/// The clock of `raftd`'s timeouts, and the type of the work that its threads hand to each other.

#include <chrono>
#include <functional>

namespace raft::service {

using Clock = std::chrono::steady_clock;

/// Something to be done, once.
using Task = std::function<void()>;

}  // namespace raft::service
