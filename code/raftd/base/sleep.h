#pragma once
/// @file
/// A sleep that a stop request ends, and that setting the wall clock does not prolong.

#include <chrono>
#include <future>
#include <stop_token>

namespace raft::service {

/// Returns false if a stop was requested. It waits on a future, because libstdc++ times a condition
/// variable by the wall clock if it was built for a C library without pthread_cond_clockwait.
inline bool sleep_unless_stopped(const std::stop_token& stop,
                                 std::chrono::steady_clock::duration duration) {
  std::promise<void> promise;
  const std::future<void> stopped = promise.get_future();
  const std::stop_callback on_stop(stop, [&] { promise.set_value(); });
  return stopped.wait_for(duration) == std::future_status::timeout;
}

}  // namespace raft::service
