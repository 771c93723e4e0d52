// Chapter 10's demo: two network faults that stall chapter 9's cluster but not chapter 10's, then
// planned restarts without and with leadership transfer.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/console/scene.h"

namespace raft {
namespace chapter_10 {

using namespace demo;
using namespace std::chrono_literals;

// S1 leads, and four clients read and write.
Stage busy_cluster(const char* node, std::uint64_t seed) {
  Stage stage = led_by_s1({.node = *find_node_type(node), .seed = seed});
  stage.add_clients(4, {});
  return stage;
}

struct Service {
  std::uint64_t leaders = 0;
  std::size_t responses = 0;   // successful ones
  VirtualTime longest_gap{0};  // without such a response
};

Service measure(const Stage& stage) {
  std::vector<VirtualTime> times = {stage.history().front().called, stage.now()};
  for (const Operation& operation : stage.history()) {
    if (operation.outcome == OperationOutcome::ok) times.push_back(*operation.returned);
  }
  std::ranges::sort(times);
  Service service{.leaders = stage.counts().elections_won, .responses = times.size() - 2};
  for (std::size_t i = 1; i < times.size(); ++i) {
    service.longest_gap = std::max(service.longest_gap, times[i] - times[i - 1]);
  }
  return service;
}

Table::Row service_row(const char* label, const Stage& stage) {
  const Service service = measure(stage);
  return {label, std::to_string(service.leaders), std::to_string(service.responses),
          fmt::format("{} ms", service.longest_gap / 1ms)};
}

Table comparison(Table::Row before, std::string_view note, Table::Row after) {
  Table table{"", "leaders", "responses", "longest gap"};
  table.add_row(std::move(before));
  table.mark_row(note);
  table.add_row(std::move(after));
  return table;
}

// ---- Pre-vote

Stage run_loose_cable(Stage stage) {
  stage.caption("A loose cable disconnects S3 for 700 ms of every second.");
  for (int second = 0; second < 10; ++second) {
    stage.partition({ServerSet{S1, S2}, ServerSet{S3}});
    pass_time(stage, 700ms);
    stage.heal();
    pass_time(stage, 300ms);
  }
  return stage;
}

void pre_vote(Scene& scene) {
  scene.say(
      "Four clients read and write for ten simulated seconds. We count the leaders and the "
      "successful responses, and find the longest gap between two responses.");
  scene.say(
      "A loose cable disconnects S3, a follower, for 700 ms of every second. With chapter 10's "
      "pre-vote, S3 raises its term only if a majority would vote for it.");
  scene.ask("S1 and S2 are a majority. Can S3's cable hurt them?");
  const Stage without = run_loose_cable(busy_cluster("plain-clients", scene.seed(10)));
  const Stage with = run_loose_cable(busy_cluster("plain-availability", scene.seed(10)));
  scene.show(comparison(service_row("chapter 9", without), "S3 returns with higher terms",
                        service_row("chapter 10", with)));
  scene.verdict(Finding::broken, without, measure(without).leaders > 5,
                "without pre-vote, S3 forces one election after another");
  scene.verdict(Finding::works, with, measure(with).leaders == 1 && measure(with).longest_gap < 1s,
                "with pre-vote, S1 serves clients for the whole ten seconds");
}

// ---- Check-quorum

Stage run_one_way_links(Stage stage) {
  pass_time(stage, 1s);
  stage.caption("S1 stops receiving from its followers, but can still send.");
  stage.cut(S2, S1);
  stage.cut(S3, S1);
  pass_time(stage, 9s);
  return stage;
}

void check_quorum(Scene& scene) {
  scene.say(
      "After one second, the leader stops receiving from its followers, but can still send. With "
      "chapter 10's check-quorum, a leader steps down when it gets no replies from a majority.");
  scene.ask("The leader can't commit anything. Do its followers replace it?");
  const Stage without = run_one_way_links(busy_cluster("plain-clients", scene.seed(10)));
  const Stage with = run_one_way_links(busy_cluster("plain-availability", scene.seed(10)));
  scene.show(comparison(service_row("chapter 9", without), "its heartbeats still arrive",
                        service_row("chapter 10", with)));
  const Service stalled = measure(without), resumed = measure(with);
  scene.verdict(Finding::broken, without, stalled.leaders == 1 && stalled.longest_gap > 8s,
                "without check-quorum, S1 stays leader and the cluster stops");
  scene.verdict(Finding::works, with, resumed.leaders > 1 && resumed.longest_gap < 3s,
                "with check-quorum, a new leader takes over and service resumes");
}

// ---- Leadership transfer

Stage run_restarts(Stage stage, bool transfer) {
  for (int restart = 0; restart < 10; ++restart) {
    pass_time(stage, 400ms);
    const auto has_leader = [&] { return stage.leader().has_value(); };
    require(stage, advance_until(stage, has_leader, 10s), "the cluster elects a leader");
    const ServerId leader = *stage.leader();
    if (transfer) stage.transfer_leadership(leader, leader == S2 ? S3 : S2);
    pass_time(stage, 100ms);
    stage.crash(leader);
    pass_time(stage, 500ms);
    stage.restart(leader);
  }
  return stage;
}

void leadership_transfer(Scene& scene) {
  scene.say(
      "We restart chapter 10's leader ten times. With a transfer, it first brings a follower up to "
      "date and sends it TimeoutNow, which makes that follower start an election immediately.");
  scene.ask("How long do the clients wait during a planned restart?");
  const Stage stage = busy_cluster("plain-availability", scene.seed(10));
  const Stage without = run_restarts(stage, /*transfer=*/false);
  const Stage with = run_restarts(stage, /*transfer=*/true);
  scene.show(comparison(service_row("stop immediately", without), "waiting for timeouts",
                        service_row("transfer, then stop", with)));
  const Service abrupt = measure(without), planned = measure(with);
  scene.verdict(Finding::costly, without, abrupt.longest_gap > 150ms,
                "if the leader just stops, the gap is longer than an election timeout");
  scene.verdict(Finding::better, with,
                planned.longest_gap < abrupt.longest_gap && planned.responses > abrupt.responses,
                "with a transfer, the longest gap is shorter and more requests succeed");
}

}  // namespace chapter_10

int demo_availability(Telling& tell) {
  using namespace chapter_10;
  return play(tell, "1b",
              {{"Pre-vote", pre_vote},
               {"Check-quorum", check_quorum},
               {"Leadership transfer", leadership_transfer}});
}

}  // namespace raft
