// Chapter 6's demo: five servers and their clients go through a partition, a crash, a slow disk and
// a membership change. It is the first demo that ./learn shows, so it assumes no knowledge of Raft.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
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
  run.commit(leader, "book 7A Kim");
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
      "Now three clients keep reading and writing other data, while we crash the leader, slow down "
      "a disk and replace a server. The network loses 1% of messages and duplicates 1%.");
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
                "all five servers have the same state, and a single server could have given the "
                "same responses (linearizability)");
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
  return play(tell, "2a",
              {{"A leader is cut off", [&](Scene& scene) { isolate_the_leader(scene, stage); }},
               {"Faults under load", [&](Scene& scene) { faults_under_load(scene, stage); }}});
}

}  // namespace raft
