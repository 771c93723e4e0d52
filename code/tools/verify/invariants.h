#pragma once
// Raft's safety properties, checked after each turn of a random run.

#include "servers.h"

namespace chapter_tests {

struct ElectionInvariants {
  std::map<Term, ServerId> leaders;
  std::map<std::pair<ServerId, Term>, ServerId> votes;

  void check(const Server& server, const Messages& sent) {
    if (server.role == Role::leader) check_leader(server.current_term, server.id);
    if (server.leader) check_leader(server.current_term, *server.leader);
    for (const Message& message : sent) {
      const auto* reply = std::get_if<RequestVoteReply>(&message.body);
      if (reply != nullptr && reply->vote_granted) check_vote(message, message.to);
      if (std::holds_alternative<RequestVote>(message.body)) check_vote(message, server.id);
      if (std::holds_alternative<AppendEntries>(message.body)) {
        check_leader(message.term, server.id);
      }
    }
  }

  void check_leader(Term term, ServerId id) {
    if (!leaders.contains(term)) leaders[term] = id;
    if (leaders[term] == id) return;
    fail("the leader of term " + Value(term).text + " (Election Safety)", name_of(leaders[term]),
         name_of(id));
  }

  void check_vote(const Message& message, ServerId candidate) {
    ServerId& vote = votes[{message.from, message.term}];
    if (vote == 0) vote = candidate;
    expect("its only vote in term " + Value(message.term).text, name_of(candidate), name_of(vote));
  }
};

#if CHAPTER >= 3
inline std::string describe(const Entry& entry) {
  std::string text = "term " + Value(entry.term).text + ", \"" + entry.command + "\"";
#if CHAPTER >= 5
  if (entry.configuration) {
    text += ", voters " + Value(entry.configuration->voters).text;
    text += " " + Value(entry.configuration->old_voters).text;
  }
#endif
  return text;
}

inline void expect_entry(const Server& server, Index index, const Entry& entry, const char* why) {
  const bool has_it = index > start_of(server) && index <= server.last_index();
  expect("its entry " + Value(index).text + ", " + why,
         has_it ? describe(server.log[index]) : "no entry", describe(entry));
}

struct LogInvariants {
  std::vector<Entry> committed = {Entry{}};
  Term commit_term = 0;                      // in which the last of those entries was committed
  std::map<ServerId, Index> commit_indexes;  // since each server's last restart

  // Call this before the server applies and compacts its entries.
  void check(const Server& server) {
    Index& checked = commit_indexes[server.id];
    expect_between("its commit index", server.commit_index, checked, server.last_index());
    expect_between("the index of its snapshot", start_of(server), 0, committed.size() - 1);
    for (Index i = std::max(checked, start_of(server)) + 1; i <= server.commit_index; ++i) {
      if (i == committed.size()) {
        committed.push_back(server.log[i]);
        commit_term = server.current_term;
      }
      expect_entry(server, i, committed[i], "which two servers commit (State Machine Safety)");
    }
    checked = server.commit_index;

    const Index last = committed.size() - 1;
    if (server.role == Role::leader && server.current_term > commit_term && last > checked) {
      expect_entry(server, last, committed[last], "which is committed (Leader Completeness)");
    }
  }
};
#endif

}  // namespace chapter_tests
