#pragma once
// Follows each client's read through a random run, and checks the rules on reads when the replica
// responds. A read that breaks them is rarely stale, because that also takes a new leader's write.

#include "replicas.h"
#include "rule_checks.h"

namespace chapter_tests {

struct ReadChecks {
  struct Read {
    ClientId client;
    ServerId server;
    unsigned round;  // of the random run, in which it arrived
    Term term;
    RuleChecks::ReadState state;
  };

  std::vector<Read> waiting;

  void note_read(const Server& server, ClientId client, unsigned round) {
    waiting.push_back({client, server.id, round, server.current_term, {{server.id}}});
  }

  // Any message will do, so a design may confirm its reads with heartbeats or entries.
  void note_arrival(const Server& server, const Message& message, unsigned sent_in_round) {
    for (Read& read : waiting) {
      if (read.server != server.id || sent_in_round <= read.round) continue;
      if (server.current_term > read.term) read.state.confirmations = {server.id};
      read.term = server.current_term;
      if (message.term == read.term) read.state.confirmations.insert(message.from);
    }
  }

  // Call this after each step, and before `rules` checks that step.
  void check(const Replica& replica, const RuleChecks& rules) {
    const Server& server = replica.raft;
    for (std::size_t i = waiting.size(); i-- > 0;) {
      Read& read = waiting[i];
      if (read.server != server.id) continue;
      if (rules.leads(server)) rules.update_read(server, read.state);
      const Line* response = response_to(read.client, replica);
      if (response == nullptr) continue;
      if (!response->text.starts_with("rejected:") && !response->text.starts_with("unknown:")) {
        rules.check_read(server, read.state, "serve a read");
      }
      read = waiting.back();
      waiting.pop_back();
    }
  }

  static const Line* response_to(ClientId client, const Replica& replica) {
    for (const Line& line : replica.responses) {
      if (line.client == client) return &line;
    }
    return nullptr;
  }
};

}  // namespace chapter_tests
