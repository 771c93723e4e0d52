// Chapter 9's demo: retries without and with a session, then three ways to read.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "sim/plain_host/database.h"
#include "tools/cli/console/narrated_run.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_9 {

using namespace demo;
using namespace std::chrono_literals;
using std::to_string;

// ---- Sessions

constexpr std::size_t visitors = 100;

Stage run_turnstile(const char* node, bool sessions, std::uint64_t seed) {
  NetworkModel network;
  network.clients.loss = 400'000;
  Stage stage = led_by_s1({.node = *find_node_type(node), .seed = seed, .network = network});
  stage.add_clients(1, {.think_min = 200ms,
                        .think_max = 800ms,
                        .patience = 10s,
                        .retry = 60ms,
                        .keys = 1,
                        .reads = 0,
                        .additions = 1'000'000,
                        .sessions = sessions});
  const auto all_counted = [&] {
    return stage.history().size() == visitors && stage.history().back().returned;
  };
  require(stage, advance_until(stage, all_counted, 2min), "100 visitors pass within two minutes");
  stage.stop_clients();
  pass_time(stage, 1s);
  return stage;
}

Table::Row turnstile_row(const char* label, const Stage& stage) {
  const View view = stage.view(S1);
  const auto additions = std::ranges::count_if(view.log->entries(), [](const Entry& entry) {
    return entry.command.bytes().ends_with("add X 1");
  });
  return {label, to_string(stage.history().size()), to_string(additions), stage.store(S1).get("X")};
}

void retries(Scene& scene) {
  scene.say(
      "A turnstile sends \"add X 1\" for each of 100 visitors. The network loses 40% of requests "
      "and 40% of responses, so the turnstile retries after 60 ms. With chapter 9's server, it "
      "also opens a session and numbers its commands.");
  scene.ask("How many visitors does the database count?");
  const Stage without = run_turnstile("plain-compaction", false, scene.seed(9));
  const Stage with = run_turnstile("plain-clients", true, scene.seed(9));
  Table table{"", "visitors", "log entries", "final X"};
  table.add_row(turnstile_row("no session", without));
  table.mark_row("retries are counted too");
  table.add_row(turnstile_row("with a session", with));
  scene.show(table);
  scene.verdict(Finding::broken, without, std::stoul(without.store(S1).get("X")) > visitors,
                "without a session, some visitors are counted more than once");
  scene.verdict(Finding::safe, with, with.store(S1).get("X") == to_string(visitors),
                "with a session, each visitor is counted exactly once");
}

// ---- The cost of a read

Stage cluster(std::uint64_t seed) {
  return led_by_s1({.node = *find_node_type("plain-clients"),
                    .seed = seed,
                    .disk = {.sync_min = 5ms, .sync_max = 5ms}});
}

std::uint64_t total_syncs(const Stage& stage) {
  std::uint64_t syncs = 0;
  for (const ServerId server : stage.servers()) {
    syncs += plain_host::disk_of(stage.driver(server)).syncs();
  }
  return syncs;
}

// Reads x at S1, through the log if there is no `policy`, and returns how long that took.
VirtualTime time_a_read(Stage& stage, std::optional<ReadPolicy> policy) {
  const LogIndex applied = stage.applied(S1);
  if (policy) {
    stage.read(S1, "x", *policy);
  } else {
    stage.propose(S1, "get x");
  }
  const VirtualTime start = stage.now();
  const auto is_done = [&] {
    return policy ? stage.reads().back().reply.has_value() : stage.applied(S1) > applied;
  };
  require(stage, advance_until(stage, is_done, 1s), "S1 responds to a read within a second");
  return stage.now() - start;
}

// Adds the cost of 100 reads to the table, and returns the number of syncs.
std::uint64_t measure_reads(Table& table, const char* label, Stage& stage,
                            std::optional<ReadPolicy> policy) {
  const std::uint64_t entries_before = stage.view(S1).log->last_index().value;
  const std::uint64_t syncs_before = total_syncs(stage);
  VirtualTime time{0};
  for (int i = 0; i < 100; ++i) time += time_a_read(stage, policy);
  const std::uint64_t syncs = total_syncs(stage) - syncs_before;
  table.add({label, to_string(stage.view(S1).log->last_index().value - entries_before),
             to_string(syncs), fmt::format("{} ms", time / 100ms)});
  return syncs;
}

void cost_of_a_read(Scene& scene) {
  scene.say(
      "Until now, a read has gone through the log like a write. A local read returns whatever is "
      "in the leader's store. So does a ReadIndex read, but only after a majority has confirmed "
      "the leader. We make 100 reads, one at a time. A message takes 10 ms, and a sync takes 5 "
      "ms.");
  scene.ask("A read changes nothing. Does it have to touch a disk?");
  Stage logged = cluster(scene.seed(9)), local = logged, confirmed = logged;
  Table table{"read method", "entries", "syncs", "mean time"};
  const auto log_syncs = measure_reads(table, "through the log", logged, std::nullopt);
  measure_reads(table, "local", local, ReadPolicy::local);
  const auto read_index_syncs = measure_reads(table, "ReadIndex", confirmed, ReadPolicy::verified);
  if (read_index_syncs == 0) table.mark_cell(2, "no disk");
  scene.show(table);
  scene.verdict(Finding::costly, logged, log_syncs >= 200,
                "through the log, every read makes the servers sync");
  scene.verdict(Finding::better, confirmed, read_index_syncs == 0,
                "a ReadIndex read needs no sync");
}

// ---- Stale reads

std::string response_to_last_read(const Stage& stage) {
  const std::optional<Reply>& reply = stage.reads().back().reply;
  if (!reply) return "no response";
  const auto* executed = std::get_if<Executed>(&reply->outcome);
  return executed ? executed->result : "rejected";
}

void stale_reads(Scene& scene) {
  scene.say(
      "The local read was the fastest of all. But a leader can be replaced without knowing it. "
      "Times are simulated milliseconds.");
  scene.ask("What does a read at the old leader return?");
  Stage stage = cluster(scene.seed(9));
  NarratedRun run(scene, stage);
  run.commit(run.await_leader({S1}), "x=1");
  run.event("A partition isolates S1.");
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  run.commit(run.await_leader({S2, S3}), "x=2");

  stage.read(S1, "x", ReadPolicy::local);
  const std::string local = response_to_last_read(stage);
  run.event(fmt::format("A local read of x at S1 returns {}.{}", local,
                        local == "1" ? "  <- stale" : ""));
  scene.verdict(Finding::broken, stage, local == "1",
                "the local read returns 1 after x=2 was committed");

  scene.say("The run continues with a ReadIndex read:");
  stage.read(S1, "x", ReadPolicy::verified);
  run.event("A ReadIndex read of x arrives at S1.");
  run.run_for(500ms);
  run.event(fmt::format("Result so far: {}. The partition heals.", response_to_last_read(stage)));
  stage.heal();
  run.await("S1 responds", [&] { return stage.reads().back().reply.has_value(); });
  const std::string read_index = response_to_last_read(stage);
  run.event(fmt::format("S1 is now a {}. Result: {}.", role_or_crashed(stage, S1), read_index));
  scene.verdict(Finding::safe, stage, read_index == "rejected",
                "the ReadIndex read is rejected, so the client can retry");
}

}  // namespace chapter_9

int demo_clients(Telling& tell) {
  using namespace chapter_9;
  return play(tell, "3b",
              {{"Retries and sessions", retries},
               {"The cost of a read", cost_of_a_read},
               {"Stale reads", stale_reads}});
}

}  // namespace raft
