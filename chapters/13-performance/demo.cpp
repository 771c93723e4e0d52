// Chapter 13's demo: the latency of one write, and the traffic that batching, pipelining and
// probing save. It counts messages, because real times vary from run to run.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "counting_pair.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_13 {

using namespace demo;
using namespace std::chrono_literals;
using std::to_string;

// ---- The latency of one write

constexpr VirtualTime sync_time = 4ms;

// The leader syncs, and then waits for the fastest followers that complete a majority.
VirtualTime predict_latency(const Stage& stage, const std::vector<VirtualTime>& round_trips) {
  std::vector<VirtualTime> replies;
  for (const ServerId server : stage.servers().without(S1)) {
    if (stage.running(server)) replies.push_back(round_trips.at(server.value - 2U) + sync_time);
  }
  std::ranges::sort(replies);
  return sync_time + replies.at(stage.servers().size() / 2 - 1);
}

// A lone write has nothing to batch or pipeline, so chapter 10's server is just as fast.
Stage spread_out_cluster(const std::vector<VirtualTime>& round_trips, std::uint64_t seed) {
  NetworkModel network;
  for (const ServerId server : {S2, S3, S4, S5}) {
    const VirtualTime one_way = round_trips.at(server.value - 2U) / 2;
    network.change({.from = server}, {.delay_min = one_way, .delay_max = one_way});
    network.change({.to = server}, {.delay_min = one_way, .delay_max = one_way});
  }
  return led_by_s1({.node = *find_node_type("plain-availability"),
                    .servers = 5,
                    .seed = seed,
                    .network = network,
                    .disk = {.sync_min = sync_time, .sync_max = sync_time}});
}

VirtualTime time_one_write(Stage& stage) {
  pass_time(stage, 100ms);  // so that every disk is idle
  const VirtualTime start = stage.now();
  const LogIndex before = stage.applied(S1);
  stage.propose_now(S1, "add X 1");
  const auto is_applied = [&] { return stage.applied(S1) > before; };
  require(stage, advance_until(stage, is_applied, 1s), "S1 commits the write");
  stage.caption(fmt::format("The write took {} ms.", (stage.now() - start) / 1ms));
  return stage.now() - start;
}

void latency(Scene& scene) {
  scene.say(
      "Five servers are spread over three regions. The leader's round trip is 2 ms to S2, 20 ms to "
      "S3 and S4, and 70 ms to S5. A sync takes 4 ms. We predict that a write takes the leader's "
      "sync, plus the round trip and sync of the second fastest follower.");
  scene.ask("S3 fails, and then S4. What happens to the latency?");
  const std::vector<VirtualTime> round_trips = {2ms, 20ms, 20ms, 70ms};
  Stage stage = spread_out_cluster(round_trips, scene.seed(1));
  Table table{"", "predicted", "simulated"};
  bool exact = true;
  const auto measure = [&](const char* label) {
    const VirtualTime predicted = predict_latency(stage, round_trips);
    const VirtualTime simulated = time_one_write(stage);
    table.add({label, to_string(predicted / 1ms) + " ms", to_string(simulated / 1ms) + " ms"});
    exact = exact && predicted == simulated;
  };
  measure("all servers up");
  stage.crash(S3);
  measure("S3 down");
  stage.crash(S4);
  measure("S3 and S4 down");
  table.mark_row("the majority now needs S5");
  scene.show(table);
  scene.verdict(Finding::works, stage, exact, "the model predicts every latency exactly");
}

// ---- Batching and pipelining

// With both settings off, chapter 13's server sends what chapter 10's does.
constexpr program::Settings neither{.batching = false, .pipelining = false};
constexpr program::Settings only_batching{.pipelining = false};
constexpr program::Settings only_pipelining{.batching = false};
constexpr program::Settings both{};

// All the commands arrive before the first acknowledgment does.
CountingPair run_burst(const program::Settings& settings, int turns, std::size_t per_turn) {
  CountingPair pair(settings);
  for (int turn = 0; turn < turns; ++turn) pair.propose(per_turn);
  pair.deliver_all();
  return pair;
}

