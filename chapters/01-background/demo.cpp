// Chapter 1's demo: two designs without consensus sell the same seat twice, and Raft does not.

#include <string>
#include <string_view>
#include <variant>

#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_1 {

using namespace demo;

// The naive designs would violate an invariant before the run reaches its result.
Stage naive_cluster(const char* node) {
  return Stage({.node = *find_node_type(node), .check_invariants = false});
}

void book_at_two_servers(Stage& stage) {
  stage.caption("Ada books 7A at S1, and Bob books it at S2.");
  stage.propose(S1, "book 7A Ada");
  stage.propose(S2, "book 7A Bob");
  settle(stage);
}

void isolate_s1_and_fail_over(Stage& stage) {
  stage.caption("A partition isolates S1, and S2 takes over.");
  stage.partition({ServerSet{S1}, ServerSet{S2, S3}});
  stage.time_out(S2);
  settle(stage);
}

Table bookings(const Stage& stage, ServerId marked, std::string_view note) {
  Table table{"", "seat 7A", "commands applied, with their results"};
  for (const ServerId server : stage.servers()) {
    std::string commands;
    for (const TraceEvent& event : stage.trace().events) {
      const auto* applied = std::get_if<trace::Applied>(&event.what);
      if (!applied || event.server != server || applied->command.empty()) continue;
      commands += (commands.empty() ? "" : ", ") + applied->command + " (" + applied->result + ")";
    }
    const std::string owner = stage.store(server).get("7A");
    table.add({to_string(server), owner == "nothing" ? "free" : owner,
               commands.empty() ? "none" : commands});
    if (server == marked) table.mark_cell(2, note);
  }
  return table;
}

bool sold_twice(const Stage& stage) {
  return stage.store(S1).get("7A") == "Ada" && stage.store(S2).get("7A") == "Bob";
}

void naive_replication(Scene& scene) {
  scene.say(
      "Three servers, S1 to S3, each keep a copy of a theater's bookings. The command \"book 7A "
      "Ada\" gives seat 7A to Ada if it's free, and returns ok or taken.");
  scene.say(
      "In our first design, any server applies a command and then forwards it. Ada books 7A at S1 "
      "while Bob books it at S2.");
  scene.ask("Who gets the seat?");
  Stage stage = naive_cluster("naive-copy");
  book_at_two_servers(stage);
  scene.show(bookings(stage, S2, "the opposite order"));
  scene.verdict(Finding::broken, stage, sold_twice(stage),
                "7A is sold twice, because the servers disagree on the order");
}

void primary_backup(Scene& scene) {
  scene.say(
      "Now only the primary, S1, accepts commands, so there is one order. A network failure (a "
      "partition) isolates S1, and S2 times out and takes over. But S1 is still running. Again, "
      "Ada books at S1 and Bob at S2.");
  scene.ask("Who gets the seat this time?");
  Stage stage = naive_cluster("naive-primary");
  isolate_s1_and_fail_over(stage);
  book_at_two_servers(stage);
  scene.show(bookings(stage, S1, "S1 still acts as the primary"));
  scene.verdict(Finding::broken, stage, sold_twice(stage),
                "7A is sold twice, because there are two primaries (split brain)");
}

void majority(Scene& scene) {
  scene.say(
      "With Raft, a command is applied only after a majority, two of the three servers, has stored "
      "it. S1 is the leader until the same partition isolates it, and the other two elect S2.");
  scene.ask("S1 still thinks that it leads. Can it sell Ada the seat?");
  Stage stage = led_by_s1({.node = *find_node_type("plain-safety")});
  isolate_s1_and_fail_over(stage);
  book_at_two_servers(stage);
  stage.heartbeat(S2);
  settle(stage);
  scene.show(bookings(stage, S1, "S1 can't reach a majority"));
  const bool sold_once = stage.store(S1).values().empty() && stage.store(S2).get("7A") == "Bob";
  scene.verdict(Finding::safe, stage, sold_once, "7A is sold once, and Ada gets no confirmation");
}

}  // namespace chapter_1

int demo_background(Telling& tell) {
  using namespace chapter_1;
  return play(tell, "2a",
              {{"Naive replication", naive_replication},
               {"Primary-backup", primary_backup},
               {"Raft", majority}});
}

}  // namespace raft
