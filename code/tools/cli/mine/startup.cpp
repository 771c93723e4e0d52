// Turns the raft program into raft-mine, by registering the reader's code before main() starts.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "tools/cli/console/reader_program.h"
#include "tools/cli/mine/compared_run.h"
#include "tools/cli/mine/crash_report.h"
#include "tools/cli/mine/first_difference.h"
#include "tools/cli/mine/version.h"
#include "tools/cli/mine/watchdog.h"
#include "tools/cli/processes/die_with_parent.h"

namespace raft::mine {
namespace {

constexpr int max_rules = 64;

const Version& version() {
  static const Version instance = readers_version();
  return instance;
}

std::unique_ptr<plain_host::Database> make_readers_database(const Setup& setup, int rule) {
  return compared(version().make_database(setup, rule), setup);
}

// The factories are function pointers, so each rule needs functions of its own.
template <int rule>
void set_factories(NodeType& type) {
  type.make = [](const Setup& setup) {
    ensure_signal_stack();
    return compared(version().make_host(setup, rule), setup);
  };
  if (type.make_whole == nullptr) return;
  type.make_whole = [](MakeHost /*make*/, const DiskHabit* /*habit*/) {
    ensure_signal_stack();
    return plain_host::make_database_driver(make_readers_database, rule);
  };
}

template <int... rules>
constexpr auto factory_setters(std::integer_sequence<int, rules...> /*rules*/) {
  return std::array{&set_factories<rules>...};
}

bool use_readers_code(NodeType& type) {
  if (type.without.empty()) {
    set_factories<-1>(type);
    return true;
  }
  const auto& rules = version().rules;
  const auto found = std::ranges::find(rules, type.without.front());
  const auto number = static_cast<std::size_t>(found - rules.begin());
  if (found == rules.end() || number >= max_rules) return false;
  factory_setters(std::make_integer_sequence<int, max_rules>{}).at(number)(type);
  return true;
}

const char* environment(const char* name, const char* otherwise) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : otherwise;
}

std::optional<FirstDifference> compare_with_book(const FailedRun& run) {
  // A run that crashed without being recorded has only its last step.
  if (run.trace.steps.front()->input != "starts") return std::nullopt;
  static const ProgramSource yours(environment("RAFT_MINE_FOLDER", ""));
  static const ProgramSource books(environment("RAFT_MINE_BOOK", ""));
  return describe_differences(compare_each_step(run, version().chapter, version().access), run,
                              {yours, books});
}

[[gnu::constructor]] void register_readers_program() {
  die_with_parent();
  // A crash must not lose the reader's debug prints.
  static_cast<void>(std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ));
  start_watchdog();
  record_steps = true;  // any run may crash, and the report names the step
  if (const char* path = std::getenv("RAFT_MINE_CRASH_FILE")) install_crash_report(path);
  const std::string why_not_compared = environment("RAFT_MINE_NO_COMPARISON", "");
  set_reader_program({.chapter = version().chapter,
                      .folder = environment("RAFT_MINE_FOLDER", "your folder"),
                      .option = environment("RAFT_MINE_OPTION", "--mine"),
                      .set_factories = use_readers_code,
                      .compare = why_not_compared.empty() ? compare_with_book : nullptr,
                      .why_not_compared = why_not_compared,
                      .command = environment("RAFT_MINE_COMMAND", "")});
}

}  // namespace

bool is_disabled(const char* rule) {
  const int number = plain_host::disabled_rule;
  return number >= 0 && version().rules[static_cast<std::size_t>(number)] == rule;
}

}  // namespace raft::mine
