#pragma once
// The first availability property: once enough servers are up and connected, they elect a leader
// and commit a command.

#include "quorums.h"

namespace chapter_tests {

// The settings give the first timeout, but the reader's may grow while elections fail.
inline std::size_t longest_timeout(const Settings& settings) {
  Server server(1, {1, 2, 3}, 1, settings);
  for (int i = 0; i < 10; ++i) server.start_election();
  take_outbox(server);
  const std::size_t first = settings.election_timeout_max;
  std::size_t ticks = 0;
  for (; ticks < 32 * first && server.outbox.empty(); ++ticks) server.tick();
  return std::max(ticks, first);
}

struct Recovery {
  // Most recoveries take one or two. But a server that can't win may raise its term just ahead of
  // the one that can, many times in a row. Only a failing run has to wait this long.
  static constexpr std::size_t max_timeouts = 300;

  // What the cluster is waiting for, and where the book explains that.
  struct Obstacle {
    const char* text = nullptr;  // about the server, or null if there is no obstacle
    ServerId server = 0;
    Section section = {};
  };

  FaultyCluster& cluster;
  Term command_term = 0;  // of the last leader that has accepted our command

  // Returns the leader.
  Server& check() {
    if (!recovers_within(cluster.timeouts(3))) {
      const std::size_t timeout = longest_timeout(cluster.settings);
      for (std::size_t count = 1; !recovers_within(timeout); ++count) {
        if (count == max_timeouts) report();
        restart_cpu_limit();
      }
    }
    return *cluster.find(Role::leader);
  }

  bool recovers_within(std::size_t ticks) {
    for (const std::size_t end = cluster.now + ticks; cluster.now < end;) {
      cluster.run(cluster.rounds(3));
      if (obstacle().text == nullptr && lasts()) return true;
      propose();
    }
    return false;
  }

  // A follower's timer may be about to expire, and a removed server may reply with a higher term.
  // Both are effects of the faults, and both show by the end of the next heartbeat.
  bool lasts() {
    const Term term = cluster.find(Role::leader)->current_term;
    cluster.run(cluster.settings.heartbeat_interval + cluster.rounds(3));
    return obstacle().text == nullptr && cluster.find(Role::leader)->current_term == term;
  }

  // The command comes last, so that it can't help a cluster that would be stuck without clients.
  void propose() {
#if CHAPTER >= 4
    Server* leader = cluster.find(Role::leader);
    if (leader == nullptr || leader->current_term == command_term) return;
    if (replication_obstacle(*leader).text != nullptr) return;
    if (leader->propose("x=1")) command_term = leader->current_term;
#endif
  }

  Obstacle obstacle() {
    const Server* leader = cluster.find(Role::leader);
    if (leader == nullptr) return {.text = "no leader"};
    const Obstacle found = replication_obstacle(*leader);
    if (found.text != nullptr || CHAPTER < 4 || leader->current_term == command_term) return found;
    return {"leads, but accepts no command", leader->id,
            CHAPTER >= 10 ? Section{10, "Leadership transfer"} : Section{3, "AppendEntries"}};
  }

  Obstacle replication_obstacle(const Server& leader) {
    const Membership members(cluster, leader);
    for (const ServerId id : cluster.up) {
      if (!members.includes(id)) continue;
      const Obstacle found = voter_obstacle(cluster.s(id), leader);
      if (found.text != nullptr) return found;
    }
#if CHAPTER >= 4
    if (leader.commit_index != leader.last_index()) {
      return {"leads, but does not commit its last entry", leader.id,
              Section{3, "The leader's commit index"}};
    }
#endif
#if CHAPTER >= 5
    if (leader.pending_change) {
      return {"neither starts nor abandons its change", leader.id,
              Section{5, "Catching up a new server"}};
    }
    if (!members.old_voters.empty()) {
      return {"leads, but stays in joint consensus", leader.id, Section{5, "Joint consensus"}};
    }
    if (!members.includes(leader.id)) {
      return {"still leads after its removal", leader.id, Section{5, "Removing the leader"}};
    }
#endif
    return {};
  }

  static Obstacle voter_obstacle(const Server& voter, const Server& leader) {
    if (voter.current_term != leader.current_term) {
      return {"does not have the leader's term", voter.id, Section{2, "Stale terms"}};
    }
    if (voter.leader != leader.id) {
      return {"does not follow the leader", voter.id, Section{2, "Heartbeats"}};
    }
#if CHAPTER >= 4
    if (voter.last_index() < start_of(leader)) {
      return {"does not get the leader's snapshot", voter.id, Section{8, "InstallSnapshot"}};
    }
    if (is_behind(voter, leader)) {
      return {"does not catch up", voter.id, Section{3, "Repairing a follower's log"}};
    }
    if (voter.commit_index < leader.commit_index) {
      return {"does not learn of the last commit", voter.id,
              Section{3, "The follower's commit index"}};
    }
#endif
    return {};
  }

  // ---- The report

  [[noreturn]] void report() {
    // A request in flight would look as if it were ignored.
    for (int i = 0; i < 10 && !cluster.in_flight.empty(); ++i) cluster.run_round();
    std::string got = diagnose();
    for (const ServerId id : cluster.up) got += "\n" + state_of(cluster.s(id));
    fail("the cluster after " + Value(max_timeouts).text + " election timeouts without a fault",
         CHAPTER >= 4 ? "a leader, and a command committed on every running voter"
                      : "a leader that every running server follows",
         got);
  }

  std::string diagnose() {
    const Obstacle found = obstacle();
    if (found.server != 0) {
      section_to_reread = found.section;
      return name_of(found.server) + " " + found.text;
    }
    const ServerId winner = possible_winner(cluster, cluster.up);
    section_to_reread = Section{2, "Requesting and granting votes"};
    if (found.text == nullptr || winner == 0) return "no lasting leader";
    section_to_reread = section_on_electing(cluster.s(winner));
    std::string text = "no leader, although " + name_of(winner) + " could win";
    for (const ServerId id : cluster.up) {
      if (id != winner) text += "; " + name_of(id) + " " + cluster.links[winner][id].vote;
    }
    return text;
  }

  Section section_on_electing(const Server& winner) {
    const Membership members(cluster, winner);
    if (members.is_leaving) return Section{5, "Removing the leader"};
    for (const ServerId id : cluster.up) {
      const Membership its_own(cluster, cluster.s(id));
      const std::string vote = cluster.links[winner.id][id].vote;
      if (has(vote, "higher term")) return Section{2, "Stale terms"};
      if (!has(vote, "denies") && !has(vote, "ignores")) continue;
      if (!its_own.includes(id) || !its_own.includes(winner.id)) {
        return Section{5, "Disruptive servers"};
      }
      if (has(vote, "pre-vote") || has(vote, "PreVote")) return Section{10, "Pre-vote"};
    }
    if (!members.old_voters.empty()) return Section{5, "Joint consensus"};
    if (members.voters != cluster.first_voters) {
      return Section{5, "When a configuration takes effect"};
    }
    return CHAPTER >= 10 ? Section{10, "Pre-vote"} : Section{2, "Requesting and granting votes"};
  }

  std::string state_of(const Server& server) const {
    std::string text = state_text(server);
    if (CHAPTER >= 5) text += ", voters " + Membership(cluster, server).text();
    return text;
  }
};

}  // namespace chapter_tests
