// Turns the raft program into raft-mine, by registering the reader's code before main() starts.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/ensure.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/mine/compared_run.h"
#include "tools/cli/mine/crash_report.h"
#include "tools/cli/mine/first_difference.h"
#include "tools/cli/mine/version.h"
#include "tools/cli/mine/watchdog.h"
#include "tools/cli/processes/die_with_parent.h"

namespace raft::mine {
namespace {

const Version& version() {
  static const Version instance = readers_version();
  return instance;
}

std::unique_ptr<plain_host::Database> make_readers_database(const Setup& setup, RuleSet disabled) {
  const plain_host::MakeDatabase make = version().make_database;
  ensure(make != nullptr, "only a program with a database runs on a database's node");
  return compared(make(setup, disabled), setup);
}

std::optional<int> number_of(std::string_view rule) {
  const auto& rules = version().rules;
  const auto found = std::ranges::find(rules, rule);
  const auto number = static_cast<int>(found - rules.begin());
  if (found == rules.end() || number >= RuleSet::capacity) return std::nullopt;
  return number;
}

std::expected<void, std::string> use_readers_code(NodeType& type) {
  RuleSet disabled;
  for (const std::string& rule : type.without) {
    const std::optional<int> number = number_of(rule);
    if (!number) return std::unexpected(rule);
    disabled.add(*number);
  }
  type.make = [disabled](const Setup& setup) {
    ensure_signal_stack();
    return compared(version().make_host(setup, disabled), setup);
  };
  if (type.make_whole == nullptr || type.is_library) return {};  // the library's calls `make`
  type.make_whole = [disabled](const MakeHost& /*make*/, const DiskHabit* /*habit*/) {
    ensure_signal_stack();
    return plain_host::make_database_driver(make_readers_database, disabled);
  };
  return {};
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
                      .command = environment("RAFT_MINE_COMMAND", ""),
                      .note = std::string(version().note)});
}

}  // namespace

bool is_disabled(const char* rule) {
  if (disabled_rules.empty()) return false;
  const std::optional<int> number = number_of(rule);
  return number && disabled_rules.contains(*number);
}

}  // namespace raft::mine
