// Chapter 15's demo: one slow sync on the plain server and on the library's, and then the library
// without its rules for the parallel write and for flow control.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_15 {

using namespace demo;
using namespace std::chrono_literals;

constexpr const char* ada = "book 7A Ada";

// ---- A slow sync

constexpr unsigned seeds_per_row = 100;

Stage run_slow_sync(const char* node, std::uint64_t seed) {
  Stage stage = led_by_s1({.node = *find_node_type(node), .seed = seed});
  pass_time(stage, 200ms);
  stage.caption("S1's disk takes 250 ms to sync Ada's booking.");
  stage.set_disk(S1, {.sync_min = 250ms, .sync_max = 250ms}, "delay 250ms");
  stage.request_from("Ada", S1, ada);
  stage.set_disk(S1, {}, "well");
  pass_time(stage, 5ms);
  stage.caption("Bob asks S1 who has seat 7B.");
  stage.read(S1, "7B", ReadPolicy::verified);
  pass_time(stage, 600ms);
  return stage;
}

struct Outcomes {
  unsigned leaders_kept = 0;
  unsigned bookings_confirmed = 0;
  unsigned reads_served = 0;
};

Outcomes count_outcomes(const char* node, std::uint64_t first_seed) {
  Outcomes outcomes;
  for (unsigned i = 0; i < seeds_per_row; ++i) {
    const Stage stage = run_slow_sync(node, first_seed + i);
    const auto& reply = stage.reads().front().reply;
    if (stage.leader() == S1 && stage.counts().elections_won == 1) ++outcomes.leaders_kept;
    if (stage.history().front().outcome == OperationOutcome::ok) ++outcomes.bookings_confirmed;
    if (reply && std::holds_alternative<Executed>(reply->outcome)) ++outcomes.reads_served;
  }
  return outcomes;
}

Table::Row outcome_row(const char* label, const Outcomes& outcomes) {
  return {label, std::to_string(outcomes.leaders_kept), std::to_string(outcomes.bookings_confirmed),
          std::to_string(outcomes.reads_served)};
}

void slow_sync(Scene& scene) {
  scene.say(fmt::format(
      "The leader's disk takes 250 ms to sync Ada's booking, and Bob's read arrives during that "
      "sync. Election timeouts are 150 to 300 ms. Each row counts the outcomes of {} seeds.",
      seeds_per_row));
  scene.ask("Does one slow sync cost the cluster its leader?");
  const std::uint64_t seed = scene.seed(1);
  const Outcomes plain = count_outcomes("plain-availability", seed);
  const Outcomes library = count_outcomes("availability", seed);
  Table table{"", "S1 still leads", "Ada is booked", "Bob is served"};
  table.add_row(outcome_row("plain", plain));
  table.mark_row("no heartbeats");
  table.add_row(outcome_row("library", library));
  scene.show(table);
  scene.verdict(Finding::costly, run_slow_sync("plain-availability", seed),
                plain.leaders_kept < seeds_per_row / 2,
                "the plain server stops during a sync, and is usually deposed");
  scene.verdict(Finding::better, run_slow_sync("availability", seed),
                library.leaders_kept > seeds_per_row / 2 && library.reads_served == seeds_per_row,
                "the library's server keeps running, and usually keeps leading");
}

// ---- The parallel write

Stage run_power_failure(std::string_view disabled_rule, std::uint64_t seed) {
  InvariantSet watched;
  watched.add(Invariant::leader_completeness);
  Stage stage = led_by_s1(
      {.node = *find_node_type("availability", disabled_rule), .seed = seed, .watched = watched});
  stage.caption("S1's disk hangs. S1 sends Ada's booking anyway, and only S2 receives it.");
  stage.set_disk(S1, {.stuck = true}, "stuck");
  stage.propose(S1, ada);
  stage.drop({.to = S3});
  stage.deliver_all_among({S1, S2});
  stage.caption("S1 loses power and restarts without the entry. S2 is cut off.");
  stage.crash(S1);
  stage.set_disk(S1, {}, "well");
  stage.partition({ServerSet{S1, S3}, ServerSet{S2}});
  stage.restart(S1);
  const auto has_leader = [&] { return stage.leader().has_value(); };
  require(stage, advance_until(stage, has_leader, 10s), "S1 and S3 elect a leader");
  return stage;
}

