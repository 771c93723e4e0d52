// Stages (a) to (d) of the Raft paper's Figure 8. A server that is cut off is left out of the
// groups. This runs before the chapter has written no-ops, so it supplies them.

#include <iostream>
#include <optional>
#include <string>

#include "../03-replication/scripted_cluster.h"

using namespace plain;

namespace {

void elect_with_no_op(ScriptedCluster& cluster, ServerId id, const Group& group) {
  cluster.hold_election(id, group);
  Server& leader = cluster.server(id);
  if (leader.log.back().term == leader.current_term) return;  // raft.h has no-ops by now
  cluster.drop_messages();
  leader.propose("");
}

// The replies to an old leader's heartbeats make it step down.
void reconnect(ScriptedCluster& cluster, ServerId id, const Group& group) {
  cluster.drop_messages();
  cluster.server(id).send_heartbeats();
  cluster.round_trip(group);
}

// The seat goes to the first booking that the server applies.
void respond(Server& server, const std::string& customer) {
  std::string response = " keeps " + customer + " waiting";
  bool is_free = true;
  while (const std::optional<Entry> entry = server.next_to_apply()) {
    if (entry->command == "book 7A " + customer) {
      response = " tells " + customer + (is_free ? ": ok" : ": taken");
    }
    if (!entry->command.empty()) is_free = false;
  }
  std::cout << "S" << server.id << response << "\n";
}

}  // namespace

int main() {
  const Group all = {1, 2, 3, 4, 5};
  ScriptedCluster cluster(all, Settings{.max_entries_per_message = 1});

  // (a) Ada's entry reaches only S2.
  elect_with_no_op(cluster, 1, all);
  cluster.settle(all);
  cluster.server(1).propose("book 7A Ada");
  cluster.settle({1, 2});

  // (b) S5's no-op reaches no other server.
  elect_with_no_op(cluster, 5, {2, 3, 4, 5});

  // (c) Ada's entry reaches a majority, but S1's no-op does not.
  reconnect(cluster, 1, {1, 2, 3, 4});
  elect_with_no_op(cluster, 1, {1, 2, 3, 4});
  cluster.round_trip({1, 2, 3});  // S2 accepts the no-op, and S3 rejects it
  cluster.round_trip({1, 3});     // S3 accepts Ada's entry
  respond(cluster.server(1), "Ada");

  // (d) S5 overwrites Ada's entry, and sells the seat to Bob.
  reconnect(cluster, 5, {2, 3, 4, 5});
  elect_with_no_op(cluster, 5, {2, 3, 4, 5});
  cluster.settle({2, 3, 4, 5});
  cluster.server(5).propose("book 7A Bob");
  cluster.settle({2, 3, 4, 5});
  respond(cluster.server(5), "Bob");
}
