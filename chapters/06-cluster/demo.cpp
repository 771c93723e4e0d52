// Chapter 6's demo: five servers and their clients go through a partition, a crash, a slow disk and
// a membership change. In between, three mistakes mislead a client although Raft works. This is the
// first demo that ./learn shows, so it assumes no knowledge of Raft.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/linearizability/linearizability.h"
#include "tools/cli/console/narrated_run.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_6 {

using namespace demo;
using namespace std::chrono_literals;

// ---- A partition

// No other client is running yet, so the bookings are easy to find in the replay's logs.
void isolate_the_leader(Scene& scene, Stage& stage) {
  scene.say(
      "Five simulated servers, S1 to S5, use Raft to keep copies of a theater's bookings. They "
      "elect a leader for a numbered term. The leader appends each command to a log, and commits "
      "it once a majority has stored it. Every server then applies it. \"book 7A Ada\" gives seat "
      "7A to Ada if it's free.");
  scene.ask("Bob books at a leader that is cut off. Does he get his seat?");
  stage.caption("Five servers use Raft to keep copies of a theater's bookings.");
  NarratedRun run(scene, stage);
  const ServerId old_leader = run.await_leader(stage.servers());
  run.commit(old_leader, "book 7A Ada");
  run.run_for(200ms);

  const std::string name = to_string(old_leader);
  const ServerSet others = stage.servers().without(old_leader);
  run.event(fmt::format("A network failure (a partition) isolates {}.", name));
  stage.partition({ServerSet{old_leader}, others});
  const LogIndex bobs_index = run.propose(old_leader, "book 7B Bob");
  run.event(fmt::format("{} appends \"book 7B Bob\", but can't reach a majority.", name));
  const ServerId leader = run.await_leader(others);
  run.commit(leader, "book 7A Cleo");
  run.run_for(300ms);
  require(stage, stores(stage, old_leader, "book 7B Bob"), name + " keeps Bob's entry for now");
  const Stage partitioned = stage;

  run.event(fmt::format("The partition heals. Bob's entry is still at index {} on {}.",
                        bobs_index.value, name));
  stage.heal();
  const LogIndex committed = stage.view(leader).commit_index;
  run.await(name + " deletes Bob's entry", [&] {
    return stage.view(old_leader).leader == leader && stage.applied(old_leader) >= committed &&
           !stores(stage, old_leader, "book 7B Bob");
  });
  run.event(fmt::format("{} now follows {}, and has deleted Bob's uncommitted entry.", name,
                        to_string(leader)));

  scene.say(
      "An entry is written [term:command], and each leader starts with an empty one, a no-op. "
      "\"commit\" is the last index that a server knows to be committed.");
  scene.show_logs(partitioned, "The logs just before the partition healed",
                  {old_leader, bobs_index, "on one server only, so never committed"});
  const KeyValueStore& store = stage.store(old_leader);
  scene.verdict(Finding::safe, stage, store.get("7A") == "Ada" && !store.values().contains("7B"),
                "Ada's committed booking survives, and Bob's is never applied");
}

// ---- Three ways to mislead a client

constexpr const char* adas_booking = "book 7A Ada";

Stage three_servers(std::string_view disabled_rule = "") {
  return led_by_s1({.node = *find_node_type("plain-cluster", disabled_rule)});
}

bool has_verdict(const History& history, Verdict verdict) {
  return check_linearizability(history).verdict == verdict;
}

// In each of these runs, Ada is the first client, and the last response is the wrong one.
void show_wrong_history(Scene& scene, const Stage& stage, History history, std::string_view title,
                        std::string_view note, std::string_view reason) {
  const auto has_result = [](const Operation& one) { return one.outcome == OperationOutcome::ok; };
  require(stage, std::ranges::all_of(history, has_result), "every request gets a result");
  require(stage, !stage.violation() && has_verdict(history, Verdict::not_linearizable),
          "the history is not linearizable, although Raft's invariants hold");
  std::ranges::sort(history, {}, &Operation::returned);
  Table table{"client", "request", "time (ms)", "response"};
  for (const Operation& operation : history) {
    table.add({operation.client == 1 ? "Ada" : "Bob", operation.command,
               fmt::format("{} to {}", operation.called / 1ms, *operation.returned / 1ms),
               operation.result});
  }
  table.mark_row(note);
  scene.show(table, title);
  scene.verdict(Finding::broken, stage, true, fmt::format("not linearizable, because {}", reason));
}

