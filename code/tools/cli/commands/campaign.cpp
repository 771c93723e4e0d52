// `raft campaign`: draws thousands of scenarios and runs them, until one fails; then makes that one
// short.

#include "sim/campaign/campaign.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "analysis/invariants/report.h"
#include "analysis/text/counted.h"
#include "analysis/text/lines.h"
#include "sim/campaign/shorten.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/console/as_typed.h"
#include "tools/cli/console/campaign_progress.h"
#include "tools/cli/console/campaign_table.h"
#include "tools/cli/console/crash_replay.h"
#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/console/interrupt.h"
#include "tools/cli/console/node_choice.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/console/run_diagnosis.h"
#include "tools/cli/console/shell_word.h"
#include "tools/cli/files/installation.h"
#include "tools/cli/files/whole_file.h"
#include "web/player/player_page.h"

namespace raft {
namespace {

struct CampaignOptions {
  NodeChoice node = {};  // raft, if nothing is said
  std::uint64_t seeds = 1000;
  std::uint64_t first_seed = 1;
  unsigned jobs = 0;           // threads; 0: one a core
  std::string json_file = {};  // none: no file
  std::string keep = ".";      // the folder for the scenario of a failure
  Screen screen = {};
};

// ---- what was asked for

std::expected<const NodeType*, std::string> node_for(const CampaignOptions& options) {
  auto node = chosen_node(options.node, default_node_name());
  if (!node) return node;
  if (!(*node)->replicates && reader_program()) {
    return std::unexpected(
        "the fuzzer needs a log, so use it with chapter 3's program or a later one");
  }
  if (!(*node)->replicates) {
    std::vector<std::string> suitable = plain_nodes_first();
    std::erase_if(suitable,
                  [](const std::string& name) { return !(*find_node_type(name))->replicates; });
    return std::unexpected(
        fmt::format("node '{}' does not commit entries, which the fuzzer requires; choose from {}",
                    (*node)->name, fmt::join(suitable, ", ")));
  }
  return node;
}

std::expected<void, std::string> make_folder(const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (std::filesystem::is_directory(folder)) return {};
  return std::unexpected(fmt::format("cannot create the directory '{}': {}", folder,
                                     error ? error.message() : "a file has that name"));
}

// ---- a failure

// The scenario names the complete node.
std::string options_of(const NodeType& node) {
  return (node.without.empty() && node.bug.empty() ? "" : node_as_options(node)) + mine_option();
}

std::string comment_of(const CampaignPlan& plan, const DrawnRun& run, const ShortRun& shortened) {
  std::string text = fmt::format("# raft campaign{} --first {} --seeds 1\n# Seed {} fails: {}.\n",
                                 node_as_options(*plan.node) + mine_option(), run.seed, run.seed,
                                 run.failure->what);
  text += fmt::format("# Shrunk to {} of its {} lines.", shortened.lines.size(),
                      shortened.lines_before);
  if (!shortened.passes_on_complete) return text + "\n";
  return fmt::format("{} The {} passes this scenario.\n", text,
                     reader_program() ? "book's program" : "complete node");
}

Diagnosis diagnose_lines(const std::vector<std::string>& lines, const NodeType& node) {
  const auto scenario = parse_scenario(text_of(lines), "");
  if (!scenario) return {};
  return diagnose(run_scenario(*scenario, {.node = &node, .record = false, .go_on = true}));
}

bool has_stalled(const Diagnosis& diagnosis) {
  return diagnosis.failure && diagnosis.failure->kind == RunFailure::Kind::stall;
}

// Shrinking is slow with a reader's unoptimized code, so the whole run is compared first.
void print_readers_failure(const NodeType& node, const DrawnRun& run, const Screen& screen) {
  const Failure& failure = *run.failure;
  fmt::print("\nSeed {} failed: {}\n", run.seed,
             failure.invariant ? failure.what + " is violated" : failure.what);
  static_cast<void>(std::fflush(stdout));
  if (failure.invariant && !can_compare(node)) return;
  const Diagnosis diagnosis = diagnose_lines(scenario_of(run), node);
  if (has_stalled(diagnosis)) {
    fmt::print("\n{}", stall_text(*diagnosis.failure, screen));
  } else if (!failure.invariant) {
    fmt::print("{}", fitted(screen, "  " + failure.message));
  }
  if (diagnosis.difference) fmt::print("\n{}", difference_text(*diagnosis.difference, screen));
}

std::string report_of(const CampaignPlan& plan, const DrawnRun& run, const ShortRun& shortened,
                      const std::string& file) {
  const std::string replay = as_typed("raft run " + shell_word(file)) + options_of(*plan.node);
  if (!shortened.violation) {
    return fmt::format("Seed {} failed.\n\n  {}\n", run.seed, shortened.failure);
  }
  const Violation violation =
      compared_with_book(*shortened.violation, *plan.node, text_of(shortened.lines));
  return violation_report(violation, {.run = fmt::format("seed {} of the fuzzer", run.seed),
                                      .node = *plan.node,
                                      .seed = run.seed,
                                      .schedule = shortened.lines,
                                      .replay = replay});
}

void print_failure(const CampaignPlan& plan, const DrawnRun& run, const ShortRun& shortened,
                   const std::string& file, const Screen& screen) {
  const bool is_reported = reader_program() && !shortened.violation;
  const Diagnosis diagnosis = is_reported || shortened.violation
                                  ? Diagnosis{}
                                  : diagnose_lines(shortened.lines, *plan.node);
  if (has_stalled(diagnosis)) {
    fmt::print("\nSeed {} failed. {}", run.seed, stall_text(*diagnosis.failure, screen));
  } else if (!is_reported) {
    fmt::print("\n{}", with_installed_paths(report_of(plan, run, shortened, file)));
  }
  const char* format = player_template().empty() ? ".svg" : ".html";
  fmt::print("\nThe scenario is saved in {} ({}). For a replay:\n  {}{} --quiet --trace {}\n", file,
             counted(shortened.lines.size(), "line"), as_typed("raft run " + shell_word(file)),
             options_of(*plan.node),
             shell_word(std::filesystem::path(file).replace_extension(format).string()));
}

ShortRun shorten_shown(const CampaignPlan& plan, const DrawnRun& run, CampaignProgress& progress,
                       const Screen& screen) {
  constexpr std::clock_t max_seconds = 20;  // of CPU time, for a reader's program
  constexpr std::clock_t seconds_per_line = 5;
  if (reader_program()) {
    fmt::print("\nShrinking the scenario's {} lines, for up to {} s. Ctrl-C ends that early.\n",
               run.lines.size(), max_seconds);
  }
  const std::clock_t start = std::clock();
  std::clock_t next_line = seconds_per_line;
  std::size_t trials = 0;
  const auto going_on = [&] {
    const std::clock_t seconds = (std::clock() - start) / CLOCKS_PER_SEC;
    if (Interrupt::requested() || (reader_program() && seconds >= max_seconds)) return false;
    if (++trials % 20 == 0 || reader_program()) {
      progress.show(fmt::format("Seed {} failed: {}. Shrinking its {} lines: attempt {}", run.seed,
                                run.failure->what, run.lines.size(), trials));
    }
    if (reader_program() && !screen.terminal && seconds >= next_line) {
      fmt::print("{} attempts in {} s\n", trials, seconds);
      next_line = seconds + seconds_per_line;
    }
    return true;
  };
  const std::optional<NodeType> books = with_books_code(*plan.node);
  ShortRun shortened = books && books->without.empty()
                           ? shorten_against(*books, run, *plan.node, going_on)
                           : shorten(run, *plan.node, going_on);
  progress.clear();
  return shortened;
}

std::string scenario_path(const CampaignOptions& options, std::uint64_t seed) {
  return (std::filesystem::path(options.keep) / fmt::format("campaign-{}.raft", seed))
      .lexically_normal()
      .string();
}

// ---- a crash in the reader's code

// The seed and the lines so far of this thread's run.
DrawnRun& run_in_progress() {
  thread_local DrawnRun run;
  return run;
}

LineWatch track_run(std::uint64_t seed) {
  run_in_progress() = {.seed = seed};
  return [](const std::string& line) { run_in_progress().lines.push_back(line); };
}

std::string save_crashed_run(const CampaignOptions& options, const NodeType& node) {
  const DrawnRun& run = run_in_progress();
  const std::string file = scenario_path(options, run.seed);
  if (const auto written = write_file(file, text_of(run.lines)); !written) {
    return fmt::format("The fuzzer was at seed {}, but {}\n", run.seed, written.error());
  }
  const std::string shrinking =
      run.failure
          ? fmt::format("That was while shrinking another failure: {}.\n", run.failure->what)
          : "";
  const char* purpose = can_compare(node)
                            ? "The cause may be in an earlier step.\nFor a replay, and any earlier "
                              "difference from the book's program"
                            : "For a replay";
  return fmt::format("{}The scenario of seed {} is saved in {}. {}:\n  {}{} --trace {}\n",
                     shrinking, run.seed, file, purpose, as_typed("raft run " + shell_word(file)),
                     options_of(node),
                     shell_word(std::filesystem::path(file).replace_extension(".html").string()));
}

// ---- the end

int end_with(const CampaignOptions& options, const CampaignPlan& plan, const CampaignResult& result,
             const ShortRun* shortened, const std::string& file) {
  if (!options.json_file.empty()) {
    const auto written =
        write_file(options.json_file, campaign_json(plan, result, shortened, file));
    if (!written) return refuse(written.error());
  }
  if (result.failed) return exit_failed;
  return Interrupt::requested() ? exit_interrupted : exit_good;
}

void tell_rates(const Tally& tally, double seconds, unsigned jobs) {
  const double time = std::max(seconds, 0.001);
  fmt::print("\n{:.1f} s with {}: {:.0f} seeds and {:.0f} messages per second\n", seconds,
             counted(jobs, "thread"), static_cast<double>(tally.runs) / time,
             static_cast<double>(tally.messages_sent) / time);
}

void tell_verdict(const CampaignPlan& plan, const CampaignResult& result, const Screen& screen) {
  if (Interrupt::requested()) {
    fmt::print("Interrupted after {} of {} seeds. None failed.\n", result.tally.runs, plan.seeds);
  } else {
    fmt::print("{}\n", green(screen, "All seeds passed."));
  }
}

int campaign_command(const CampaignOptions& options) {
  const auto node = node_for(options);
  if (!node) return refuse(node.error());
  if (const auto used = use_reader_program(**node); !used) return refuse(used.error());
  if (const auto made = make_folder(options.keep); !made) return refuse(made.error());
  const CampaignPlan plan{.node = *node,
                          .first_seed = options.first_seed,
                          .seeds = options.seeds,
                          .jobs = options.jobs > 0 ? options.jobs : processor_cores(),
                          .watch_lines = reader_program() ? track_run : nullptr};
  const CrashReplay on_crash(
      [&](const Trace* /*trace*/) { return save_crashed_run(options, **node); });
  const Interrupt interrupt;
  CampaignProgress progress(options.screen, plan.seeds);
  const CampaignResult result = run_campaign(plan, [&](const CampaignResult& so_far) {
    progress.show(so_far);
    return !Interrupt::requested();
  });
  const double seconds = progress.seconds();
  progress.clear();
  if (!result.failed || !reader_program()) {  // a reader wants the failure, not the statistics
    fmt::print("{}", campaign_table(plan, result, options.screen));
    tell_rates(result.tally, seconds, plan.jobs);
  }
  if (!result.failed) {
    tell_verdict(plan, result, options.screen);
    return end_with(options, plan, result, nullptr, "");
  }
  const DrawnRun& run = *result.failed;
  run_in_progress() = run;
  if (reader_program()) print_readers_failure(*plan.node, run, options.screen);
  const ShortRun shortened = shorten_shown(plan, run, progress, options.screen);
  const std::string file = scenario_path(options, run.seed);
  const auto written =
      write_file(file, comment_of(plan, run, shortened) + text_of(shortened.lines));
  if (!written) return refuse(written.error());
  print_failure(plan, run, shortened, file, options.screen);
  if (reader_program() && reader_program()->chapter < 4) {
    fmt::print("\nEven a correct program fails the fuzzer until chapter 4 makes it safe.\n");
  }
  return end_with(options, plan, result, &shortened, file);
}

// ---- its words and options

constexpr const char* campaign_examples =
    R"(The fuzzer generates one scenario from each seed. It picks the cluster size,
timing, network, disks and clients, and then runs 3 to 6 rounds. Each round
injects 4 to 12 faults, such as partitions, crashes, pauses, stuck disks, stale
messages, membership changes and replays of real incidents. It then repairs a
majority, which must elect a stable leader and commit within a deadline.

The invariants are checked after every step. At the end, all servers must agree
and the clients' history must be linearizable. Nodes with pre-vote must also
satisfy the liveness properties throughout, even if removed servers interfere.

The fuzzer stops at the first seed that fails. It shrinks the scenario by
removing unnecessary lines and saves it as campaign-SEED.raft, which you can
replay with 'raft run'. Failures that depend on exact timing shrink less.

Examples:
  raft campaign --node plain-membership --seeds 100
      Test the plain Raft of chapter 5.
  raft campaign --node plain-safety --without election-restriction
      See how soon the fuzzer notices that a rule is disabled.
  raft campaign --bug votes-twice
      Do the same for a known bug.
  raft campaign --first 1000 --seeds 5000 --json report.json
      Test the library with seeds 1000 to 5999 and save the statistics.

Exit codes: 0 all seeds passed; 1 a seed failed; 2 bad input; 130 interrupted.)";

}  // namespace

void add_campaign(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<CampaignOptions>();
  CLI::App& command =
      *app.add_subcommand("campaign", "Fuzz a node with random scenarios full of faults");
  command.footer(campaign_examples);
  add_node_choice(command, options->node);
  add_mine_option(command);
  command.add_option("--seeds", options->seeds, "Number of seeds to run (default: 1000)")
      ->check(whole_number() & CLI::Range(1, 1'000'000'000).description(""))
      ->type_name("N");
  command.add_option("--first", options->first_seed, "First seed (default: 1)")
      ->check(whole_number())
      ->type_name("S");
  command.add_option("--jobs", options->jobs, "Number of threads (default: one per core)")
      ->check(whole_number() & CLI::Range(1, 1024).description(""))
      ->type_name("J");
  command.add_option("--json", options->json_file, "Write the statistics to this file as JSON")
      ->type_name("FILE");
  command.add_option("--keep", options->keep, "Directory for a failing scenario (default: .)")
      ->type_name("DIR");
  choose(command, chosen, options, campaign_command);
}

}  // namespace raft
