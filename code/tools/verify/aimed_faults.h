#pragma once
// Random faults that strike in the middle of an election, a write or a membership change. Those
// take only a few rounds, so faults at random times would rarely hit them.

#include "quorums.h"

namespace chapter_tests {

struct AimedFaults {
  FaultyCluster& cluster;

  void during_an_election() {
    if (const Server* leader = cluster.find(Role::leader)) {
      cluster.heal();
      cluster.cut_off({leader->id});
      cluster.note("only the leader " + name_of(leader->id) + " is cut off");
    }
    const Server* candidate = wait_for(Role::candidate);
    if (candidate == nullptr) return;
    strike(name_of(candidate->id) + " starts an election in term " +
           Value(candidate->current_term).text);
  }

#if CHAPTER >= 4
  void during_a_write() {
    Server* leader = wait_for(Role::leader);
    if (leader == nullptr) return;
    for (unsigned count = 2 + cluster.below(4); count > 0; --count) leader->propose("x=1");
    strike("the leader " + name_of(leader->id) + " gets commands");
  }
#endif

#if CHAPTER >= 5
  void during_a_change() {
    Server* leader = wait_for(Role::leader);
    if (leader == nullptr) return;
    cluster.run(cluster.rounds(4));  // for its no-op to commit
    const Ids voters = other_voters(Membership(cluster, *leader).voters);
    if (leader->change_voters(voters) != ChangeResult::started) return;
    cluster.requested_voters[leader->id] = voters;
    if (!cluster.one_in(6)) {
      for (int i = 0; i < 20 && leader->pending_change; ++i) cluster.run_round();
    }
    strike(name_of(leader->id) + " is changing the voters to " + Value(voters).text);
  }

  // Half of the changes add or remove one server. Most of the others need joint consensus.
  Ids other_voters(const Ids& current) {
    Ids voters = cluster.one_in(2) ? current : subset(cluster.below(32));
    const ServerId id = cluster.any_of(cluster.all);
    if (voters.erase(id) == 0) voters.insert(id);
    return voters.empty() || voters == current ? other_voters(current) : voters;
  }
#endif

#if CHAPTER >= 10
  void during_a_transfer() {
    Server* leader = wait_for(Role::leader);
    const ServerId target = cluster.any_of(cluster.all);
    if (leader == nullptr || !leader->transfer_leadership(target)) return;
    strike(name_of(leader->id) + " starts a transfer to " + name_of(target));
  }
#endif

  void during_anything() {
#if CHAPTER >= 10
    if (cluster.one_in(4)) return during_a_transfer();
#endif
#if CHAPTER >= 4
    if (cluster.one_in(2)) return during_a_write();
#endif
    during_an_election();
  }

  // Returns null if an earlier fault prevents it.
  Server* wait_for(Role role) {
    const std::size_t end = cluster.now + cluster.timeouts(2);
    while (cluster.now < end && cluster.find(role) == nullptr) cluster.run_round();
    return cluster.find(role);
  }

  // Lets `event` get part of the way, and then splits the network, briefly or for several timeouts.
  void strike(const std::string& event) {
    if (cluster.one_in(2)) cluster.run(cluster.rounds(cluster.below(5)));
    Ids group = {cluster.any_of(cluster.all)};
    if (cluster.all.size() > 3) group.insert(cluster.any_of(cluster.all));
    cluster.heal();
    cluster.cut_off(group);
    cluster.note(event + "; only " + names_of(group) + (group.size() == 1 ? " is" : " are") +
                 " cut off");
    cluster.run(1 + cluster.below(cluster.one_in(3) ? cluster.timeouts(3) : cluster.rounds(5)));
#if CHAPTER >= 8
    if (cluster.one_in(3)) take_snapshots();
#endif
#if CHAPTER >= 4
    if (cluster.one_in(3)) restart_some();
#endif
  }

#if CHAPTER >= 4
  void restart_some() {
    const Ids group = cluster.one_in(3) ? cluster.all : Ids{cluster.any_of(cluster.all)};
    for (const ServerId id : group) cluster.restart(id);
    cluster.note(names_of(group) + (group.size() == 1 ? " restarts" : " restart"));
  }
#endif

#if CHAPTER >= 8
  void take_snapshots() {
    for (auto& [id, server] : cluster.servers) {
      if (server.last_applied > server.log.start) server.compact("state");
    }
    cluster.note("each server compacts its applied entries");
  }
#endif
};

}  // namespace chapter_tests