Stage run_replaced_entry(std::string_view disabled_rule) {
  Stage stage = three_servers(disabled_rule);
  stage.caption("S1 is cut off. It appends another command, and then Ada's booking at index 3.");
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  stage.propose(S1, "x=1");
  stage.request_from("Ada", S1, adas_booking);
  stage.caption("S2 is elected, and commits Bob's booking at index 3.");
  elect(stage, S2);
  settle(stage);
  stage.request_from("Bob", S2, "book 7A Bob");
  settle(stage);
  stage.caption("The partition heals, and S1 applies index 3.");
  stage.heal();
  stage.heartbeat(S2);
  settle(stage);
  require(stage, stage.store(S1).get("7A") == "Bob", "S1 applies Bob's booking");
  return stage;
}

void wrong_result(Scene& scene) {
  const Stage careless = run_replaced_entry("check-entry-term");
  show_wrong_history(scene, careless, careless.history(),
                     "1. Bob's entry replaces Ada's, and her server responds by index alone",
                     "Bob's result", "a seat can be booked only once");
  const Stage careful = run_replaced_entry("");
  scene.verdict(Finding::safe, careful, has_verdict(careful.history(), Verdict::linearizable),
                "a server that also compares the term doesn't give Ada an ok");
}

void retried_write(Scene& scene) {
  Stage stage = three_servers();
  stage.caption("Ada's booking reaches S2. S1 crashes before it can respond.");
  stage.request_from("Ada", S1, adas_booking);
  stage.deliver({.from = S1, .to = S2});
  stage.crash(S1);
  stage.drop();
  elect(stage, S2);
  settle(stage);
  stage.caption("S2 has committed the booking. Bob looks at the seat.");
  stage.request_from("Bob", S2, "get 7A");
  settle(stage);
  stage.caption("Ada's client times out, and sends her booking again.");
  stage.request_from("Ada", S2, adas_booking);
  settle(stage);

  // Ada sees one request, from the first attempt to the last response.
  History history = stage.history();
  require(stage, history.size() == 3, "the servers accept all three requests");
  history.back().called = history.front().called;
  history.erase(history.begin());
  show_wrong_history(scene, stage, history,
                     "2. The leader crashes, and Ada's client sends her booking a second time",
                     "by her first attempt", "her one booking both worked and failed");
}

void stale_read(Scene& scene) {
  Stage stage = three_servers();
  stage.caption("S1 is cut off. S2 is elected, and commits Ada's booking.");
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  elect(stage, S2);
  settle(stage);
  stage.request_from("Ada", S2, adas_booking);
  settle(stage);
  pass_time(stage, 5ms);

  // The chapter's server has no local reads, so we look in its store ourselves.
  const std::string owner = stage.store(S1).get("7A");
  stage.caption(fmt::format("Ada asks S1 who has 7A. A local read returns {}.", owner));
  History history = stage.history();
  history.push_back({.client = 1,
                     .command = "get 7A",
                     .called = stage.now(),
                     .returned = stage.now(),
                     .outcome = OperationOutcome::ok,
                     .result = owner});
  show_wrong_history(scene, stage, history,
                     "3. Suppose that a deposed leader answered a read from its own copy",
                     "a stale read", "the read began after the booking's ok");
}

void mislead_a_client(Scene& scene) {
  scene.say(
      "Clients see only a history of requests and responses. It is linearizable if a single server "
      "could have given those responses, running each request once between its start and its end. "
      "A checker tests that for three short runs, in which Raft works perfectly. \"get 7A\" "
      "returns the seat's owner.");
  scene.ask("Can Ada still get a wrong response?");
  wrong_result(scene);
  retried_write(scene);
  stale_read(scene);
}

// ---- Faults under load

void crash_the_leader(Stage& stage, NarratedRun& run, ServerId leader) {
  const std::string name = to_string(leader);
  const LogIndex before = stage.view(leader).commit_index;
  run.event(name + " crashes. It was the leader.");
  stage.crash(leader);
  const ServerId successor = run.await_leader(stage.servers());
  run.run_for(400ms);
  const LogIndex committed = stage.view(successor).commit_index;
  run.event(fmt::format("{} restarts. The other four have committed {} entries without it.", name,
                        committed.value - before.value));
  stage.restart(leader);
  run.await(name + " catches up", [&] { return stage.applied(leader) >= committed; });
  run.event(fmt::format("{} has caught up.", name));
}

// Runs for `time`, and returns the mean latency of the operations that completed in it, in ms.
std::int64_t measure_latency(const Stage& stage, NarratedRun& run, VirtualTime time) {
  const VirtualTime start = stage.now();
  run.run_for(time);
  VirtualTime sum{0};
  std::int64_t count = 0;
  for (const Operation& operation : stage.history()) {
    if (operation.called < start || operation.outcome != OperationOutcome::ok) continue;
    sum += *operation.returned - operation.called;
    ++count;
  }
  return count == 0 ? 0 : (sum / count + 500us) / 1ms;
}