Table list_requests(const CountingPair& pair) {
  Table table{"request", "entries"};
  program::Index highest_sent = 0;
  int number = 0;
  for (const auto& request : pair.requests()) {
    std::string entries;
    for (const auto& entry : request.entries) entries += "[" + entry.command + "]";
    table.add({to_string(++number), entries});
    const program::Index last = request.prev_log_index + request.entries.size();
    if (last <= highest_sent) table.mark_row("nothing new");
    highest_sent = std::max(highest_sent, last);
  }
  return table;
}

std::string cost(const CountingPair& pair) {
  return fmt::format("{} commands cost {} requests with {} entries", pair.committed(),
                     pair.requests().size(), pair.entries());
}

void resent_entries(Scene& scene) {
  scene.say(
      "Four commands reach the leader, two in each turn of its event loop, before the first "
      "acknowledgment does.");
  scene.ask("How many entries does one follower receive?");
  const CountingPair before = run_burst(neither, 2, 2), after = run_burst(both, 2, 2);
  scene.show(list_requests(before), "Without batching or pipelining, as in chapter 10");
  scene.verdict(Finding::costly, before.trace(), before.entries() > before.committed(),
                cost(before));
  scene.show(list_requests(after), "With both");
  scene.verdict(Finding::better, after.trace(), after.entries() == after.committed(), cost(after));
}

Table::Row traffic(const char* label, const CountingPair& pair) {
  return {label, to_string(pair.committed()), to_string(pair.requests().size()),
          to_string(pair.entries())};
}

void crowd(Scene& scene) {
  scene.say(
      "Season tickets go on sale, and 60 commands arrive, five in each turn. Batching sends one "
      "request per turn. Pipelining starts each request where the last one ended. Every entry that "
      "is sent takes CPU time to encode and parse.");
  scene.ask("How much work does each change save?");
  const CountingPair before = run_burst(neither, 12, 5), after = run_burst(both, 12, 5);
  Table table{"", "committed", "requests", "entries sent"};
  table.add_row(traffic("neither", before));
  table.mark_row("60 squared");
  table.add_row(traffic("batching", run_burst(only_batching, 12, 5)));
  table.add_row(traffic("pipelining", run_burst(only_pipelining, 12, 5)));
  table.add_row(traffic("both", after));
  scene.show(table);
  scene.verdict(Finding::costly, before.trace(),
                before.entries() == before.committed() * before.committed(),
                "with neither, the work grows with the square of the crowd");
  scene.verdict(Finding::better, after.trace(), after.entries() == after.committed(),
                fmt::format("with both, the leader sends 1/{} as many entries",
                            before.entries() / after.entries()));
}

// ---- Probing

CountingPair lose_a_request(bool probing) {
  CountingPair pair(both);
  if (!probing) pair.disable_probing();
  for (int turn = 0; turn < 60; ++turn) pair.propose(1);
  pair.lose_first_request();
  pair.deliver_all();
  return pair;
}

void lost_request(Scene& scene) {
  scene.say(
      "A pipelining leader sends 60 requests, with one entry in each. The first is lost, so the "
      "follower rejects the other 59.");
  scene.ask("How often does the leader resend the 60 entries?");
  const CountingPair without = lose_a_request(false), with = lose_a_request(true);
  Table table{"", "committed", "requests received", "entries"};
  table.add_row(traffic("no probing", without));
  table.mark_row("the square is back");
  table.add_row(traffic("probing", with));
  scene.show(table);
  scene.verdict(Finding::costly, without.trace(), without.entries() > 59 * without.committed(),
                "without probing, it resends them after every rejection");
  scene.verdict(Finding::better, with.trace(), with.entries() < 2 * with.committed(),
                "with probing, it resends them once, and waits for the reply");
}

}  // namespace chapter_13

int demo_performance(Telling& tell) {
  using namespace chapter_13;
  return play(tell, "1a",
              {{"The latency of one write", latency},
               {"Resent entries", resent_entries},
               {"Batching and pipelining", crowd},
               {"Losing a request", lost_request}});
}

}  // namespace raft
