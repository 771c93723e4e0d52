#include "tools/cli/commands/pipe_grader.h"

#include <fmt/format.h>

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "fuzzer_failure.h"
#include "own_host.h"
#include "program_pool.h"
#include "report.h"
#include "submission.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/files/installation.h"

namespace raft {
namespace {

constexpr std::string_view persistence_name = "11-persistence";

// The simulator makes servers with a plain function, so what that function needs is global.
struct Grading {
  PipeGraderOptions options;
  bool real_restarts = false;
  std::atomic<bool> first_run_checked = false;
  std::mutex run_mutex;
  BatteryRun run = {.name = "startup"};
  std::mutex failure_mutex;  // never unlocked: only the first failure is reported
};
Grading& grading() {
  static Grading state;
  return state;
}

[[noreturn]] void report_and_exit(const BadProgram& bad);

// `on_failure` must not return. The process at fault is stopped before it is called.
ProgramPool::Start process_starter(const PipeSettings& settings,
                                   void (*on_failure)(const BadProgram&)) {
  return [settings, on_failure](bool quiet) {
    PipeSettings own = settings;
    if (quiet) own.show_stderr = false;
    const auto pipe = std::make_shared<std::optional<LinePipe>>(own);
    const auto fail = [pipe, on_failure](const BadProgram& bad) {
      pipe->reset();
      on_failure(bad);
    };
    const auto exchange = [pipe, fail](const std::string& line) {
      std::string reply;
      try {
        reply = pipe->value().exchange(line);
      } catch (const BadProgram& bad) {
        fail(bad);
      }
      return reply;
    };
    return Transport{exchange, [fail](const std::string& report) { fail({report}); }};
  };
}

ProgramPool*& replacement_pool() {
  thread_local ProgramPool* pool = nullptr;
  return pool;
}

ProgramPool& pool() {
  thread_local ProgramPool own(process_starter(grading().options.pipe, report_and_exit),
                               grading().real_restarts);
  return replacement_pool() ? *replacement_pool() : own;
}

std::unique_ptr<Stranger> piped_raft(const Setup& setup, const Saved& saved) {
  return pool().make_server(setup, saved);
}

// The fuzzer runs several seeds at once and reports only the first that has not finished. Trying
// the next few again finds the seed at fault, and its scenario.
void find_fuzzer_run(BatteryRun& run, BadProgram& bad) {
  constexpr std::uint64_t seeds_to_try = 8;
  PipeSettings quiet = grading().options.pipe;
  quiet.show_stderr = false;
  // NOLINTNEXTLINE(bugprone-exception-copy-constructor-throws): it is caught by reference
  ProgramPool throwing(process_starter(quiet, [](const BadProgram& again) { throw again; }), false);
  replacement_pool() = &throwing;
  for (std::uint64_t seed = run.drawn; seed < run.drawn + seeds_to_try; ++seed) {
    BatteryRun tried{.name = fmt::format("fuzzer seed {}", seed)};
    try {
      draw_saved_run(own_node_type(make_own_host<piped_raft>), seed,
                     [&](const std::string& line) { tried.lines.push_back(line); });
    } catch (const BadProgram& again) {
      run = std::move(tried);
      bad = again;
      break;
    }
  }
  replacement_pool() = nullptr;
}

// Exits instead of throwing, because nothing catches an exception in the fuzzer's threads.
void report_and_exit(const BadProgram& first) {
  grading().failure_mutex.lock();
  grading().run_mutex.lock();  // stops the other threads at the end of their runs
  BatteryRun run = grading().run;
  BadProgram bad = first;
  if (run.drawn != 0) find_fuzzer_run(run, bad);
  ::flockfile(report());
  if (const auto& file = grading().options.scenario) {
    fmt::print(report(), "FAILED  {}\n\n{}{}\n", *file, bad.report, end_of_report);
  } else {
    const nlohmann::json verdict = {{"passed", false},      {"ended", true},
                                    {"looped", bad.hung},   {"run", run.name},
                                    {"report", bad.report}, {"scenario", run.lines}};
    print_verdict(verdict);
  }
  std::fflush(report());
  std::_Exit(exit_failed);
}

void before_level(Level& level) {
  if (level.campaign > 0) level.campaign = grading().options.seeds;
  level.shrink_steps = program_shrink_steps;
}

// A level's first run is checked for determinism, and so is its last, which may have failed.
void before_run(const BatteryRun& run) {
  if (!grading().first_run_checked && pool().check_determinism()) {
    grading().first_run_checked = true;
  }
  pool().begin_run();
  const std::scoped_lock lock(grading().run_mutex);
  grading().run = run;
}

Task task_of(const PipeGraderOptions& options) {
  if (options.level) return {Task::level, *options.level};
  if (options.drawn) return {Task::drawn, *options.drawn};
  return {Task::scenario, locate(options.scenario.value_or("")), options.trace_file};
}

}  // namespace

int grade_through_pipe(const PipeGraderOptions& options) {
  grading().options = options;
  grading().real_restarts = options.level == std::to_string(persistence_level) ||
                            options.scenario.value_or("").contains(persistence_name);
  return grade(task_of(options), {.make_stranger = piped_raft,
                                  .make_host = make_own_host<piped_raft>,
                                  .top = data_directory().value_or(RAFT_SOURCE_DIR),
                                  .compiled = false,
                                  .before_level = before_level,
                                  .before_run = before_run,
                                  .before_verdict = [] { pool().check_determinism(); }});
}

}  // namespace raft
