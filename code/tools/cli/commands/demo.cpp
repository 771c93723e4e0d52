// `raft demo`: tells a chapter's story, or all of them.

#include <fmt/format.h>

#include <array>

#include "analysis/text/nearest_word.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/commands/demos.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/files/trace_file.h"

namespace raft {
namespace {

// A demo in the table of all.
struct Demo {
  unsigned number;         // of its chapter
  std::string_view slug;   // of its chapter's folder, e.g. "02-election"
  std::string_view title;  // what it shows, in a few words
  int (*tell)(Telling&);
  bool has_replays = true;  // raft::testing::Cluster gives no trace
};

struct DemoChoice {
  std::string which = {};  // a number, a slug such as "election", or "all"
  std::optional<std::uint64_t> seed = {};
  std::string trace_file = {};  // none: no trace is written
  bool trace_all = false;
  bool no_wait = false;
  Screen screen = {};
};

constexpr std::array<Demo, 17> all_demos = {{
    {1, "01-background", "without consensus, a seat is sold twice", demo_background},
    {2, "02-election", "three servers elect a leader", demo_election},
    {3, "03-replication", "the leader replicates and repairs logs", demo_replication},
    {4, "04-safety", "three rules that protect committed entries", demo_safety},
    {5, "05-membership", "changing servers without splitting the cluster", demo_membership},
    {6, "06-cluster", "the whole cluster, with faults and clients", demo_cluster},
    {7, "07-storage", "a write-ahead log that survives crashes", demo_storage},
    {8, "08-compaction", "snapshots replace old log entries", demo_compaction},
    {9, "09-clients", "exactly-once commands and linearizable reads", demo_clients},
    {10, "10-availability", "pre-vote, check-quorum and leadership transfer", demo_availability},
    {11, "11-store", "revisions prevent lost updates and late writes", demo_store},
    {12, "12-security", "authentication and authorization", demo_security},
    {13, "13-performance", "latency, batching and pipelining", demo_performance},
    {14, "14-testing", "a fuzzer finds Figure 8 and shrinks it", demo_testing},
    {15, "15-production", "the library keeps running during a slow sync", demo_production},
    {16, "16-machine", "equal logs, different replicas", demo_machine, /*has_replays=*/false},
    {17, "17-api", "what a client may conclude from an answer", demo_api, /*has_replays=*/false},
}};

bool is_called(const Demo& demo, std::string_view name) {
  return name == fmt::format("{}", demo.number) || name == demo.slug || name == demo.slug.substr(3);
}

std::string all_names() {
  std::string text;
  for (const Demo& demo : all_demos) {
    text += fmt::format("\n {:>2}  {:<12} {}", demo.number, demo.slug.substr(3), demo.title);
  }
  return text;
}

// Which name may have been meant.
std::string perhaps(std::string_view which) {
  std::vector<std::string_view> names{"all"};
  for (const Demo& demo : all_demos) names.push_back(demo.slug.substr(3));
  const std::string_view nearest = nearest_word(which, names);
  return nearest.empty() ? "" : fmt::format(" (did you mean '{}'?)", nearest);
}

std::expected<void, std::string> use_reader_program_in(const Demo& demo) {
  if (demo.number < 2 || demo.number > 10) {
    return std::unexpected("--mine works with demos 2 to 10; choose one, or leave out --mine");
  }
  return use_reader_program(**find_node_type(plain_node_of(demo.number)));
}

int tell(const Demo& demo, const DemoChoice& choice) {
  if (reader_program()) {
    if (const auto used = use_reader_program_in(demo); !used) return refuse(used.error());
  }
  Telling telling({.screen = choice.screen,
                   .seed = choice.seed,
                   .trace_file = demo.has_replays ? choice.trace_file : "",
                   .trace_all = choice.trace_all,
                   .wait = !choice.no_wait && choice.which != "all",
                   .demo = demo.tell});
  const int exit_code = demo.tell(telling);
  if (!demo.has_replays && !choice.trace_file.empty()) {
    telling.say("No replay was saved, because this demo runs on the library's test cluster.");
  }
  return exit_code;
}

int demo_command(const DemoChoice& choice) {
  if (!choice.trace_file.empty()) {
    if (const auto checked = prepare_trace_file(choice.trace_file); !checked) {
      return refuse(checked.error());
    }
  }
  const bool all = choice.which == "all";
  if (all && !choice.trace_file.empty()) {
    return refuse(
        "--trace names one file, but 'all' runs several demos; choose one demo to record");
  }
  int worst = exit_good;
  bool found = false;
  for (const Demo& demo : all_demos) {
    if (!all && !is_called(demo, choice.which)) continue;
    if (all && found) fmt::print("\n\n");
    if (all)
      fmt::print("{}\n\n",
                 bold(choice.screen, fmt::format("Demo {}: {}", demo.number, demo.title)));
    found = true;
    worst = std::max(worst, tell(demo, choice));
  }
  if (!found) {
    return refuse(fmt::format("there is no demo '{}'{}; choose from{}\nor 'all'", choice.which,
                              perhaps(choice.which), all_names()));
  }
  return worst;
}

// ---- its words and options

constexpr const char* demo_examples = R"(Examples:
  raft demo 2                          also: raft demo election
  raft demo 6 --seed 3                 use different random timeouts and faults
  raft demo 4 --trace run.svg          also draw a space-time diagram
  raft demo 4 --trace run.html --trace-all
                                       save every run: run-1a.html and so on
  raft demo all                        run every demo, without waiting)";

}  // namespace

void add_demo(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<DemoChoice>();
  CLI::App& command = *app.add_subcommand("demo", "Run a chapter's demo");
  std::string text = "Demos:\n";
  for (const Demo& demo : all_demos) {
    text += fmt::format(" {:>2}  {:<12} {}\n", demo.number, demo.slug.substr(3), demo.title);
  }
  command.footer(text + "\n" + demo_examples);
  command.add_option("DEMO", options->which, "Demo number or name, or 'all'")->required();
  command.add_option("--seed", options->seed, "Seed for the random number generator")
      ->check(whole_number())
      ->type_name("N");
  command
      .add_option("--trace", options->trace_file,
                  "Save one run: .html (player), .svg, .jsonl or .txt")
      ->type_name("OUT");
  command.add_flag("--trace-all", options->trace_all, "Also save every other run, beside OUT")
      ->needs("--trace");
  command.add_flag("--no-wait", options->no_wait, "Don't wait for Enter on a terminal");
  add_mine_option(command);
  choose(command, chosen, options, demo_command);
}

}  // namespace raft
