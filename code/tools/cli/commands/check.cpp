// `raft check`: says whether a history is linearizable, and what is impossible if it is not.

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>

#include "analysis/linearizability/client_overlap.h"
#include "analysis/linearizability/history_file.h"
#include "analysis/linearizability/window_timeline.h"
#include "analysis/text/counted.h"
#include "analysis/text/readable.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/files/whole_file.h"

namespace raft {
namespace {

// In the order of HistoryModel.
constexpr std::array model_names{"register", "kv", "counter", "txn"};

struct CheckOptions {
  std::string history = {};  // a file of operations (linearizability/history_file.h)
  std::string model = {};    // one of model_names; none: the file's format decides
  std::optional<std::string> initial = {};
  std::string svg = {};  // a file for the picture of what is impossible; none: no picture
  std::uint64_t limit = usual_search_limit;
  Screen screen = {};
};

// "60 operations of 3 clients on 2 keys, 4 of unknown outcome"
std::string subject(const Linearizability& found, HistoryModel model) {
  std::string text =
      counted(found.operations, "operation") + " of " + counted(found.clients, "client");
  if (model == HistoryModel::kv || found.keys > 1) text += " on " + counted(found.keys, "key");
  if (found.unknown_outcomes > 0) {
    text += fmt::format(", {} with an unknown outcome", found.unknown_outcomes);
  }
  return text;
}

void tell_effort(const Linearizability& found, std::chrono::steady_clock::duration time,
                 const Screen& screen) {
  const auto spent = std::chrono::duration_cast<std::chrono::microseconds>(time).count();
  fmt::print("{}\n", dim(screen, fmt::format("search: {}, {} cached, {}.{} ms",
                                             counted(found.steps, "step"),
                                             counted(found.configurations, "state"), spent / 1000,
                                             spent % 1000 / 100)));
}

void tell_window(const ImpossibleWindow& window, const Screen& screen) {
  fmt::print("\nA minimal set of operations with no valid order{}:\n\n{}\n",
             window.key.empty() ? "" : ", on key " + readable(window.key),
             window_text(window, screen.width));
  const std::string value = window.key.empty() ? "the value" : readable(window.key);
  if (window.explained.empty()) {
    fmt::print("No operation can come first:\n");
  } else {
    const std::string state = fmt::format(
        "After the ordered {}, {} is {}. No operation can come next:",
        window.explained.size() == 1 ? "operation" : "operations", value, readable(window.value));
    fmt::print("{}", fitted(screen, state));
  }
  for (const auto& contradiction : window.next) {
    const std::string reason =
        fmt::format("  {}: {}.", contradiction.operation + 1, readable(contradiction.reason));
    fmt::print("{}", fitted(screen, reason, 3));
  }
}

// A violation of a counter or of transactions.
void tell_violation(const ImpossibleWindow& window, const Screen& screen) {
  fmt::print("\nThe operations around the violation{}:\n\n{}",
             window.key.empty() ? "" : ", on key " + readable(window.key),
             window_text(window, screen.width));
  if (window.omitted > 0) {
    fmt::print("      ({} not shown)\n",
               counted(window.omitted, "earlier or concurrent operation"));
  }
  const auto& [operation, reason] = window.next.front();
  fmt::print("\n{}", fitted(screen, fmt::format("No valid order gets past operation {}: {}.",
                                                operation + 1, readable(reason))));
}

// Which keys are undecided, why, and what would help.
void tell_undecided(const Linearizability& found, const CheckOptions& options,
                    const Screen& screen) {
  fmt::print("The search reached its limit of {}.\n", counted(options.limit, "step"));
  constexpr std::size_t most = 5;
  const std::size_t told = std::min(most, found.undecided.size());
  for (std::size_t i = 0; i < told; ++i) {
    const UndecidedKey& one = found.undecided[i];
    const std::string name = one.key.empty() ? "" : "key " + readable(one.key) + ": ";
    fmt::print("  {}{}, up to {} concurrent, {} with an unknown outcome\n", name,
               counted(one.operations, "operation"), one.most_at_once, one.unknown_outcomes);
  }
  if (told < found.undecided.size()) fmt::print("  and {} more\n", found.undecided.size() - told);
  fmt::print("{}", fitted(screen, fmt::format("Try --limit {}, which needs more time and memory. "
                                              "Or record a history with fewer clients per key, "
                                              "fewer unknown outcomes or more reads.",
                                              10 * std::max<std::uint64_t>(options.limit, 1))));
}

// Where two operations of one client overlap, mostly the recorder is wrong.
void warn_of_overlap(const HistoryFile& history, std::string_view bytes, const std::string& file) {
  std::vector<KeyOperation> transactions;
  for (const TxnOperation& one : history.transactions) {
    transactions.push_back({.client = one.client, .called = one.called, .returned = one.returned});
  }
  const auto& operations = transactions.empty() ? history.operations : transactions;
  const auto overlap = first_client_overlap(operations);
  if (!overlap) return;
  warn(fmt::format(
      "{}: client {} starts an operation on line {} before the one on line {} has returned; "
      "a client runs one operation at a time, so check the recorder",
      file, operations[overlap->second].client, line_of_operation(bytes, overlap->second),
      line_of_operation(bytes, overlap->first)));
}

// A history without a completed operation is linearizable, whatever the system did.
void warn_if_vacuous(const HistoryFile& history, const std::string& file) {
  const auto completed = [](const auto& operation) { return operation.returned.has_value(); };
  if (std::ranges::none_of(history.operations, completed) &&
      std::ranges::none_of(history.transactions, completed)) {
    warn(file + ": the history has no completed operations, so nothing was checked");
  }
}

std::expected<HistoryFile, std::string> read_history(const CheckOptions& options) {
  const auto bytes = read_file(options.history, history_limit);
  if (!bytes) return std::unexpected("raft: " + bytes.error());
  const std::string file = options.history == "-" ? "(standard input)" : options.history;
  std::optional<HistoryModel> model;
  if (const auto name = std::ranges::find(model_names, options.model); name != model_names.end()) {
    model = static_cast<HistoryModel>(name - model_names.begin());
  }
  auto history = parse_history(*bytes, model);
  if (!history) {
    history.error().file = file;
    return std::unexpected(history.error().text());
  }
  warn_if_vacuous(*history, file);
  if (!history->is_edn) warn_of_overlap(*history, *bytes, file);
  return *std::move(history);
}

int check_command(const CheckOptions& options) {
  auto history = read_history(options);
  if (!history) return refuse_with_place(history.error());
  const HistoryModel model = history->model;
  const std::size_t recorded = history->operations.size() + history->transactions.size();
  std::optional<std::uint32_t> initial_client;
  if (options.initial) {
    const auto client = add_initial_value(*history, *options.initial);
    if (!client) return refuse("--initial: " + client.error());
    initial_client = *client;
  }
  const auto begin = std::chrono::steady_clock::now();
  Linearizability found = check_history(*history, options.limit);
  if (found.operations > recorded) --found.clients;  // do not count the writes of --initial
  found.operations = recorded;
  const auto time = std::chrono::steady_clock::now() - begin;
  const Screen& screen = options.screen;

  switch (found.verdict) {
    case Verdict::linearizable:
      fmt::print("{}: {}\n", green(screen, "linearizable"), subject(found, model));
      break;
    case Verdict::not_linearizable:
      fmt::print("{}: {}\n", red(screen, "NOT LINEARIZABLE"), subject(found, model));
      break;
    case Verdict::unknown:
      fmt::print("{}: {}\n", red(screen, "UNKNOWN"), subject(found, model));
      tell_undecided(found, options, screen);
      break;
  }
  tell_effort(found, time, screen);
  if (history->is_edn) {
    const char* name = model_names[static_cast<std::size_t>(model)];
    fmt::print(
        "{}\n",
        dim(screen, fmt::format("Jepsen history, --model {}; times count events from 0", name)));
  }
  if (found.window && initial_client) {
    fmt::print("Client {} writes the --initial value.\n", *initial_client);
  }
  const bool is_one_value = model == HistoryModel::kv || model == HistoryModel::register_;
  if (found.window) (is_one_value ? tell_window : tell_violation)(*found.window, screen);
  if (found.window && !options.svg.empty()) {
    const auto written = write_file(options.svg, window_svg(*found.window));
    if (!written) return refuse(written.error());
  }
  if (found.verdict == Verdict::unknown) return exit_unknown;
  return found.verdict == Verdict::linearizable ? exit_good : exit_failed;
}

// ---- its words and options

constexpr const char* check_examples =
    R"(A history records the operations that clients called and the results they got.
It is linearizable if a single server, running one operation at a time, could
have produced it.

A history is either JSON, with one operation per line:
  {"client":1,"op":"put","key":"x","value":"1","call":12,"return":34}
  {"client":2,"op":"get","key":"x","output":"1","call":20,"return":31}
  {"client":1,"op":"put","key":"x","value":"2","call":40,"return":null}
  (a return of null means that the outcome is unknown)
or Jepsen's EDN:
  {:process 0, :type :invoke, :f :write, :value 3}
  {:process 0, :type :ok, :f :write, :value 3}

Models:
  kv         independent keys: get, put, append, cas, del, and add with its sum
  register   one key: get, put and cas (with "expect" and "value")
  counter    get, and add without a sum
  txn        transactions, such as "op":"txn","value":[["r","x",1],["w","y",2]]

Examples:
  raft run diagrams/06-cluster/clients-lose-a-write.raft -q --trace run.jsonl
  raft trace run.jsonl --to history -o history.jsonl
      Record a run and extract its history.
  raft check history.jsonl --svg why.svg
      Check the history and draw the violation.
  raft check store/latest/history.edn
      Check the history of a Jepsen test.

A history can have 1,000,000 operations and 1 GiB, with 16 MiB in one line.
docs/linearizability.md describes the formats.

Exit codes: 0 linearizable; 1 not linearizable; 2 bad input; 3 undecided at
--limit; 4 the program failed, for example by running out of memory.)";

}  // namespace

void add_check(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<CheckOptions>();
  CLI::App& command = *app.add_subcommand("check", "Check a client history for linearizability");
  command.footer(check_examples);
  command.add_option("HISTORY", options->history, "History (.jsonl or .edn); - is standard input")
      ->required();
  command
      .add_option("--model", options->model, "Data type (default: kv for JSON, inferred for EDN)")
      ->check(one_of({model_names.begin(), model_names.end()}))
      ->type_name("MODEL");
  command
      .add_option_function<std::string>(
          "--initial", [options](const std::string& value) { options->initial = value; },
          "Initial value of every key (default: no value)")
      ->type_name("VALUE");
  command.add_option("--svg", options->svg, "Draw the violation, if any, in this file")
      ->type_name("FILE");
  command.add_option("--limit", options->limit, "Maximum search steps (default: 2000000)")
      ->check(whole_number())
      ->type_name("N");
  choose(command, chosen, options, check_command);
}

}  // namespace raft
