#include "service/shutdown/drain.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <thread>
#include <utility>

#include "service/base/tasks.h"
#include "service/http/http_interface.h"
#include "service/listener/grpc_listener.h"
#include "service/rpc/backend.h"

namespace raft::service {
namespace {

constexpr std::chrono::milliseconds request_grace{2000};
constexpr std::chrono::milliseconds response_grace{500};
constexpr std::chrono::milliseconds reading_period{100};
constexpr std::chrono::milliseconds sample_period{5};
// This many idle samples cover a request that is passing from one thread to the next.
constexpr int samples_until_quiet = 10;
constexpr int samples_until_stalled = 4;

// Returns true once `busy` has been false for `idle_samples` in a row, or false after the timeout.
bool wait_while(Clock::duration timeout, int idle_samples, const std::function<bool()>& busy) {
  const Clock::time_point deadline = Clock::now() + timeout;
  for (int idle = 0; idle < idle_samples; idle = busy() ? 0 : idle + 1) {
    if (Clock::now() >= deadline) return false;
    std::this_thread::sleep_for(sample_period);
  }
  return true;
}

// A large call needs more input: the rest of its request, or flow control credit for its response.
// Reading also lets new calls in, so it resumes only briefly, and only when a call has stalled.
void finish_grpc_calls(GrpcListener& listener) {
  listener.stop_reading();
  std::int64_t in_transit = 0;
  int unchanged_samples = 0;
  const bool finished = wait_while(request_grace, samples_until_quiet, [&] {
    const std::int64_t before = std::exchange(in_transit, listener.calls_in_transit());
    unchanged_samples = in_transit > 0 && in_transit == before ? unchanged_samples + 1 : 0;
    if (unchanged_samples == samples_until_stalled) {
      unchanged_samples = 0;
      listener.resume_reading();
      wait_while(reading_period, 1, [&] { return listener.calls_in_transit() > 0; });
      listener.stop_reading();
    }
    return in_transit > 0 || listener.has_unfinished_calls() || listener.has_unsent_output();
  });
  if (finished) return;
  // One stalled client must not fail the calls that others have only just started.
  wait_while(response_grace, samples_until_quiet, [&] { return listener.has_unfinished_calls(); });
}

}  // namespace

void drain_clients(Backend& backend, GrpcListener& listener, HttpInterface& http) {
  listener.stop_accepting();
  http.stop_accepting();
  // Waiters delete their keys through the log, so they start while the member still serves.
  backend.stop_waiters();
  // HTTP goes before gRPC, because stop_reading() also affects its connections on the client port.
  wait_while(request_grace, samples_until_quiet, [&] { return http.has_requests(); });
  finish_grpc_calls(listener);
  // Streams end last, so that leases stay renewed, and clients cannot reopen them on this member.
  backend.stop_serving();
  wait_while(response_grace, 1,
             [&] { return http.owes_responses() || listener.calls_in_transit() > 0; });
}

}  // namespace raft::service
