// Chapter 2's demo: a leader is elected, crashes, is replaced, and restarts as a follower.

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "cli/console/telling.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"

namespace raft {
namespace chapter_2 {

using namespace std::chrono_literals;

bool has_leader(const Stage& stage) { return stage.leader().has_value(); }

bool all_know_the_leader(const Stage& stage) {
  const ServerSet servers = stage.servers();
  return has_leader(stage) && std::all_of(servers.begin(), servers.end(), [&](ServerId server) {
           return !stage.running(server) || stage.view(server).leader == stage.leader();
         });
}

Term term_of(const Stage& stage, ServerId server) {
  return stage.view(server).term_and_vote.current_term;
}

// Returns false if no leader was elected.
bool first_election(Telling& tell, Stage& stage) {
  tell.heading("The first election");
  tell.say(
      "Three servers run chapter 2's code. In the tables, each server has a column, and time runs "
      "downward in simulated milliseconds. A message takes 10 ms. Lines marked ok are claims that "
      "this program has checked.");
  tell.say(
      "A term is a numbered round of voting. Every server starts as a follower in term 0, with a "
      "random election timeout of 150 to 300 ms. The first to time out becomes a candidate: it "
      "starts a new term, votes for itself and sends RequestVote to the others.");
  const bool elected = stage.run_until(all_know_the_leader, 10s);
  tell.show(stage);
  tell.claim(elected, "a candidate won a majority of the votes and is now the leader");
  return elected;
}

void crash_leader(Telling& tell, Stage& stage, ServerId leader) {
  const Term term = term_of(stage, leader);
  tell.heading("The leader crashes");
  tell.say(fmt::format(
      "{} sends a heartbeat every 50 ms, which resets the followers' election timers. When it "
      "crashes, the heartbeats stop and a follower times out.",
      to_string(leader)));
  stage.run_for(120ms);
  tell.skip(stage);
  stage.crash(leader);
  const bool elected = stage.run_until(all_know_the_leader, 10s);
  tell.show(stage);
  tell.claim(elected && term_of(stage, *stage.leader()) > term,
             "the other two are still a majority, and elect a leader in a higher term");
}

void restart_old_leader(Telling& tell, Stage& stage, ServerId server) {
  tell.heading("The old leader restarts");
  tell.say(fmt::format(
      "{0} was in term {1} when it crashed, but it restarts in term 0. Chapter 2's server keeps "
      "its term and vote only in memory, so a crash erases both. The next heartbeat brings {0} "
      "up to the current term.",
      to_string(server), term_of(stage, server).value));
  stage.run_for(20ms);
  tell.skip(stage);
  stage.restart(server);
  const bool follows = stage.run_until(all_know_the_leader, 10s);
  tell.show(stage);
  tell.claim(follows && stage.view(server).role == RoleName::follower,
             fmt::format("{} is now in term {} and follows the new leader", to_string(server),
                         term_of(stage, server).value));
  tell.say(
      "Forgetting is unsafe, because a restarted server could vote twice in one term. Chapter 4 "
      "fixes that by saving the term and vote to disk.");
}

// Runs a new cluster with election timeouts in this range until it has a leader.
std::vector<std::string> try_timeouts(std::uint64_t seed, std::uint32_t min, std::uint32_t max) {
  Stage stage({.node = *find_node_type("plain-election"),
               .seed = seed,
               .timing = {.election_timeout_min = min, .election_timeout_max = max},
               .record = false});
  const bool elected = stage.run_until(has_leader, 10s);
  Term highest;
  for (const ServerId server : stage.servers()) highest = std::max(highest, term_of(stage, server));
  return {min == max ? fmt::format("always {} ms", min) : fmt::format("{} to {} ms", min, max),
          to_string(highest), elected ? fmt::format("after {} ms", stage.now() / 1ms) : "none"};
}

void split_votes(Telling& tell, std::uint64_t seed) {
  tell.heading("Split votes and randomized timeouts");
  tell.say(
      "If all three servers time out together, each votes for itself and none gets a majority. "
      "Here are three new clusters, each given ten seconds to elect a leader:");
  tell.table({{"election timeout", "terms used", "leader"},
              try_timeouts(seed, 150, 150),
              try_timeouts(seed, 150, 155),
              try_timeouts(seed, 150, 300)});
  tell.say(
      "With equal timeouts, the vote splits in every term. A range much wider than the message "
      "delay usually lets one candidate collect its votes before another server times out.");
}

}  // namespace chapter_2

int demo_election(Telling& tell) {
  using namespace chapter_2;
  const std::uint64_t seed = tell.seed(7);
  Stage stage({.node = *find_node_type("plain-election"),
               .title = "Chapter 2: leader election",
               .servers = 3,
               .seed = seed});
  tell.about(stage);
  if (!first_election(tell, stage)) return tell.end(stage);
  const ServerId first_leader = *stage.leader();
  crash_leader(tell, stage, first_leader);
  restart_old_leader(tell, stage, first_leader);
  tell.new_stage();
  split_votes(tell, seed);
  return tell.end(stage);
}

}  // namespace raft
