#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <charconv>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <sstream>
#include <string>
#include <string_view>

#include "battery.h"
#include "checked_run.h"
#include "fuzzer_failure.h"
#include "report.h"
#include "sim/scenario/scenario_run.h"
#include "submission.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/run_table.h"
#include "tools/cli/files/trace_file.h"
#include "verdict_json.h"

namespace raft {
namespace {

using Json = nlohmann::json;

// Seconds of a processor: about three times what the book's Raft needs on a slow machine.
constexpr unsigned longest_level = 35, longest_campaign = 400;
constexpr rlim_t most_memory = rlim_t{2} << 30;  // of addresses, in bytes

void say(const Json& line) { fmt::print(report(), "{}\n", line.dump()); }

bool on_terminal() { return ::isatty(::fileno(report())) != 0; }

// A loop that never stops is ended by the system, and so is one that never stops to take memory.
// Processor time counts, as the machine may have other work. With the compiler's sanitizers all
// takes longer, and addresses without end.
void limit(const Submission& submission, unsigned seconds) {
  if (!submission.compiled) return;                 // its own process has the limits
  if (std::getenv("OWN_RAFT_KEEP_LIMITS")) return;  // `./learn grade` has set its own
  const bool sanitized = std::getenv("ASAN_OPTIONS") != nullptr;
  const rlim_t most = sanitized ? 10 * seconds : seconds;
  const rlimit work{most, most + 1}, memory{most_memory, most_memory};
  setrlimit(RLIMIT_CPU, &work);
  if (!sanitized) setrlimit(RLIMIT_AS, &memory);
}

void say_what_begins(const BatteryRun& run) {
  if (on_terminal()) return;
  Json told = {{"begins", run.name}};
  if (!run.lines.empty()) told["scenario"] = run.lines;
  if (run.drawn) told["drawn"] = run.drawn;
  say(told);
}

int judge(std::string_view number, const Submission& submission) {
  const std::filesystem::path& house = submission.top;
  // `./learn grade` makes a level of each private scenario.
  const char* const other = std::getenv("OWN_RAFT_LEVELS");
  auto levels =
      other ? read_levels(other, other) : read_levels(house / "exercises/own-raft/levels", house);
  if (!levels) return refused(levels.error());
  for (Level& level : *levels) {
    if (std::to_string(level.number) != number) continue;
    if (const auto skipped = skipped_json(level, submission.make_stranger, submission.compiled)) {
      print_verdict(*skipped);
      return exit_failed;
    }
    submission.before_level(level);
    limit(submission, level.campaign > 0 ? longest_campaign : longest_level);
    const NodeType node = own_node_type(submission.make_host);
    const LevelVerdict verdict = judge_level(level, node, [&](const BatteryRun& run) {
      submission.before_run(run);
      say_what_begins(run);
    });
    submission.before_verdict();
    print_verdict(verdict_json(verdict));
    if (verdict.undecided()) return exit_unknown;
    return verdict.passed() ? exit_good : exit_failed;
  }
  return refused(fmt::format("there is no level '{}'; expected a number from 1 to {}", number,
                             levels->size()));
}

// Each line before it is performed, so that the last one is that in which the program ends.
int draw(std::string_view number, const Submission& submission) {
  std::uint64_t seed = 0;
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), seed);
  if (error != std::errc{} || end != number.data() + number.size()) {
    return refused(fmt::format("'{}' is not a fuzzer seed; expected a whole number", number));
  }
  limit(submission, longest_level);
  submission.before_run({.name = fmt::format("fuzzer seed {}", seed)});
  const NodeType node = own_node_type(submission.make_host);
  const DrawnRun run =
      draw_saved_run(node, seed, [](const std::string& line) { say({{"line", line}}); });
  submission.before_verdict();
  say({{"passed", !run.failure}});
  return run.failure ? exit_failed : exit_good;
}

// The tutor reads what this writes, and shows it on a terminal that has colours or not.
Screen screen() {
  const bool coloured = std::getenv("CLICOLOR_FORCE") != nullptr;
  return standard_output(coloured ? ColourChoice::always : ColourChoice::automatic);
}

std::string verdict_on(const CheckedRun& run, const std::string& file) {
  if (!run.failed()) {
    const std::string passed_over = passed_over_text(run.run());
    return fmt::format("ok      {}\n{}", file,
                       passed_over.empty() ? "" : "\n" + passed_over + "\n");
  }
  return fmt::format("{}  {}\n\n{}", run.undecided() ? "UNKNOWN" : "FAILED", file, run.report());
}

int run(const std::string& file, const std::string& trace_file, const Submission& submission) {
  if (!trace_file.empty()) {
    if (const auto checked = check_trace_file(trace_file); !checked)
      return refused(checked.error());
  }
  std::ifstream opened(file);
  if (!opened) return refused(fmt::format("cannot open the scenario file {}", file));
  std::ostringstream text;
  text << opened.rdbuf();
  auto scenario = parse_scenario(text.str(), file);
  if (!scenario) return refused(scenario.error().front().text());
  const NodeType node = own_node_type(submission.make_host);
  const CheckedRun checked(*std::move(scenario), {.node = &node, .go_on = true},
                           level_in(text.str()));
  const ScenarioRun& run = checked.run();
  submission.before_verdict();
  fmt::print(report(), "{}\n", run_table(run.stage().trace(), screen(), Detail::everything));
  if (!trace_file.empty()) {
    const auto written = write_trace_file(trace_file, run.stage().trace());
    if (!written) return refused(written.error());
  }
  auto other = checked.failed() ? std::nullopt : over_message_limit(run, text.str());
  if (!checked.failed() && !other) other = failure_of_named_seed(text.str(), node);
  fmt::print(report(), "{}",
             other ? fmt::format("FAILED  {}\n\n{}", file, *other) : verdict_on(checked, file));
  if (!on_terminal()) fmt::print(report(), "{}\n", end_of_report);
  if (checked.undecided()) return exit_unknown;
  return checked.failed() || other ? exit_failed : exit_good;
}

}  // namespace

void print_verdict(const Json& verdict) {
  if (!on_terminal()) {
    say(verdict);
  } else if (verdict.value("passed", false)) {
    fmt::print(report(), "ok      {} runs\n", verdict.value("runs", 0));
  } else {
    fmt::print(report(), "{}  {}\n\n{}\n", verdict.value("undecided", false) ? "UNKNOWN" : "FAILED",
               verdict.value("run", ""), verdict.value("report", ""));
    const Json lines = verdict.value("scenario", Json::array());
    if (lines.empty()) return;
    fmt::print(report(), "To reproduce, save these lines and pass the file instead of --level:\n");
    for (const Json& line : lines) fmt::print(report(), "  {}\n", line.get<std::string>());
  }
}

int refused(std::string_view why) {
  fmt::print(stderr, "own-raft: {}\n", why);
  return exit_bad_input;
}

int grade(const Task& task, const Submission& submission) {
  if (task.kind == Task::level) return judge(task.argument, submission);
  if (task.kind == Task::drawn) return draw(task.argument, submission);
  return run(task.argument, task.trace_file, submission);
}

}  // namespace raft
