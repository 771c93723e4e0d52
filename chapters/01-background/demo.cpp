// Chapter 1's demo: two designs without consensus sell the same seat twice, and Raft does not.

#include <string>
#include <variant>
#include <vector>

#include "cli/console/telling.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"

namespace raft {
namespace chapter_1 {

constexpr ServerId S1{1}, S2{2}, S3{3};

// The naive designs would violate an invariant before the run reaches its result.
Stage naive_cluster(const char* node, const char* title) {
  return Stage({.node = *find_node_type(node), .title = title, .check_invariants = false});
}

void book_at_two_servers(Stage& stage) {
  stage.propose(S1, "book 7A Ada");
  stage.propose(S2, "book 7A Bob");
  stage.deliver_all();
}

void isolate_s1_and_fail_over(Stage& stage) {
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  stage.time_out(S2);
  stage.deliver_all();
}

void show_bookings(Telling& tell, const Stage& stage) {
  std::vector<std::vector<std::string>> rows = {{"", "seat 7A", "commands applied"}};
  for (const ServerId server : stage.servers()) {
    std::string commands;
    for (const TraceEvent& event : stage.trace().events) {
      const auto* applied = std::get_if<trace::Applied>(&event.what);
      if (!applied || event.server != server || applied->command.empty()) continue;
      commands += (commands.empty() ? "" : ", ") + applied->command + " (" + applied->result + ")";
    }
    const std::string owner = stage.store(server).get("7A");
    rows.push_back({to_string(server), owner == "nothing" ? "free" : owner,
                    commands.empty() ? "none" : commands});
  }
  tell.table(rows);
}

bool sold_twice(const Stage& stage) {
  return stage.store(S1).get("7A") == "Ada" && stage.store(S2).get("7A") == "Bob";
}

void naive_replication(Telling& tell) {
  tell.heading("Selling a seat twice");
  tell.say(
      "Three servers, S1 to S3, each keep a copy of a theater's bookings. The command \"book 7A "
      "Ada\" gives seat 7A to Ada if it's free, and returns ok or taken. We'll try three designs. "
      "In each, Ada books 7A at S1 while Bob books it at S2.");
  tell.say(
      "The tables show who has the seat on each server, and the commands that the server applied, "
      "in order, with their results. Below each table is a claim that this program checks, marked "
      "ok or FAILED.");
  tell.say("Design 1: naive replication. Any server applies a command, then forwards it.");
  Stage stage = naive_cluster("naive-copy", "Chapter 1: naive replication");
  book_at_two_servers(stage);
  show_bookings(tell, stage);
  tell.claim(sold_twice(stage),
             "7A is sold twice: S1 and S2 applied the commands in different orders");
}

Stage primary_backup(Telling& tell) {
  Stage stage = naive_cluster("naive-primary", "Chapter 1: split brain");
  tell.about(stage);
  tell.say(
      "Design 2: primary-backup. Only the primary, S1, accepts commands. A network failure (a "
      "partition) isolates it, so S2 times out and takes over as primary. But S1 is still "
      "running.");
  isolate_s1_and_fail_over(stage);
  book_at_two_servers(stage);
  show_bookings(tell, stage);
  tell.claim(sold_twice(stage), "7A is sold twice: there were two primaries (split brain)");
  tell.new_stage();
  return stage;
}

void majority(Telling& tell) {
  tell.say(
      "Design 3: Raft. S1 is the leader until the same partition isolates it, and the other two "
      "elect S2. This time, a command is applied only after a majority, two of the three servers, "
      "has stored it.");
  Stage stage({.node = *find_node_type("plain-safety")});
  stage.time_out(S1);
  stage.deliver_all();
  isolate_s1_and_fail_over(stage);
  book_at_two_servers(stage);
  stage.heartbeat(S2);
  stage.deliver_all();
  show_bookings(tell, stage);
  tell.claim(
      stage.store(S1).values().empty() && stage.store(S2).get("7A") == "Bob" && !stage.violation(),
      "7A is sold once: S1 can't reach a majority, so Ada gets no confirmation");
}

}  // namespace chapter_1

int demo_background(Telling& tell) {
  using namespace chapter_1;
  naive_replication(tell);
  const Stage split_brain = primary_backup(tell);
  majority(tell);
  return tell.end(split_brain);
}

}  // namespace raft
