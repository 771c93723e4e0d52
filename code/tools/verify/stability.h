#pragma once
// The second availability property: a cluster that has recovered keeps its leader and its term.

#include "quorums.h"

namespace chapter_tests {

struct Stability {
  FaultyCluster& cluster;
  Server& leader;
  Term term = leader.current_term;
  Ids voters = Membership(cluster, leader).voters;

  void check_without_faults() {
    const bool is_busy = CHAPTER >= 4 && cluster.one_in(4);
    cluster.note(name_of(leader.id) + " leads term " + Value(term).text +
                 (is_busy ? ", and keeps getting commands" : ""));
    watch(3, Section{2, "Heartbeats"}, is_busy);
  }

  void check_with_late_messages() {
    for (const Message& message : cluster.lost) {
      // A removed server may have a higher term, and would reply with it.
      if (message.term < term && voters.contains(message.to)) cluster.in_flight.push_back(message);
    }
    cluster.note("delayed messages from earlier terms arrive");
    const Section section = Section{2, "Stale terms"};
    cluster.run_round();
    if (leader.role != Role::leader && !has_transferred()) report(leader, section);
    watch(1, section);
  }

#if CHAPTER >= 10
  // All the voters must be up.
  void check_with_a_rejoining_server() {
    if (voters.size() < 3 || has_transferred()) return;
    cluster.up = voters;  // a removed server could pass its higher term to the one that rejoins
    Ids followers = voters;
    followers.erase(leader.id);
    const ServerId id = cluster.any_of(followers);
    if (cluster.one_in(2)) {
      cluster.cut_off({id});
      cluster.note(name_of(id) + " is cut off");
      watch(3, Section{10, "Pre-vote"}, cluster.one_in(4));
    } else {
      cluster.cut(id, leader.id);
      cluster.note(name_of(id) + " loses its link to the leader");
      watch(3, Section{10, "Leader stickiness"});
    }
    if (cluster.one_in(2)) {
      cluster.restart(id);
      cluster.note(name_of(id) + " restarts");
      watch(1, Section{10, "Pre-vote"});
    }
    run_until_it_sends(id);  // otherwise a heartbeat would usually arrive before its next poll
    cluster.heal();
    cluster.note(name_of(id) + " rejoins");
    watch(1, Section{10, "Leader stickiness"});
  }

  void run_until_it_sends(ServerId id) {
    const std::size_t end = cluster.now + cluster.timeouts(1);
    while (cluster.now < end) {
      cluster.run_round();
      for (const Message& message : cluster.in_flight) {
        if (message.from == id) return;
      }
    }
  }
#endif

  // A leader may give up its term on purpose, as in the exercise with a preferred leader.
  bool has_transferred() const { return cluster.transferred_term >= term; }

  void watch(std::size_t timeouts, Section section, [[maybe_unused]] bool is_busy = false) {
    const std::size_t end = cluster.now + cluster.timeouts(timeouts);
    while (cluster.now < end) {
#if CHAPTER >= 4
      if (is_busy && cluster.one_in(4)) leader.propose("x=1");
#endif
      cluster.run_round();
      if (has_transferred()) return;
      for (const ServerId id : voters) {
        const Server& server = cluster.s(id);
        if (server.current_term != term && cluster.up.contains(id)) report(server, section);
      }
      if (leader.role == Role::leader) continue;
      report(leader, CHAPTER >= 10 ? Section{10, "Check-quorum"} : section);
    }
  }

  [[noreturn]] void report(const Server& server, Section section) const {
    section_to_reread = section;
    fail("whether a leader that reaches a majority keeps its term",
         name_of(leader.id) + " leads, and the voters stay in term " + Value(term).text,
         name_of(server.id) + " is a " + role_of(server) + " in term " +
             Value(server.current_term).text + " at tick " + Value(cluster.now).text);
  }
};

}  // namespace chapter_tests
