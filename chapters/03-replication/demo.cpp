// Chapter 3's demo: a booking is replicated, a log is repaired, and a committed booking is lost.

#include "cli/console/telling.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"

namespace raft {
namespace chapter_3 {

constexpr ServerId S1{1}, S2{2}, S3{3};

// Followers learn the leader's commit index from its next AppendEntries.
void send_heartbeats(Stage& stage, ServerId leader) {
  stage.heartbeat(leader);
  stage.deliver_all();
}

void replicate_a_booking(Telling& tell, Stage& stage) {
  tell.heading("Replicating a booking");
  tell.say(
      "Three servers run chapter 3's code. A log entry is written term:command, so 1:\"book 7A "
      "Ada\" is Ada's booking of seat 7A, appended by the leader of term 1. In the first table, "
      "each server has a column, and time runs downward in simulated milliseconds. Lines "
      "marked ok are claims that this program has checked.");
  tell.say(
      "S1 leads term 1. It appends Ada's booking and sends it in an AppendEntries request. A reply "
      "of \"accepted #1\" means that the follower's log matches the leader's up to index 1.");
  stage.time_out(S1);
  stage.deliver_all();
  tell.skip(stage);
  stage.propose(S1, "book 7A Ada");
  stage.deliver_all();
  send_heartbeats(stage, S1);
  tell.show(stage);
  tell.say(
      "S1 commits the entry on the first reply, because two of three servers then store it. The "
      "followers learn the new commit index from the next heartbeat.");
  tell.claim(stage.store(S2).get("7A") == "Ada" && stage.store(S1) == stage.store(S2) &&
                 stage.store(S2) == stage.store(S3),
             "all three servers have applied Ada's booking");
}

void repair_a_log(Telling& tell, Stage& stage) {
  tell.heading("Repairing a follower's log");
  tell.say(
      "A partition isolates S1, which appends Bob's booking but can't commit it. S2 wins term 2 "
      "and commits Kim's. Each row below is a server's log, and \"commit\" is its commit index: "
      "the highest index that it knows to be committed.");
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  stage.propose(S1, "book 7B Bob");
  stage.time_out(S2);
  stage.deliver_all();
  stage.propose(S2, "book 7B Kim");
  stage.deliver_all();
  tell.show_logs(stage);
  tell.say(
      "The partition heals. S1 receives an AppendEntries with a higher term and steps down. Its "
      "entry at index 2 conflicts with the leader's, so it replaces that entry.");
  stage.heal();
  send_heartbeats(stage, S2);
  tell.show_logs(stage);
  tell.claim(*stage.view(S1).log == *stage.view(S2).log, "S1's log matches the leader's");
  tell.claim(stage.store(S1).get("7B") == "Kim",
             "Bob's deleted booking was never applied, so seat 7B was sold only once");
}

void lose_a_booking(Telling& tell, Stage& stage) {
  tell.heading("Losing a committed entry");
  tell.say("Lee's booking reaches S1 but not S3. That is a majority, so S2 commits it.");
  stage.propose(S2, "book 7C Lee");
  stage.drop({.to = S3});
  stage.deliver_all();
  tell.show_logs(stage);
  tell.say(
      "S2 crashes, and S3 times out first. S1 votes for it, because this chapter's elections "
      "ignore the logs. Bob then asks the new leader for seat 7C.");
  stage.crash(S2);
  stage.time_out(S3);
  stage.deliver_all();
  stage.propose(S3, "book 7C Bob");
  stage.deliver_all();
  tell.show_logs(stage);
  tell.claim(stage.store(S2).get("7C") == "Lee" && stage.store(S3).get("7C") == "Bob",
             "seat 7C is sold twice: S2 gave it to Lee, and S3 gave it to Bob");
  tell.say(
      "Each term had one leader, and the consistency check worked. But two servers applied "
      "different commands at index 3, which violates State Machine Safety. Chapter 4's election "
      "restriction would have kept S3 from winning.");
}

}  // namespace chapter_3

int demo_replication(Telling& tell) {
  using namespace chapter_3;
  // These two hold throughout. Checking the others would stop the run before the second sale.
  InvariantSet watched;
  watched.add(Invariant::election_safety);
  watched.add(Invariant::log_matching);
  Stage stage({.node = *find_node_type("plain-replication"),
               .title = "Chapter 3: log replication",
               .servers = 3,
               .seed = tell.seed(7),
               .watched = watched});
  tell.about(stage);
  replicate_a_booking(tell, stage);
  repair_a_log(tell, stage);
  lose_a_booking(tell, stage);
  return tell.end(stage);
}

}  // namespace raft
