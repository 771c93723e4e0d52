// Grades one mutant of the reference solution on some scenarios, for grade_mutants.py:
//
//     RAFT_MUTANT=NUMBER own-raft-mutants LEVEL NAME...
//
// LEVEL selects the reference's rules. A NAME is a scenario, as in 05-failures/07-gap.raft, or the
// number of a whole level. For each scenario that passes, it prints a line with the microseconds
// taken and the mutants reached. At the first failure, it prints the report and exits with 1.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/resource.h>
#include <sys/time.h>

#include <cstdio>
#include <ctime>
#include <optional>
#include <string>
#include <vector>

#include "battery.h"
#include "mutated_server.h"
#include "own_host.h"

namespace raft {
namespace {

// A mutant may loop or append forever. The longest correct run takes a small part of these limits.
void limit_next_run(const BatteryRun&) {
  const itimerval cpu_time{.it_interval = {}, .it_value = {.tv_sec = 3, .tv_usec = 0}};
  setitimer(ITIMER_PROF, &cpu_time, nullptr);
}

void limit_memory() {
  const rlimit bytes{.rlim_cur = rlim_t{2} << 30, .rlim_max = rlim_t{2} << 30};
  setrlimit(RLIMIT_DATA, &bytes);
}

std::optional<Level> select(const std::vector<Level>& levels, const std::string& name) {
  for (const Level& level : levels) {
    if (name == std::to_string(level.number)) return level;
    for (const LevelScenario& scenario : level.scenarios) {
      if (!scenario.file.ends_with("/" + name)) continue;
      Level part = level;
      part.scenarios = {scenario};
      return part;
    }
  }
  return std::nullopt;
}

int grade(const std::vector<std::string>& names) {
  const std::filesystem::path top = RAFT_SOURCE_DIR;
  const auto levels = read_levels(top / "exercises/own-raft/levels", top);
  if (!levels) {
    fmt::print(stderr, "{}\n", levels.error());
    return 2;
  }
  limit_next_run({});
  const NodeType node = own_node_type(make_own_host<make_mutated_server>);
  for (const std::string& name : names) {
    const std::optional<Level> level = select(*levels, name);
    if (!level) {
      fmt::print(stderr, "There is no scenario or level {}.\n", name);
      return 2;
    }
    const std::clock_t start = std::clock();
    const LevelVerdict verdict = judge_level(*level, node, limit_next_run);
    if (verdict.failure) {
      fmt::print(stderr, "{}\n{}", verdict.failure->run, verdict.failure->report);
      return 1;
    }
    fmt::print("{} {}\n", std::clock() - start, fmt::join(take_reached_mutants(), " "));
    std::fflush(stdout);
  }
  return 0;
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  if (argc < 2) {
    std::fputs("Usage: RAFT_MUTANT=NUMBER own-raft-mutants LEVEL NAME...\n", stderr);
    return 2;
  }
  raft::limit_memory();
  raft::select_rules_of_level(static_cast<unsigned>(std::stoul(argv[1])));
  return raft::grade({argv + 2, argv + argc});
}
