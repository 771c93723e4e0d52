// Chapter 14's demo: runs the plain fuzzer without each of Raft's rules, and shrinks the schedule
// with which it finds Figure 8.

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/plain_host/switchable/testing.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_14 {

using namespace demo;
using plain_testing::Action;
using plain_testing::Kind;
using plain_testing::Schedule;

constexpr unsigned seeds_per_row = 1000;
constexpr std::string_view commit_check = "commit-current-term";

// ---- Repeating a schedule in the book's simulator, which can save a replay

ServerId stage_id(plain_testing::ServerId id) { return ServerId{static_cast<std::uint8_t>(id)}; }

void move_message(Stage& stage, const Action& action, bool partitioned) {
  const auto link = stage.in_flight({.from = stage_id(action.from), .to = stage_id(action.server)});
  if (link.empty()) return;
  const MessageId id = (action.kind == Kind::deliver_last ? link.back() : link.front())->id;
  if (action.kind == Kind::duplicate) {
    stage.duplicate_one(id);
  } else if (action.kind == Kind::drop || partitioned) {
    stage.drop_one(id);
  } else {
    stage.deliver_one(id);
  }
}

Stage simulate(const Schedule& schedule, std::string_view disabled_rule) {
  InvariantSet watched;
  watched.add(Invariant::state_machine_safety);
  Stage stage({.node = *find_node_type("plain-safety", disabled_rule),
               .entries_per_message = 1,
               .watched = watched});
  plain_testing::ServerId isolated = 0;
  unsigned proposals = 0;
  for (const Action& action : schedule) {
    const ServerId server = stage_id(action.server);
    const bool leads = stage.summary(server).role == RoleName::leader;
    if (action.kind == Kind::timeout) {
      leads ? stage.heartbeat(server) : stage.time_out(server);
    } else if (action.kind == Kind::propose) {
      if (leads) stage.propose(server, fmt::format("x={}", ++proposals));
    } else if (action.kind == Kind::restart) {
      stage.crash(server);
      stage.restart(server);
    } else if (action.kind == Kind::isolate || action.kind == Kind::heal) {
      isolated = action.kind == Kind::isolate ? action.server : 0;
    } else {
      move_message(stage, action, action.from == isolated || action.server == isolated);
    }
  }
  return stage;
}

// ---- Fuzzing

struct Failures {
  unsigned count = 0;
  unsigned first_seed = 0;
  Schedule first_schedule = {};
};

void disable(std::string_view name) {
  disabled_rules = RuleSet(plain_testing::rules, {std::string(name)});
}

Failures fuzz(std::string_view disabled_rule, bool aimed, unsigned first_seed) {
  disable(disabled_rule);
  Failures failures;
  for (unsigned i = 0; i < seeds_per_row; ++i) {
    plain_testing::Fuzzer fuzzer{std::mt19937(first_seed + i)};
    const Schedule schedule = fuzzer.run(aimed);
    if (fuzzer.simulator.checker.violation.empty() || ++failures.count > 1) continue;
    failures.first_seed = first_seed + i;
    failures.first_schedule = schedule;
  }
  return failures;
}

// Returns a schedule that fails without the commit check.
Schedule delete_each_rule(Scene& scene) {
  scene.say(
      fmt::format("The chapter's fuzzer tests chapter 4's Raft with one rule deleted at a time. "
                  "Each row counts how many of {} seeds violate an invariant. A seed generates a "
                  "schedule of actions, such as a delivery, a timeout or a restart.",
                  seeds_per_row));
  scene.say(
      "With uniform actions, every kind is equally likely. Aimed actions mostly deliver messages, "
      "and often isolate a leader that has just won an election or committed an entry.");
  scene.ask("Do uniformly random faults find every bug?");
  const auto first_seed = static_cast<unsigned>(scene.seed(1));
  Table table{"deleted rule", "uniform", "aimed", "first aimed seed"};
  const auto add_row = [&](std::string_view rule) {
    const Failures uniform = fuzz(rule, /*aimed=*/false, first_seed);
    const Failures aimed = fuzz(rule, /*aimed=*/true, first_seed);
    table.add({rule, std::to_string(uniform.count), std::to_string(aimed.count),
               aimed.count > 0 ? std::to_string(aimed.first_seed) : "-"});
    return std::pair(uniform, aimed);
  };
  unsigned uniform_misses = 0, aimed_misses = 0;
  Schedule figure_8;
  for (const NumberedRule& rule : plain_testing::rules) {
    const auto [uniform, aimed] = add_row(rule.name);
    uniform_misses += uniform.count == 0;
    aimed_misses += aimed.count == 0;
    if (rule.name != commit_check) continue;
    table.mark_row("Figure 8");
    figure_8 = aimed.first_schedule;
  }
  const bool correct_raft_passes = add_row("none").second.count == 0;
  scene.show(table);
  scene.verdict(Finding::broken, Trace{}, uniform_misses > 0,
                fmt::format("uniform actions miss {} of the bugs", uniform_misses));
  scene.verdict(Finding::works, simulate(figure_8, commit_check),
                aimed_misses == 0 && correct_raft_passes,
                "aimed actions find them all, and the correct Raft passes");
  return figure_8;
}

// ---- Shrinking

std::string action_text(const Action& action) {
  constexpr std::array kinds = {"deliver", "deliver last", "drop",    "duplicate", "timeout",
                                "propose", "restart",      "isolate", "heal"};
  if (action.kind == Kind::heal) return "heal";
  const std::string link = action.kind <= Kind::duplicate ? fmt::format("S{}->", action.from) : "";
  return fmt::format("{} {}S{}", kinds.at(static_cast<std::size_t>(action.kind)), link,
                     action.server);
}

std::string entry_at(const plain_testing::Server& server, plain_testing::Index index) {
  const plain_testing::Entry& entry = server.log.at(index);
  return fmt::format("[{}:{}]", entry.term, entry.command.empty() ? "no-op" : entry.command);
}

// An action that changes the leader, a log, a commit index or the partition.
struct Event {
  std::string effect = {};  // empty for any other action
  std::string note = {};
  std::size_t position = 0;  // in the schedule
};

Event change_of(const plain_testing::Server& before, const plain_testing::Server& after) {
  const auto describe = [&](const std::string& verb, plain_testing::Index index) {
    return fmt::format("S{} {} {} at index {}", after.id, verb, entry_at(after, index), index);
  };
  const bool leads = after.role == plain_testing::Role::leader;
  const plain_testing::Index last = after.last_index();
  if (leads && before.role != after.role) {
    return {describe(fmt::format("wins term {}, and appends", after.current_term), last)};
  }
  if (leads && after.commit_index > before.commit_index) {
    const bool is_old = after.log.at(after.commit_index).term < after.current_term;
    return {describe("commits", after.commit_index), is_old ? "from an old term" : ""};
  }
  if (last > before.last_index()) return {describe("appends", last)};
  if (before.log.at(last).term == after.log.at(last).term) return {};
  return {describe("overwrites " + entry_at(before, last) + " with", last)};
}

Event perform(plain_testing::Simulator& simulator, const Action& action) {
  const plain_testing::Server before = simulator.servers.at(action.server);
  const plain_testing::ServerId was_isolated = simulator.isolated;
  simulator.step(action);
  if (simulator.isolated == was_isolated)
    return change_of(before, simulator.servers.at(action.server));
  if (simulator.isolated == 0) return {fmt::format("S{} is back", was_isolated)};
  if (was_isolated == 0) return {fmt::format("S{} is cut off", simulator.isolated)};
  return {fmt::format("S{} is cut off, and S{} is back", simulator.isolated, was_isolated)};
}

// Performs the schedule. Only the end of a long story fits the screen.
Table story_of(const Schedule& schedule, plain_testing::Simulator& simulator) {
  constexpr std::size_t max_rows = 22;
  std::vector<Event> events;
  for (std::size_t i = 0; i < schedule.size(); ++i) {
    Event event = perform(simulator, schedule[i]);
    event.position = i;
    if (!simulator.checker.violation.empty()) event.note = "the violation";
    if (!event.effect.empty() || !event.note.empty()) events.push_back(std::move(event));
  }
  Table table{"   action", "effect"};
  const std::size_t first = events.size() - std::min(events.size(), max_rows);
  if (first > 0) table.add({"", "(earlier actions are left out)"});
  for (std::size_t i = first; i < events.size(); ++i) {
    const auto& [effect, note, position] = events[i];
    table.add({fmt::format("{:>2} {}", position + 1, action_text(schedule[position])), effect});
    table.mark_row(note);
  }
  return table;
}

Schedule shrink_figure_8(Scene& scene, const Schedule& original) {
  scene.say(
      fmt::format("Without the commit check, the first failing schedule has {} actions. The "
                  "shrinker deletes actions for as long as the run still fails.",
                  original.size()));
  scene.ask("How many of them matter?");
  disable(commit_check);
  Schedule shrunk = plain_testing::shrink(original);
  plain_testing::Simulator simulator;
  scene.show(
      story_of(shrunk, simulator),
      fmt::format("{} remain. The table omits those that don't elect, append, commit or partition. "
                  "\"deliver\" takes the oldest message on a link, and \"deliver last\" the "
                  "newest, which overtakes the others. An entry is written [term:command], and "
                  "each leader starts with an empty one, a no-op",
                  shrunk.size()));
  const std::string& violation = simulator.checker.violation;
  scene.verdict(Finding::broken, simulate(shrunk, commit_check), !violation.empty(),
                fmt::format("the {} actions still violate {}", shrunk.size(), violation));
  return shrunk;
}

// ---- The regression test

// The entry that another server had committed at the same index, unless it has restarted since.
EntryMark first_commit(const Stage& stage, const EntryMark& second) {
  const Log& log = *stage.view(second.server).log;
  if (!log.contains(second.index)) return {};
  for (const ServerId server : stage.servers()) {
    const View view = stage.view(server);
    const bool committed = view.commit_index >= second.index && view.log->contains(second.index);
    if (committed && (*view.log)[second.index].term != log[second.index].term) {
      return {server, second.index, "the first commit"};
    }
  }
  return {};
}

void restore_the_rule(Scene& scene, const Schedule& schedule) {
  scene.say(
      "The shrunk schedule is now a regression test. We repeat it in the book's simulator, which "
      "has a checker of its own.");
  scene.ask("Does the commit check fix this run?");
  const Stage without = simulate(schedule, commit_check);
  require(without, without.violation().has_value(), "the simulator finds the violation too");
  const ServerId server = *without.violation()->server;
  const EntryMark second{server, without.view(server).commit_index, "the second commit"};
  scene.show_logs(without, "Without the commit check", first_commit(without, second), second);
  scene.verdict(Finding::broken, without, violates(without, "State Machine Safety"),
                "two different entries are committed at one index");
  const Stage with = simulate(schedule, "");
  scene.show_logs(with, "With it");
  scene.verdict(Finding::safe, with, !with.violation(), "no committed entry is overwritten");
}

}  // namespace chapter_14

int demo_testing(Telling& tell) {
  using namespace chapter_14;
  Schedule original, shrunk;
  return play(
      tell, "2a",
      {{"Deleting each rule", [&](Scene& scene) { original = delete_each_rule(scene); }},
       {"Shrinking Figure 8", [&](Scene& scene) { shrunk = shrink_figure_8(scene, original); }},
       {"A regression test", [&](Scene& scene) { restore_the_rule(scene, shrunk); }}});
}

}  // namespace raft
