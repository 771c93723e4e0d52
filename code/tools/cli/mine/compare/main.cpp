// `./learn compare`: repeats one test of `./learn verify`, and compares its calls with the book's
// program. code/tools/learn/compare.sh compiles the test with the reader's code, and starts this.

#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <new>
#include <string>

#include "sim/simulation/step_scope.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/mine/compare/test_report.h"
#include "tools/cli/processes/die_with_parent.h"

namespace raft::mine {
namespace {

// What a test's process leaves for this one.
struct SharedResults {
  TestProgress progress;
  std::array<char, 16'384> report = {};
};

std::string setting(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

// If a copy crashes, the next attempt ends before that call.
std::string compare_failure(const ReadersTest& test, const TestFailure& failure,
                            SharedResults& shared, const Sources& sources) {
  constexpr int max_attempts = 3;
  const Screen screen = standard_output();
  TestRun& run = TestRun::current;
  run.on_failure = [&] {
    test_report(run, failure, sources, screen).copy(shared.report.data(), shared.report.size() - 1);
    ::_exit(0);
  };
  static_cast<void>(std::signal(SIGXCPU, SIG_IGN));  // these calls are known to return
  run.failure = shared.progress;
  for (int attempt = 0; attempt < max_attempts; ++attempt) {
    if (run.failure->finished_calls == 0 && !run.failure->is_in_call) break;
    shared.progress = {};
    test.run();
    if (shared.report.front() != '\0') return shared.report.data();
    run.failure->finished_calls = shared.progress.finished_calls;
    run.failure->is_in_call = false;
  }
  return fitted(screen,
                "This test finishes no call of Server, Replica or Storage, so there is no step to "
                "compare. Check the function that it calls, or the line of its crash.");
}

int compare_test() {
  const ReadersTest test = readers_test();
  if (test.run == nullptr) {
    return refuse(
        fmt::format("there is no test named '{}' that calls your headers; "
                    "copy the command that ./learn verify prints after a failure",
                    setting("RAFT_MINE_TEST")));
  }
  const ProgramSource yours(setting("RAFT_MINE_FOLDER"));
  const ProgramSource books(setting("RAFT_MINE_BOOK"));
  void* memory = ::mmap(nullptr, sizeof(SharedResults), PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED || ::chdir(setting("RAFT_MINE_SCRATCH").c_str()) != 0) {
    std::perror("cannot prepare the test's process");
    return exit_error;
  }
  SharedResults& shared = *new (memory) SharedResults;
  TestRun::current.chapter = test.chapter;
  TestRun::current.progress = &shared.progress;
  record_steps = true;

  const std::optional<TestFailure> failure = test.run();
  if (!failure) {
    fmt::print("This test passes now. Run ./learn verify for the others.\n");
    return exit_good;
  }
  // A test's own disk can report a failure in the middle of a call.
  if (!failure->did_not_return) shared.progress.is_in_call = false;
  fmt::print("{}\n", failure->report);
  fmt::print("{}", compare_failure(test, *failure, shared, {yours, books}));
  return exit_failed;
}

}  // namespace

// A test disables no rule.
bool is_disabled(const char* /*rule*/) { return false; }

}  // namespace raft::mine

int main() {
  raft::die_with_parent();
  return raft::mine::compare_test();
}