void replace_a_slow_follower(Stage& stage, NarratedRun& run, ServerId follower) {
  const std::string name = to_string(follower);
  const std::int64_t before = measure_latency(stage, run, 400ms);
  constexpr auto slow_sync = 40ms;
  run.event(fmt::format("{}'s disk slows down to {} ms per sync.", name, slow_sync.count()));
  stage.set_disk(follower, {.sync_min = slow_sync, .sync_max = slow_sync}, "slow");
  const std::int64_t after = measure_latency(stage, run, 400ms);
  std::string report = fmt::format("The mean response time was {} ms, and is {} {} ms.", before,
                                   after == before ? "still" : "now", after);
  if (after > 0 && after < before + slow_sync.count()) {
    report += fmt::format(
        " A commit needs only three of the five servers, so the leader doesn't wait for {}.", name);
  }
  run.event(report);
  stage.join(S6);
  const ServerSet voters = stage.servers().without(follower);
  const ServerId leader = run.await_leader(voters);
  run.start_change(leader, voters);
  run.await_configuration(leader, voters);
  run.event(fmt::format("A new server, S6, has replaced {}, which we shut down.", name));
  stage.crash(follower);
}

// The longest time between two successful responses to the clients.
VirtualTime longest_outage(const Stage& stage) {
  std::vector<VirtualTime> responses;
  for (const Operation& operation : stage.history()) {
    if (operation.outcome == OperationOutcome::ok) responses.push_back(*operation.returned);
  }
  std::sort(responses.begin(), responses.end());
  VirtualTime longest{0};
  for (std::size_t i = 1; i < responses.size(); ++i) {
    longest = std::max(longest, responses[i] - responses[i - 1]);
  }
  return longest;
}

Table final_state(const Stage& stage, ServerId leader) {
  Table table{"", "role", "term", "entries applied", "seat 7A", "seat 7B"};
  for (const ServerId server : stage.view(leader).members.voters) {
    const KeyValueStore& store = stage.store(server);
    require(stage, store == stage.store(leader), "all five servers have the same state");
    const auto owner = [&](const char* seat) {
      return store.values().contains(seat) ? store.get(seat) : "free";
    };
    table.add({to_string(server), role_or_crashed(stage, server),
               to_string(stage.view(server).term_and_vote.current_term),
               to_string(stage.applied(server)), owner("7A"), owner("7B")});
    if (server == S6) table.mark_row("the new server");
  }
  return table;
}

void faults_under_load(Scene& scene, Stage& stage) {
  scene.say(
      "Our five servers compare terms and put reads in the log, and their clients don't retry "
      "after a timeout. Three clients now read and write other data, while we crash the leader, "
      "slow down a disk and replace a server. The network loses 1% of messages and duplicates 1%.");
  scene.ask("Does any client get a wrong response?");
  NarratedRun run(scene, stage);
  run.run_for(100ms);
  run.event("Three clients start to read and write.");
  stage.add_clients(3, {});
  run.run_for(200ms);
  const ServerId old_leader = run.await_leader(stage.servers());
  crash_the_leader(stage, run, old_leader);
  const ServerSet followers = stage.servers().without(run.await_leader(stage.servers()));
  replace_a_slow_follower(stage, run, *followers.without(old_leader).begin());
  stage.stop_clients();
  run.run_for(500ms);

  const Table table = final_state(stage, run.await_leader(stage.servers()));
  const Linearizability history = check_linearizability(stage.history());
  require(stage, history.unknown_outcomes < history.operations, "the clients get responses");
  scene.say(
      fmt::format("The clients made {} requests, and {} timed out with an unknown outcome. The "
                  "longest outage lasted {} ms.",
                  history.operations, history.unknown_outcomes, longest_outage(stage) / 1ms));
  scene.show(table);
  scene.verdict(Finding::safe, stage, history.verdict == Verdict::linearizable,
                "all five servers have the same state, and the history is linearizable");
}

}  // namespace chapter_6

int demo_cluster(Telling& tell) {
  using namespace chapter_6;
  Stage stage(
      {.node = *find_node_type("plain-cluster"),
       .title = "Chapter 6: the whole cluster",
       .servers = 5,
       .seed = tell.seed(11),
       .network = {{.delay_min = 3ms, .delay_max = 9ms, .loss = 10'000, .duplication = 10'000}},
       .disk = {.sync_min = 100us, .sync_max = 900us}});
  return play(tell, "3a",
              {{"A leader is cut off", [&](Scene& scene) { isolate_the_leader(scene, stage); }},
               {"Three ways to mislead a client", mislead_a_client},
               {"Faults under load", [&](Scene& scene) { faults_under_load(scene, stage); }}});
}

}  // namespace raft
