// Chapter 2's demo: a leader is elected, crashes, is replaced, and restarts as a follower.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_2 {

using namespace demo;
using namespace std::chrono_literals;

// With this seed, no vote splits before the scene that explains split votes.
constexpr std::uint64_t usual_seed = 11;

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

// Whether a term after `term` had rival candidates, and the election took more than one term.
bool vote_was_split(const Stage& stage, Term term, std::uint64_t earlier_candidacies) {
  const auto terms = term_of(stage, *stage.leader()).value - term.value;
  return terms > 1 && stage.counts().elections_begun - earlier_candidacies > terms;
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
  const char* how = vote_was_split(stage, Term{}, 0)
                        ? " needs one other vote, and gets it after a split vote (see scene 4)"
                        : " leads, because its own vote and one more are a majority";
  scene.verdict(Finding::works, stage, votes >= 2, to_string(leader) + how);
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
  const std::uint64_t candidacies = stage.counts().elections_begun;
  stage.crash(leader);
  const ServerId successor = await_leader(stage);
  scene.show_messages(stage, seen, "candidate", "no heartbeat came in time");
  const std::string outcome =
      vote_was_split(stage, term, candidacies)
          ? "both time out and vote for themselves, which splits the vote (see scene 4), but they "
            "retry and elect a leader in term "
          : "the other two are still a majority, and elect a leader in term ";
  const Term new_term = term_of(stage, successor);
  scene.verdict(Finding::works, stage, new_term > term, outcome + to_string(new_term));
  return leader;
}

void restart_old_leader(Scene& scene, Stage& stage, ServerId server) {
  const Term old_term = term_of(stage, server);
  Table states{to_string(server), "role", "term"};
  const auto add_state = [&](const char* moment) {
    states.add({moment, role_or_crashed(stage, server), to_string(term_of(stage, server))});
  };
  states.add({"before the crash", "leader", to_string(old_term)});
  pass_time(stage, 20ms);
  stage.caption("The old leader restarts.");
  const std::size_t seen = stage.trace().events.size();
  stage.restart(server);
  add_state("after the restart");
  scene.say(fmt::format(
      "{} led term {} when it crashed, and restarts in term {}. Until chapter 4, a server keeps "
      "its term and vote only in memory. That is unsafe, because it could vote twice in one term.",
      to_string(server), old_term.value, term_of(stage, server).value));
  scene.ask("Does the old leader take over again?");
  const ServerId leader = await_leader(stage);
  const Term term = term_of(stage, leader);
  require(stage, term_of(stage, server) == term, to_string(server) + " adopts the leader's term");
  scene.show_messages(stage, seen, "follows", "the heartbeat has term " + to_string(term));
  add_state("after the heartbeat");
  states.mark_row("it adopts the higher term");
  scene.show(states);
  scene.verdict(Finding::works, stage, leader != server && term > old_term,
                fmt::format("{} follows the new leader in term {}", to_string(server), term.value));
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
  const Stage equal = try_timeouts(table, scene.seed(usual_seed), 150, 150);
  try_timeouts(table, scene.seed(usual_seed), 150, 155);
  const Stage random = try_timeouts(table, scene.seed(usual_seed), 150, 300);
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
               .seed = tell.seed(usual_seed)});
  ServerId crashed;
  return play(tell, "3a",
              {{"The first election", [&](Scene& scene) { first_election(scene, stage); }},
               {"The leader crashes", [&](Scene& scene) { crashed = crash_leader(scene, stage); }},
               {"A restart", [&](Scene& scene) { restart_old_leader(scene, stage, crashed); }},
               {"Split votes", split_votes}});
}

}  // namespace raft
