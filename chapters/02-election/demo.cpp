// Chapter 2's demo: a leader is elected, crashes, is replaced, and restarts as a follower.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

#include "cli/console/scene.h"

namespace raft {
namespace chapter_2 {

using namespace demo;
using namespace std::chrono_literals;

bool all_know_the_leader(const Stage& stage) {
  const ServerSet servers = stage.servers();
  return stage.leader() && std::all_of(servers.begin(), servers.end(), [&](ServerId server) {
           return !stage.running(server) || stage.view(server).leader == stage.leader();
         });
}

ServerId await_leader(Stage& stage) {
  const auto is_known = [&] { return all_know_the_leader(stage); };
  require(stage, advance_until(stage, is_known, 10s),
          "every running server knows the leader within ten seconds");
  return *stage.leader();
}

Term term_of(const Stage& stage, ServerId server) {
  return stage.view(server).term_and_vote.current_term;
}

void first_election(Scene& scene, Stage& stage) {
  scene.say(
      "A term is a numbered round of voting. Three followers start in term 0, with random election "
      "timeouts of 150 to 300 ms. Below, each server has a column, and time runs downward in "
      "simulated milliseconds.");
  scene.ask("How many replies does the first candidate need in order to win?");
  stage.caption("Three followers wait for their election timeouts.");
  const std::size_t seen = stage.trace().events.size();
  const auto has_leader = [&] { return stage.leader().has_value(); };
  require(stage, advance_until(stage, has_leader, 10s), "a leader is elected within ten seconds");
  int votes = 0;
  for (const ServerId server : stage.servers()) {
    votes += stage.view(server).term_and_vote.voted_for == stage.leader();
  }
  const ServerId leader = await_leader(stage);
  scene.show_messages(stage, seen, "leader,", "elected");
  scene.verdict(Finding::works, stage, votes >= 2,
                to_string(leader) + " leads, because its own vote and one more are a majority");
}

// Returns the server that crashed.
ServerId crash_leader(Scene& scene, Stage& stage) {
  const ServerId leader = await_leader(stage);
  const Term term = term_of(stage, leader);
  pass_time(stage, 420ms);
  require(stage, stage.leader() == leader && term_of(stage, leader) == term,
          "heartbeats keep the leader in place");
  scene.say(to_string(leader) +
            " sends a heartbeat every 50 ms, which resets the followers' election timers. Now it "
            "crashes.");
  scene.ask("No message announces the crash. How do the others find out?");
  stage.caption("The leader crashes, and its heartbeats stop.");
  const std::size_t seen = stage.trace().events.size();
  stage.crash(leader);
  const ServerId successor = await_leader(stage);
  scene.show_messages(stage, seen, "candidate", "no heartbeat came in time");
  scene.verdict(Finding::works, stage, term_of(stage, successor) > term,
                "the other two are still a majority, and elect a leader in a higher term");
  return leader;
}

void restart_old_leader(Scene& scene, Stage& stage, ServerId server) {
  const Term old_term = term_of(stage, server);
  pass_time(stage, 20ms);
  stage.caption("The old leader restarts.");
  const std::size_t seen = stage.trace().events.size();
  stage.restart(server);
  scene.say(fmt::format(
      "{} led term {} when it crashed, and restarts in term {}. Until chapter 4, a server keeps "
      "its term and vote only in memory. That is unsafe, because it could vote twice in one term.",
      to_string(server), old_term.value, term_of(stage, server).value));
  scene.ask("Does the old leader take over again?");
  const ServerId leader = await_leader(stage);
  scene.show_messages(stage, seen, "follows", "it adopts the heartbeat's term");
  scene.verdict(Finding::works, stage, leader != server && term_of(stage, server) > old_term,
                to_string(server) + " follows the new leader");
}

// Gives a new cluster ten seconds to elect a leader, and adds the outcome to the table.
Stage try_timeouts(Table& table, std::uint64_t seed, std::uint32_t min, std::uint32_t max) {
  Stage stage({.node = *find_node_type("plain-election"),
               .seed = seed,
               .timing = {.election_timeout_min = min, .election_timeout_max = max}});
  const auto has_leader = [&] { return stage.leader().has_value(); };
  const bool elected = advance_until(stage, has_leader, 10s);
  Term highest;
  for (const ServerId server : stage.servers()) highest = std::max(highest, term_of(stage, server));
  table.add({min == max ? fmt::format("always {} ms", min) : fmt::format("{} to {} ms", min, max),
             to_string(highest), elected ? fmt::format("after {} ms", stage.now() / 1ms) : "none"});
  if (!elected) table.mark_row("the vote splits in every term");
  return stage;
}

void split_votes(Scene& scene) {
  scene.say(
      "Three new clusters each get ten seconds to elect a leader. They differ only in their "
      "election timeouts. A message takes 10 ms.");
  scene.ask("What happens if every server has the same timeout?");
  Table table{"election timeout", "terms used", "leader"};
  const Stage equal = try_timeouts(table, scene.seed(7), 150, 150);
  try_timeouts(table, scene.seed(7), 150, 155);
  const Stage random = try_timeouts(table, scene.seed(7), 150, 300);
  scene.show(table);
  scene.verdict(Finding::broken, equal, !equal.leader(),
                "with equal timeouts, each server votes for itself, and none wins");
  scene.verdict(Finding::works, random, random.leader().has_value(),
                "with a wide range, one candidate gets a head start and wins");
}

}  // namespace chapter_2

int demo_election(Telling& tell) {
  using namespace chapter_2;
  Stage stage({.node = *find_node_type("plain-election"),
               .title = "Chapter 2: leader election",
               .seed = tell.seed(7)});
  ServerId crashed;
  return play(tell, "3a",
              {{"The first election", [&](Scene& scene) { first_election(scene, stage); }},
               {"The leader crashes", [&](Scene& scene) { crashed = crash_leader(scene, stage); }},
               {"A restart", [&](Scene& scene) { restart_old_leader(scene, stage, crashed); }},
               {"Split votes", split_votes}});
}

}  // namespace raft
