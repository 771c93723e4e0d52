#pragma once
// The cluster for the experiments of chapters 3 and 4. No timer runs: the experiment chooses which
// server starts an election, and which messages arrive.

#include <iostream>
#include <map>
#include <set>
#include <vector>

#include "raft.h"

namespace plain {

// The servers that can communicate. A message to or from any other server is lost.
using Group = std::set<ServerId>;

struct ScriptedCluster {
  std::map<ServerId, Server> servers;

  explicit ScriptedCluster(const Group& ids, Settings settings = {}) {
    for (const ServerId id : ids) servers.emplace(id, Server(id, ids, /*seed=*/id, settings));
  }

  Server& server(ServerId id) { return servers.at(id); }

  // Empties every outbox, and delivers those messages.
  void exchange(const Group& group) {
    std::vector<Message> network;
    for (auto& [id, raft] : servers) {
      if (group.contains(id)) network.insert(network.end(), raft.outbox.begin(), raft.outbox.end());
      raft.outbox.clear();
    }
    for (const Message& message : network) {
      if (group.contains(message.to)) server(message.to).receive(message);
    }
  }

  void drop_messages() { exchange({}); }

  void round_trip(const Group& group) {
    exchange(group);
    exchange(group);
  }

  // Long enough to repair any log in these experiments. With a mistake in raft.h, waiting for empty
  // outboxes could take forever.
  void settle(const Group& group) {
    for (int i = 0; i < 5; ++i) round_trip(group);
  }

  // Returns whether the candidate wins. If so, its first AppendEntries are still in its outbox.
  bool hold_election(ServerId candidate, const Group& group) {
    drop_messages();
    Server& raft = server(candidate);
    raft.start_election();
    round_trip(group);
    const bool wins = raft.role == Role::leader;
    std::cout << "S" << candidate << (wins ? " wins" : " loses") << " term " << raft.current_term
              << "\n";
    return wins;
  }

  void print_logs(const Group& group) {
    for (const ServerId id : group) {
      const Server& raft = server(id);
      std::cout << "S" << id << "  commit " << raft.commit_index << "  log";
      for (Index i = 1; i <= raft.last_index(); ++i) {
        const Entry& entry = raft.log[i];
        std::cout << " [" << entry.term << ":" << (entry.command.empty() ? "no-op" : entry.command)
                  << "]";
      }
      std::cout << (raft.last_index() == 0 ? " empty\n" : "\n");
    }
  }
};

}  // namespace plain
