// Stages (a) to (d) of the Raft paper's Figure 8. A crashed server is left out of the groups.
// This runs before the chapter has written no-ops and persistence, so it supplies both.

#include <iostream>
#include <optional>
#include <string>

#include "../03-replication/scripted_cluster.h"

using namespace plain;

namespace {

// A restarted candidate needs a second attempt, because its first term is already taken.
void elect_with_no_op(ScriptedCluster& cluster, ServerId id, const Group& group) {
  if (!cluster.hold_election(id, group)) cluster.hold_election(id, group);
  Server& leader = cluster.server(id);
  if (leader.log.back().term == leader.current_term) return;  // raft.h has no-ops by now
  cluster.drop_messages();
  leader.propose("");
}

void restart(Server& server) {
  Server restarted(server.id, server.voters, /*seed=*/server.id, server.settings);
  restarted.current_term = server.current_term;
  restarted.voted_for = server.voted_for;
  restarted.log = server.log;
  server = restarted;
}

void apply_entries(Server& server) {
  std::string applied = "nothing";
  while (const std::optional<Entry> entry = server.next_to_apply()) {
    if (server.last_applied == 2) applied = entry->command.empty() ? "a no-op" : entry->command;
  }
  std::cout << "S" << server.id << " applies " << applied << " at index 2\n";
}

}  // namespace

int main() {
  const Group all = {1, 2, 3, 4, 5};
  ScriptedCluster cluster(all, Settings{.max_entries_per_message = 1});

  // (a) x=1 reaches only S2.
  elect_with_no_op(cluster, 1, all);
  cluster.settle(all);
  cluster.server(1).propose("x=1");
  cluster.settle({1, 2});

  // (b) S5's no-op reaches no other server.
  elect_with_no_op(cluster, 5, {2, 3, 4, 5});

  // (c) x=1 reaches a majority, but S1's no-op does not.
  restart(cluster.server(1));
  elect_with_no_op(cluster, 1, {1, 2, 3, 4});
  cluster.round_trip({1, 2, 3});  // S2 accepts the no-op, and S3 rejects it
  cluster.round_trip({1, 3});     // S3 accepts x=1
  apply_entries(cluster.server(1));

  // (d) S5 overwrites x=1.
  restart(cluster.server(5));
  elect_with_no_op(cluster, 5, {2, 3, 4, 5});
  cluster.settle({2, 3, 4, 5});
  apply_entries(cluster.server(5));
}
