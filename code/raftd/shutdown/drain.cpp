#include "raftd/shutdown/drain.h"

#include <chrono>
#include <functional>
#include <thread>

#include "raftd/base/tasks.h"
#include "raftd/http/http_interface.h"
#include "raftd/listener/grpc_listener.h"
#include "raftd/rpc/backend.h"

namespace raft::service {
namespace {

constexpr std::chrono::milliseconds request_grace{2000};
// Lease renewals go unread for these two periods, and then until the listener's last GOAWAY.
constexpr std::chrono::milliseconds response_grace{500};
constexpr std::chrono::milliseconds stream_end_grace{200};
constexpr std::chrono::milliseconds reading_period{100};
constexpr std::chrono::milliseconds sample_period{5};
constexpr std::chrono::milliseconds max_quick_sample{100};
// This many idle samples cover a request that is passing from one thread to the next.
constexpr int samples_until_quiet = 10;

// Returns true once `busy` has been false for `idle_samples` in a row, or false after the timeout.
bool wait_while(Clock::duration timeout, int idle_samples, const std::function<bool()>& busy) {
  const Clock::time_point deadline = Clock::now() + timeout;
  for (int idle = 0; idle < idle_samples; idle = busy() ? 0 : idle + 1) {
    if (Clock::now() >= deadline) return false;
    std::this_thread::sleep_for(sample_period);
  }
  return true;
}

// With thousands of connections, a sample takes too long to leave renewals unread meanwhile.
bool sampling_is_slow(const GrpcListener& listener) {
  const Clock::time_point start = Clock::now();
  listener.calls_in_transit();
  return Clock::now() - start > max_quick_sample;
}

// Renewals and large calls need input, but reading also lets new calls in. So reading alternates
// with short pauses, until a pause ends with no call in flight. Returns during that pause.
void finish_grpc_calls(GrpcListener& listener, bool slow_sampling) {
  const auto transferring = [&] {
    return listener.has_unsent_output() || listener.calls_in_transit() > 0;
  };
  const auto serving = [&] { return listener.has_unfinished_calls(); };
  const Clock::time_point deadline = Clock::now() + request_grace;
  while (true) {
    bool transferred = wait_while(reading_period, 1, transferring);
    listener.stop_reading();
    const bool served = wait_while(response_grace, samples_until_quiet, serving);
    if (Clock::now() >= deadline) return;
    if (!slow_sampling) transferred = !transferring();
    if (served && transferred && !serving()) return;
    listener.resume_reading();
    if (!served) std::this_thread::sleep_for(reading_period);  // catch up after a long pause
  }
}

}  // namespace

void drain_clients(Backend& backend, GrpcListener& listener, HttpInterface& http) {
  listener.stop_accepting();
  http.stop_accepting();
  // Waiters delete their keys through the log, so they start while the member still serves.
  backend.stop_waiters();
  // HTTP goes before gRPC, because stop_reading() also affects its connections on the client port.
  wait_while(request_grace, samples_until_quiet, [&] { return http.has_requests(); });
  const bool slow_sampling = sampling_is_slow(listener);
  finish_grpc_calls(listener, slow_sampling);
  // Streams end while input is paused, so that clients cannot reopen them on this member.
  backend.stop_serving();
  wait_while(stream_end_grace, 1, [&] {
    return slow_sampling || http.owes_responses() || listener.calls_in_transit() > 0;
  });
}

}  // namespace raft::service
