// Chapter 3's demo: a booking is replicated, a log is repaired, and a committed booking is lost.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_3 {

using namespace demo;

constexpr const char* adas_booking = "book 7A Ada";

Stage cluster(const char* node, std::uint64_t seed) {
  // These two hold throughout. Checking the others would stop the run before the second sale.
  InvariantSet watched;
  watched.add(Invariant::election_safety);
  watched.add(Invariant::log_matching);
  return led_by_s1({.node = *find_node_type(node), .seed = seed, .watched = watched});
}

void replicate_a_booking(Scene& scene, Stage& stage) {
  scene.say(
      "S1 leads term 1, and Ada books seat 7A. Each row below is a server's log, and [1:7A Ada] is "
      "her booking as an entry of term 1. \"commit\" is the highest index that the server knows to "
      "be committed.");
  scene.ask("How many servers must store the booking before Ada gets her ok?");
  stage.caption("Ada books seat 7A.");
  stage.propose(S1, adas_booking);
  const LogIndex index = index_of(stage, S1, adas_booking);
  require(stage, stage.view(S1).commit_index < index,
          "S1 appends the booking, and waits for a reply");
  scene.show_logs(stage, "S1 appends the entry, and sends AppendEntries");

  round_trip(stage, S1, S2);
  require(stage, stores(stage, S2, adas_booking) && stage.view(S1).commit_index == index,
          "S2 stores the booking, and S1 commits it");
  scene.show_logs(stage, "S2 replies first", {S2, index, "two of three, so S1 commits"});

  settle(stage);
  stage.caption("The next heartbeat carries the commit index.");
  stage.heartbeat(S1);
  settle(stage);
  scene.show_logs(stage, "After the next heartbeat");
  const auto has_applied = [&](ServerId server) { return stage.store(server).get("7A") == "Ada"; };
  scene.verdict(Finding::works, stage, has_applied(S1) && has_applied(S2) && has_applied(S3),
                "two copies commit the booking, and all three servers apply it");
}

void repair_a_log(Scene& scene, Stage& stage) {
  stage.caption("A partition isolates S1. Bob books 7B there, and Cleo at the new leader.");
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  stage.propose(S1, "book 7B Bob");
  elect(stage, S2);
  settle(stage);
  stage.propose(S2, "book 7B Cleo");
  settle(stage);
  const LogIndex index = index_of(stage, S1, "book 7B Bob");
  require(stage, stage.view(S1).commit_index < index && stage.store(S2).get("7B") == "Cleo",
          "Cleo's booking is committed, and Bob's is only appended");
  scene.say(
      "A partition isolates S1, which appends Bob's booking of 7B but can't commit it. S2 wins "
      "term 2 and commits Cleo's.");
  scene.show_logs(stage, "During the partition", {S1, index, "conflicts with S2's"});
  scene.ask("The partition heals. Which entry survives?");

  stage.caption("The partition heals.");
  stage.heal();
  stage.heartbeat(S2);
  settle(stage);
  require(stage, *stage.view(S1).log == *stage.view(S2).log, "S1's log matches the leader's");
  scene.show_logs(stage, "After the next heartbeat", {S1, index, "replaced"});
  scene.verdict(Finding::safe, stage, stage.store(S1).get("7B") == "Cleo",
                "Bob's booking was never applied, so 7B is sold once");
}

Stage run_stale_candidate(Stage stage) {
  stage.caption("Ada's booking reaches S2, but not S3.");
  stage.propose(S1, adas_booking);
  stage.drop({.to = S3});
  settle(stage);
  require(stage, stage.store(S1).get("7A") == "Ada", "S1 commits Ada's booking with S2");
  stage.caption("S1 crashes, S3 times out first, and Bob asks S3 for seat 7A.");
  stage.crash(S1);
  hold_election(stage, S3);
  settle(stage);
  stage.propose(S3, "book 7A Bob");
  settle(stage);
  return stage;
}

// With --mine, the first run may already have the election restriction.
void show_who_has_the_seat(Scene& scene, const Stage& stage, std::string_view title) {
  const LogIndex index = index_of(stage, S1, adas_booking);
  if (stores(stage, S2, adas_booking)) {
    scene.show_logs(stage, title, {S2, index, "still there"});
    scene.verdict(Finding::safe, stage, !stage.leader(), "S3 is not elected, and Ada keeps 7A");
  } else {
    scene.show_logs(stage, title, {S2, index, "Ada's booking is overwritten"});
    scene.verdict(Finding::broken, stage, stage.store(S3).get("7A") == "Bob",
                  "7A is sold twice: S1 gave it to Ada, and S3 gave it to Bob");
  }
}

void lose_a_booking(Scene& scene) {
  const Stage now = run_stale_candidate(cluster("plain-replication", scene.seed(7)));
  const Stage next = run_stale_candidate(cluster("plain-safety", scene.seed(7)));
  scene.say(
      "In a new cluster, Ada's booking reaches S2 but not S3. That is a majority, so she gets her "
      "ok. Then S1 crashes, S3 times out first, and Bob asks S3 for the same seat.");
  scene.ask("Ada's booking is committed. Can she still lose it?");
  show_who_has_the_seat(scene, now, "With the program so far");
  show_who_has_the_seat(scene, next,
                        "Chapter 4's voters compare logs, and its leaders start with an empty "
                        "entry, a no-op");
}

}  // namespace chapter_3

int demo_replication(Telling& tell) {
  using namespace chapter_3;
  std::optional<Stage> stage;
  const auto replicate = [&](Scene& scene) {
    replicate_a_booking(scene, stage.emplace(cluster("plain-replication", scene.seed(7))));
  };
  return play(tell, "3a",
              {{"Replicating a booking", replicate},
               {"Repairing a log", [&](Scene& scene) { repair_a_log(scene, *stage); }},
               {"Losing a committed entry", lose_a_booking}});
}

}  // namespace raft
