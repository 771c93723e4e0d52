#include "cli/mine/watchdog.h"

#include <sys/time.h>

#include <csignal>

#include "plain_host/server_call.h"

namespace raft::mine {
namespace {

constexpr timeval tick_length{.tv_sec = 0, .tv_usec = 100'000};
constexpr int max_ticks = 20;

// The system delivers this signal to a thread that is using the CPU.
void on_tick(int /*signal*/) {
  const int ticks = plain_host::watchdog_ticks;
  if (ticks < 0) return;
  plain_host::watchdog_ticks = ticks + 1;
  if (ticks >= max_ticks) static_cast<void>(std::raise(SIGXCPU));
}

}  // namespace

void start_watchdog() {
  struct sigaction action = {};
  action.sa_handler = on_tick;
  action.sa_flags = SA_RESTART;
  ::sigaction(SIGPROF, &action, nullptr);
  const itimerval timer{.it_interval = tick_length, .it_value = tick_length};
  ::setitimer(ITIMER_PROF, &timer, nullptr);
}

}  // namespace raft::mine
