// The program raft-member-sim, which `./learn simulate-members` runs (docs/contributing.md).

#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <limits>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <tuple>
#include <vector>

#include "analysis/text/counted.h"
#include "analysis/text/nearest_word.h"
#include "sim/member_sim/campaign.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/program_errors.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/files/installation.h"
#include "tools/cli/files/whole_file.h"
#include "web/player/player_page.h"

namespace raft::member_sim {
namespace {

constexpr std::uint64_t max_threads = 256;

constexpr const char* about =
    "Simulate clusters of raftd members with random clients and faults, and check\n"
    "etcd's guarantees for keys, watches, leases, locks, tokens and membership.";

constexpr const char* details =
    R"(Each seed gives one plan: settings, client operations and faults. The program
stops at the first seed that violates a guarantee, and shrinks its plan.

Exit codes: 0 if every seed passed, 1 if one failed, 2 if the input is not valid,
and 4 if the program failed. See docs/contributing.md.)";

struct Options {
  std::uint64_t first_seed = 1;
  std::uint64_t seeds = 0;    // 0: the default
  std::uint64_t threads = 0;  // 0: one for each core
  std::string bug = {};
  std::string html = {};
  bool list_bugs = false;
};

thread_local std::uint64_t running_seed = 0;

// A failed assertion in the member ends the process, and cannot be replayed without its seed.
void report_abort(int) {
  constexpr std::string_view prefix = "Aborted in seed ";
  std::array<char, 64> line{};
  char* end = std::ranges::copy(prefix, line.data()).out;
  end = std::to_chars(end, &line.back(), running_seed).ptr;
  *end++ = '\n';
  std::ignore = write(STDERR_FILENO, line.data(), static_cast<std::size_t>(end - line.data()));
  std::_Exit(exit_error);
}

std::string command_name() {
  const char* const learn = std::getenv("RAFT_PROGRAM_NAME");
  return learn != nullptr ? fmt::format("{} simulate-members", learn) : "raft-member-sim";
}

CLI::Validator number_from(std::uint64_t min, std::uint64_t max) {
  return {[=](const std::string& text) -> std::string {
            std::uint64_t number = 0;
            const char* const end = text.data() + text.size();
            const auto read = std::from_chars(text.data(), end, number);
            const bool valid = read.ec == std::errc() && read.ptr == end;
            if (valid && number >= min && number <= max) return "";
            return fmt::format("'{}' is not an integer from {} to {}", text, min, max);
          },
          ""};
}

void add_options(CLI::App& app, Options& options) {
  constexpr std::uint64_t max = std::numeric_limits<std::uint64_t>::max();
  app.footer(with_installed_paths(details));
  app.get_formatter()->column_width(18);
  app.set_help_flag("-h,--help", "Show this help");
  app.set_version_flag("--version", "raft-member-sim " RAFT_VERSION, "Show the version");
  app.add_option("--seeds", options.seeds, "Number of seeds (default: 1000, or 1 with --seed)")
      ->check(number_from(1, max))
      ->type_name("N");
  app.add_option("--seed", options.first_seed, "First seed (default: 1)")
      ->check(number_from(0, max))
      ->type_name("S");
  app.add_option("--bug", options.bug, "Run the members with this known bug")->type_name("NAME");
  app.add_flag("--list-bugs", options.list_bugs, "List the known bugs");
  app.add_option("--html", options.html,
                 "Save the failing run, or else the first run, as a page\nthat replays it")
      ->type_name("FILE");
  app.add_option("--threads", options.threads, "Number of threads (default: one for each core)")
      ->check(number_from(1, max_threads))
      ->type_name("N");
}

int list_bugs() {
  for (const Bug& bug : known_bugs) {
    fmt::print("{}\n  {}\n  Violates: {}\n", bug.name, bug.description, name_of(bug.violates));
  }
  return exit_good;
}

void print_coverage(const Coverage& coverage) {
  for (std::size_t i = 0; i < counter_names.size(); ++i) {
    fmt::print("{:>14}  {}\n", with_commas(coverage.counts.at(i)), counter_names.at(i));
  }
}

void print_failure(const Plan& whole, const Plan& shrunk, const Report& report, const Bug* bug) {
  const Failure& failure = report.failure.value();
  fmt::print("Seed {} violates a guarantee: {}.\n\nSettings:\n{}\n", whole.seed,
             name_of(failure.guarantee), describe_settings(whole));
  fmt::print("Plan, shrunk to {} of its {} steps:\n", shrunk.steps.size(), whole.steps.size());
  for (const std::string& step : report.steps) fmt::print("{}\n", step);
  fmt::print("\nAt {}: {}\n\nTo replay it in a browser:\n  {} --seed {}{} --html run.html\n",
             in_seconds(failure.at), failure.detail, command_name(), whole.seed,
             bug != nullptr ? fmt::format(" --bug {}", bug->name) : "");
}

int save_page(const std::string& path, const Trace& trace) {
  const auto page = player_page(trace);
  if (!page) return refuse(page.error());
  if (const auto written = write_file(path, *page); !written) return refuse(written.error());
  fmt::print("\nThe run is saved in {}.\n", path);
  return exit_good;
}

int simulate(const Options& options, const Bug* bug) {
  const auto cores = std::max(std::thread::hardware_concurrency(), 1u);
  const auto threads = static_cast<unsigned>(
      std::min<std::uint64_t>(options.threads > 0 ? options.threads : cores, options.seeds));
  const auto start = std::chrono::steady_clock::now();
  const CampaignResult result = run_campaign({options.first_seed, options.seeds, threads, bug,
                                              [](std::uint64_t seed) { running_seed = seed; }});
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  if (!result.failure) print_coverage(result.coverage);
  fmt::print("{}{} in {:.1f} s with {}: {:.1f} seeds per second\n", result.failure ? "" : "\n",
             counted(result.runs, "seed", "seeds"), took.count(), counted(threads, "thread"),
             static_cast<double>(result.runs) / std::max(took.count(), 0.001));

  running_seed = result.failure ? result.failed_seed : options.first_seed;
  const Plan plan = generate_plan(running_seed);
  if (!result.failure) {
    fmt::print("All seeds passed.\n");
    return options.html.empty() ? exit_good
                                : save_page(options.html, run_plan(plan, {bug, true}).trace);
  }
  std::fflush(stdout);
  const Plan shrunk = shrink_plan(plan, bug, *result.failure);
  const Report report = run_plan(shrunk, {bug, true});
  print_failure(plan, shrunk, report, bug);
  const int saved = options.html.empty() ? exit_good : save_page(options.html, report.trace);
  return saved == exit_good ? exit_failed : saved;
}

int run_program(int argc, char** argv) {
  CLI::App app(about, command_name());
  Options options;
  add_options(app, options);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);
    return refuse(fmt::format("{}\nRun '{} --help' for usage.", error.what(), command_name()));
  }
  if (options.list_bugs) return list_bugs();
  if (options.seeds == 0) options.seeds = app.count("--seed") > 0 ? 1 : 1000;
  if (!options.html.empty() && player_template().empty()) return refuse(player_page({}).error());
  if (app.count("--bug") == 0) return simulate(options, nullptr);

  std::vector<std::string> names;
  for (const Bug& bug : known_bugs) {
    if (bug.name == options.bug) return simulate(options, &bug);
    names.emplace_back(bug.name);
  }
  return refuse(fmt::format("unknown bug '{}'; {}", options.bug, advice(options.bug, names)));
}

}  // namespace
}  // namespace raft::member_sim

int main(int argc, char** argv) {
  raft::clean_up_when_interrupted();
  std::signal(SIGABRT, raft::member_sim::report_abort);
  return raft::run_reporting_errors([&] { return raft::member_sim::run_program(argc, argv); });
}
