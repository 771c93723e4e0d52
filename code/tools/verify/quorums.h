#pragma once
// Decides which servers are enough to elect a leader. It reads the logs itself, because the
// reader's functions for this are under test.

#include "faulty_cluster.h"
#include "invariants.h"

namespace chapter_tests {

// The configuration that one server must use.
struct Membership : VoterSets {
  bool is_leaving = false;  // the server's removal is not known to be committed

  Membership(const FaultyCluster& cluster, [[maybe_unused]] const Server& server)
      : VoterSets{cluster.first_voters} {
#if CHAPTER >= 5
    for (Index i = start_of(server); i <= server.last_index(); ++i) {
      const auto& configuration = server.log[i].configuration;
      if (!configuration) continue;
      const bool was_member = i > start_of(server) && includes(server.id);
      voters = configuration->voters;
      old_voters = configuration->old_voters;
      is_leaving = was_member && !includes(server.id) && i > server.commit_index;
    }
#endif
  }
};

inline bool is_behind([[maybe_unused]] const Server& one, [[maybe_unused]] const Server& other) {
#if CHAPTER >= 4
  const Term term = one.log.back().term;
  if (term != other.log.back().term) return term < other.log.back().term;
  return one.last_index() < other.last_index();
#else
  return false;
#endif
}

// A server that deserves every vote of this group and needs no others, or 0.
inline ServerId possible_winner(FaultyCluster& cluster, const Ids& group) {
  for (const ServerId id : group) {
    bool is_up_to_date = true;
    for (const ServerId other : group) {
      if (is_behind(cluster.s(id), cluster.s(other))) is_up_to_date = false;
    }
    if (!is_up_to_date) continue;
    const Membership members(cluster, cluster.s(id));
    if ((members.includes(id) || members.is_leaving) && members.is_quorum(group)) return id;
  }
  return 0;
}

// Must this group recover without the other servers, if no messages are in flight?
inline bool can_recover(FaultyCluster& cluster, const Ids& group) {
  for (const ServerId id : group) {
    const Server& server = cluster.s(id);
    if (server.role == Role::follower) continue;
    // A leader without a quorum keeps its followers from voting. A candidate may become one, with
    // the votes that it already has.
    if (!Membership(cluster, server).is_quorum(group)) return false;
#if CHAPTER >= 5
    // The leader may append the change before it notices that the others have stopped.
    if (server.pending_change && !has_majority(group, cluster.requested_voters[id])) return false;
#endif
  }
  return possible_winner(cluster, group) != 0;
}

// A random group that must recover, with no server to spare. A spare one would hide a denied vote.
inline Ids bare_quorum(FaultyCluster& cluster) {
  Ids group = cluster.all;
  const Server* leader = cluster.find(Role::leader);
  for (Ids untried = group; !untried.empty();) {
    const bool leader_first = leader != nullptr && untried == cluster.all && !cluster.one_in(4);
    const ServerId id = leader_first ? leader->id : cluster.any_of(untried);
    untried.erase(id);
    group.erase(id);
    if (!can_recover(cluster, group)) group.insert(id);
  }
  return group;
}

}  // namespace chapter_tests
