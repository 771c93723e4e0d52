#include "tools/cli/mine/crash_report.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <csignal>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/rendering/step_summary.h"
#include "analysis/rendering/words.h"
#include "sim/plain_host/server_call.h"
#include "sim/plain_host/step_recorder.h"
#include "tools/cli/console/crash_replay.h"

namespace raft::mine {
namespace {

constexpr unsigned max_report_seconds = 30;

struct CrashState {
  int file = -1;
  std::atomic<int> signal = 0;  // the first fatal one
  std::array<void (*)(int), NSIG> earlier_handlers = {};
};

CrashState& crash_state() {
  static constinit CrashState state;
  return state;
}

void write_report(std::string_view text) {
  [[maybe_unused]] const auto written = ::write(crash_state().file, text.data(), text.size());
}

std::string describe_crashed_step(const RecordedStep& step, const StepScope::Context& context) {
  std::string text =
      fmt::format("The last step, at {}ms with seed {}:\n  {}\n", milliseconds(context.now),
                  context.trace->header.seed, step_heading(step));
  for (const auto& [name, value] : step.fields) text += fmt::format("    {} = {}\n", name, value);
  if (step.input == "starts" || step.input == "restarts") {
    text += "The server had only what its constructor and restore gave it, so check those too.\n";
  }
  return text;
}

void report_crash(int number) {
  plain_host::watchdog_ticks = -1;
  marks::hook = nullptr;
  const StepScope::Context& context = StepScope::current;
  if (context.trace != nullptr) {
    const char* why = number == SIGXCPU ? "your code is in an endless loop" : "your code crashed";
    write_report(describe_crashed_step(plain_host::abort_step(why), context));
  }
  // The handler may run the book's program, whose steps don't belong in this trace.
  const Trace* trace = std::exchange(StepScope::current, {}).trace;
  if (CrashReplay::current != nullptr) write_report((*CrashReplay::current)(trace));
}

void die_of_first_signal(int /*number*/) {
  const int number = crash_state().signal;
  const auto earlier = crash_state().earlier_handlers.at(static_cast<std::size_t>(number));
  if (earlier != SIG_DFL && earlier != SIG_IGN) earlier(number);
  static_cast<void>(std::signal(number, SIG_DFL));
  static_cast<void>(std::raise(number));
}

// Writing a replay is not safe in a signal handler, but the program is lost anyway. If the report
// crashes or deadlocks on a corrupt heap, we still die of the first signal.
void on_readers_crash(int number) {
  thread_local bool reporting = false;
  if (!std::exchange(reporting, true)) {
    int none = 0;
    const bool first = crash_state().signal.compare_exchange_strong(none, number);
    if (!first) {
      while (true) ::pause();  // another of the fuzzer's threads will end the program
    }
    static_cast<void>(std::signal(SIGALRM, die_of_first_signal));
    ::alarm(max_report_seconds);
    report_crash(number);
  }
  die_of_first_signal(number);
}

}  // namespace

void install_crash_report(const char* path) {
  crash_state().file = ::open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  for (const int number : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP, SIGXCPU}) {
    struct sigaction action = {};
    struct sigaction earlier = {};
    action.sa_handler = on_readers_crash;
    action.sa_flags = SA_ONSTACK | SA_NODEFER;
    ::sigaction(number, &action, &earlier);
    crash_state().earlier_handlers.at(static_cast<std::size_t>(number)) = earlier.sa_handler;
  }
}

void ensure_signal_stack() {
  thread_local std::vector<char> memory;
  if (!memory.empty()) return;
  memory.resize(std::size_t{1} << 20);
  stack_t stack = {};
  stack.ss_sp = memory.data();
  stack.ss_size = memory.size();
  ::sigaltstack(&stack, nullptr);
}

}  // namespace raft::mine
