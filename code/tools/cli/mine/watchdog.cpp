#include "tools/cli/mine/watchdog.h"

#include <sys/time.h>

#include <csignal>

#include "sim/plain_host/server_call.h"
#include "sim/plain_host/step_recorder.h"

namespace raft::mine {
namespace {

constexpr timeval tick_length{.tv_sec = 0, .tv_usec = 100'000};
constexpr int max_ticks = 20;
constexpr int ticks_to_reach_a_mark = 2;

// A mark is never inside malloc(), so the crash report can allocate memory.
void stop_at_mark(const marks::Function& function, marks::Mark mark) {
  if (plain_host::is_recording()) plain_host::record_mark(function, mark);
  if (mark > marks::function_exit) static_cast<void>(std::raise(SIGXCPU));
}

// The system delivers this signal to a thread that is using the CPU.
void on_tick(int /*signal*/) {
  const int ticks = plain_host::watchdog_ticks;
  if (ticks < 0) return;
  plain_host::watchdog_ticks = ticks + 1;
  if (ticks >= max_ticks) marks::hook = stop_at_mark;
  if (ticks >= max_ticks + ticks_to_reach_a_mark) static_cast<void>(std::raise(SIGXCPU));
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