void parallel_write(Scene& scene) {
  scene.say(
      "The library's leader sends an entry while it is still syncing it. S1's disk hangs, and only "
      "S2 receives Ada's booking. Then S1 loses power, restarts, and holds an election with S3. "
      "Each leader starts its term with an empty entry, a no-op.");
  scene.ask("S1 and S2 both had the entry. Could S1 commit it?");
  const LogIndex booking{2};
  const Stage without = run_power_failure("wait-for-own-write", scene.seed(1));
  scene.show_logs(without, "Without the rule wait-for-own-write", {S2, booking, "committed"},
                  {*without.leader(), booking, "Ada is missing"});
  scene.verdict(Finding::broken, without, violates(without, "Leader Completeness"),
                "S1 counted a copy that was only in its memory");
  const Stage with = run_power_failure("", scene.seed(1));
  scene.show_logs(with, "With it", {S2, booking, "never committed"});
  scene.verdict(Finding::safe, with, !with.violation() && with.view(S2).commit_index < booking,
                "one durable copy is not a majority, so nothing was promised");
}

// ---- Flow control

struct Backlog {
  Stage stage;
  std::size_t max_in_flight = 0;  // requests with entries, on their way to S3
};

std::size_t requests_in_flight(const Stage& stage) {
  const auto has_entries = [](const Flight* flight) {
    const auto* request = std::get_if<AppendEntries>(&flight->message.body);
    return request != nullptr && !request->entries.empty();
  };
  return static_cast<std::size_t>(std::ranges::count_if(stage.in_flight({.to = S3}), has_entries));
}

constexpr unsigned commands = 100;
constexpr std::uint32_t window = 4;

Backlog run_slow_link(std::string_view disabled_rule, std::uint64_t seed) {
  Backlog run{led_by_s1({.node = *find_node_type("availability", disabled_rule),
                         .seed = seed,
                         .limits = {.messages_under_way = window}})};
  Stage& stage = run.stage;
  stage.caption("Messages to S3 now take 100 ms.");
  NetworkModel network = stage.network_model();
  network.change({.to = S3}, {.delay_min = 100ms, .delay_max = 100ms});
  stage.set_network(network);
  for (unsigned n = 1; n <= commands; ++n) {
    stage.propose_now(S1, fmt::format("x={}", n));
    run.max_in_flight = std::max(run.max_in_flight, requests_in_flight(stage));
    pass_time(stage, 1ms);
  }
  pass_time(stage, 250ms);
  return run;
}

Table::Row backlog_row(const char* label, const Backlog& run) {
  const LogIndex applied = run.stage.applied(S3);
  const auto entries = run.stage.view(S3).log->entries().first(applied.value);
  const auto applied_commands = std::ranges::count(entries, EntryKind::command, &Entry::kind);
  return {label, std::to_string(run.max_in_flight), std::to_string(applied_commands)};
}

void flow_control(Scene& scene) {
  scene.say(fmt::format(
      "S1 receives {} commands, one per millisecond, and its messages to S3 take 100 ms. With flow "
      "control, it keeps at most {} requests with entries in flight to each follower.",
      commands, window));
  scene.ask("Does S3 still get every entry?");
  const Backlog without = run_slow_link("limit-in-flight", scene.seed(1));
  const Backlog with = run_slow_link("", scene.seed(1));
  Table table{"", "most in flight", "commands applied by S3"};
  table.add_row(backlog_row("no window", without));
  table.mark_row("one per command");
  table.add_row(backlog_row("a window", with));
  scene.show(table);
  scene.verdict(Finding::costly, without.stage, without.max_in_flight == commands,
                "without a window, the requests pile up");
  scene.verdict(Finding::better, with.stage,
                with.max_in_flight == window && with.stage.applied(S3) == with.stage.applied(S1),
                "with one, the entries wait in the log and travel together");
}

}  // namespace chapter_15

int demo_production(Telling& tell) {
  using namespace chapter_15;
  return play(tell, "1b",
              {{"A slow sync", slow_sync},
               {"Writing in parallel", parallel_write},
               {"Flow control", flow_control}});
}

}  // namespace raft
