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

#include "tools/cli/console/scene.h"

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

// ---- Watching a run

struct Moment {
  std::string name;
  std::string terms;
};

struct Run {
  Stage stage;
  std::vector<Moment> moments = {};
  Trace replay = {};  // only the beginning: all ten seconds would take up to 20 MB

  void note_terms(std::string moment) {
    std::string terms;
    for (const ServerId server : stage.servers()) {
      const View view = stage.view(server);
      std::string term = to_string(view.term_and_vote.current_term);
      if (stage.summary(server).role == RoleName::leader) term += "*";
      terms += fmt::format("{:<4}", stage.running(server) ? term : "-");
    }
    moments.push_back({std::move(moment), std::move(terms)});
  }

  void end_replay() {
    Stage beginning = stage;
    beginning.caption("The replay ends here. The run goes on, and the verdict covers all of it.");
    replay = beginning.trace();
  }
};

Table terms_table(const char* first_name, const Run& first, const char* second_name,
                  const Run& second) {
  Table table{"", first_name, second_name};
  table.add({"", "S1  S2  S3", "S1  S2  S3"});
  for (std::size_t i = 0; i < first.moments.size(); ++i) {
    table.add({first.moments[i].name, first.moments[i].terms, second.moments[i].terms});
  }
  return table;
}

constexpr const char* terms_title = "Each server's term, with * for a leader";

// A run that fails keeps its whole replay.
void give_verdict(Scene& scene, Finding finding, const Run& run, bool holds,
                  std::string_view text) {
  require(run.stage, holds, text);
  scene.verdict(finding, run.replay, holds, text);
}

// ---- Pre-vote

Run run_loose_cable(Stage cluster) {
  Run run{std::move(cluster)};
  Stage& stage = run.stage;
  stage.caption("A loose cable disconnects S3 for 700 ms of every second.");
  run.note_terms("0.0 s");
  for (int second = 0; second < 10; ++second) {
    stage.partition({ServerSet{S1, S2}, ServerSet{S3}});
    pass_time(stage, 700ms);
    if (second < 2) run.note_terms(fmt::format("{}.7 s, S3 is cut off", second));
    if (second == 1) run.end_replay();
    stage.heal();
    pass_time(stage, 300ms);
    if (second < 2) run.note_terms(fmt::format("{}.0 s, S3 is back", second + 1));
  }
  run.note_terms(" 10 s");
  return run;
}

void pre_vote(Scene& scene) {
  scene.say(
      "Four clients read and write for ten simulated seconds. We count the leaders and the "
      "successful responses, and find the longest gap between two responses. The replays show only "
      "the first seconds.");
  scene.say(
      "A loose cable disconnects S3, a follower, for 700 ms of every second. With chapter 10's "
      "pre-vote, S3 raises its term only if a majority would vote for it.");
  scene.ask("S1 and S2 are a majority. Can S3's cable hurt them?");
  const Run without = run_loose_cable(busy_cluster("plain-clients", scene.seed(10)));
  const Run with = run_loose_cable(busy_cluster("plain-availability", scene.seed(10)));
  scene.show(terms_table("chapter 9", without, "chapter 10", with), terms_title);
  scene.show(comparison(service_row("chapter 9", without.stage), "S3 returns with higher terms",
                        service_row("chapter 10", with.stage)),
             "The whole run");
  give_verdict(scene, Finding::broken, without, measure(without.stage).leaders > 5,
               "without pre-vote, S3 forces one election after another");
  give_verdict(scene, Finding::works, with,
               measure(with.stage).leaders == 1 && measure(with.stage).longest_gap < 1s,
               "with pre-vote, S1 serves clients for the whole ten seconds");
}

// ---- Check-quorum

Run run_one_way_links(Stage cluster) {
  Run run{std::move(cluster)};
  Stage& stage = run.stage;
  pass_time(stage, 1s);
  run.note_terms("1.0 s, the links fail");
  stage.caption("S1 stops receiving from its followers, but can still send.");
  stage.cut(S2, S1);
  stage.cut(S3, S1);
  for (const char* time : {"1.3 s", "1.6 s", "1.9 s", "2.2 s"}) {
    pass_time(stage, 300ms);
    run.note_terms(time);
  }
  run.end_replay();
  pass_time(stage, 7800ms);
  run.note_terms(" 10 s");
  return run;
}

void check_quorum(Scene& scene) {
  scene.say(
      "After one second, the leader stops receiving from its followers, but can still send. With "
      "chapter 10's check-quorum, a leader steps down when it gets no replies from a majority.");
  scene.ask("The leader can't commit anything. Do its followers replace it?");
  const Run without = run_one_way_links(busy_cluster("plain-clients", scene.seed(10)));
  const Run with = run_one_way_links(busy_cluster("plain-availability", scene.seed(10)));
  scene.show(terms_table("chapter 9", without, "chapter 10", with), terms_title);
  scene.show(comparison(service_row("chapter 9", without.stage), "its heartbeats still arrive",
                        service_row("chapter 10", with.stage)),
             "The whole run");
  const Service stalled = measure(without.stage), resumed = measure(with.stage);
  give_verdict(scene, Finding::broken, without, stalled.leaders == 1 && stalled.longest_gap > 8s,
               "without check-quorum, S1 stays leader and the cluster stops");
  give_verdict(scene, Finding::works, with, resumed.leaders > 1 && resumed.longest_gap < 3s,
               "with check-quorum, a new leader takes over and service resumes");
}

// ---- Leadership transfer

Run run_restarts(Stage cluster, bool transfer) {
  Run run{std::move(cluster)};
  Stage& stage = run.stage;
  for (int restart = 0; restart < 10; ++restart) {
    pass_time(stage, 400ms);
    const auto has_leader = [&] { return stage.leader().has_value(); };
    require(stage, advance_until(stage, has_leader, 10s), "the cluster elects a leader");
    const ServerId leader = *stage.leader();
    const bool first = restart == 0;
    if (first) run.note_terms("100 ms earlier");
    if (transfer) stage.transfer_leadership(leader, leader == S2 ? S3 : S2);
    pass_time(stage, 100ms);
    stage.crash(leader);
    if (first) run.note_terms(to_string(leader) + " stops");
    pass_time(stage, 500ms);
    if (first) run.note_terms("500 ms later");
    stage.restart(leader);
    if (first) run.end_replay();
  }
  return run;
}

void leadership_transfer(Scene& scene) {
  scene.say(
      "We restart chapter 10's leader ten times. With a transfer, it first brings a follower up to "
      "date and sends it TimeoutNow, which makes that follower start an election immediately.");
  scene.ask("How long do the clients wait during a planned restart?");
  const Stage stage = busy_cluster("plain-availability", scene.seed(10));
  const Run without = run_restarts(stage, /*transfer=*/false);
  const Run with = run_restarts(stage, /*transfer=*/true);
  scene.show(terms_table("stop immediately", without, "transfer, then stop", with),
             "Each server's term during the first restart, with * for a leader");
  scene.show(comparison(service_row("stop immediately", without.stage), "waiting for timeouts",
                        service_row("transfer, then stop", with.stage)),
             "The whole run");
  const Service abrupt = measure(without.stage), planned = measure(with.stage);
  give_verdict(scene, Finding::costly, without, abrupt.longest_gap > 150ms,
               "if the leader just stops, the gap is longer than an election timeout");
  give_verdict(scene, Finding::better, with,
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
