#pragma once
// Drives Raft servers without a network: one at a time, or as a cluster.

#include <map>
#include <utility>
#include <variant>

#include "raft.h"
#include "runner.h"

namespace chapter_tests {

using namespace plain;
using Ids = std::set<ServerId>;
using Messages = std::vector<Message>;

// From chapter 4 on, a new leader appends a no-op.
constexpr std::size_t no_op = CHAPTER >= 4 ? 1 : 0;

inline std::string name_of(ServerId id) { return "S" + std::to_string(id); }

inline std::string role_of(const Server& server) {
  if (server.role == Role::leader) return "leader";
  return server.role == Role::candidate ? "candidate" : "follower";
}

inline std::string type_of(const Body& body) {
  if (std::holds_alternative<RequestVote>(body)) return "RequestVote";
  if (std::holds_alternative<RequestVoteReply>(body)) return "RequestVoteReply";
  if (std::holds_alternative<AppendEntries>(body)) return "AppendEntries";
  if (std::holds_alternative<AppendEntriesReply>(body)) return "AppendEntriesReply";
#if CHAPTER >= 8
  if (std::holds_alternative<InstallSnapshot>(body)) return "InstallSnapshot";
#endif
#if CHAPTER >= 9
  if (std::holds_alternative<VerifyLeader>(body)) return "VerifyLeader";
  if (std::holds_alternative<VerifyLeaderReply>(body)) return "VerifyLeaderReply";
#endif
#if CHAPTER >= 10
  if (std::holds_alternative<RequestPreVote>(body)) return "RequestPreVote";
  if (std::holds_alternative<RequestPreVoteReply>(body)) return "RequestPreVoteReply";
  if (std::holds_alternative<TimeoutNow>(body)) return "TimeoutNow";
#endif
  return "another message";
}

// For example, "RequestVote to S2, RequestVote to S3".
inline std::string summary(const Messages& messages) {
  std::string text;
  for (const Message& message : messages) {
    text += (text.empty() ? "" : ", ") + type_of(message.body) + " to " + name_of(message.to);
  }
  return text.empty() ? "no message" : text;
}

// The first message of this type to this server. The test fails if there is none.
template <class Type>
Type sent_to(ServerId to, const Messages& messages) {
  for (const Message& message : messages) {
    const Type* body = std::get_if<Type>(&message.body);
    if (body != nullptr && message.to == to) return *body;
  }
  fail("what the server sends", type_of(Type{}) + " to " + name_of(to), summary(messages));
}

// Ends a turn, as a driver does.
inline Messages take_outbox(Server& server) {
#if CHAPTER >= 13
  server.flush();
#endif
  return std::exchange(server.outbox, {});
}

// Returns what the server sends in response.
inline Messages deliver(Server& server, ServerId from, Term term, const Body& body) {
  take_outbox(server);
  server.receive({from, server.id, term, body});
  return take_outbox(server);
}

inline Messages tick(Server& server, unsigned ticks) {
  for (unsigned i = 0; i < ticks; ++i) server.tick();
  return take_outbox(server);
}

// Leaves the messages in the outbox.
inline unsigned ticks_until_it_sends(Server& server) {
  take_outbox(server);
  for (unsigned ticks = 1; ticks <= 1000; ++ticks) {
    server.tick();
    if (!server.outbox.empty()) return ticks;
  }
  fail("what " + name_of(server.id) + " sends within 1000 ticks", "a message", "no message");
}

inline Server new_server(const Ids& voters = {1, 2, 3}) { return Server(1, voters, 1); }

inline bool grants(Server& server, ServerId candidate, Term term, const RequestVote& request = {}) {
  const Messages replies = deliver(server, candidate, term, request);
  return sent_to<RequestVoteReply>(candidate, replies).vote_granted;
}

inline Messages vote_for(Server& server, ServerId voter) {
  return deliver(server, voter, server.current_term, RequestVoteReply{.vote_granted = true});
}

// Makes S1 the leader of its next term. Returns its first messages as the leader.
inline Messages elect(Server& server) {
  server.start_election();
  Messages sent = take_outbox(server);
  for (ServerId voter = 2; voter <= 5 && server.role != Role::leader; ++voter) {
    sent = vote_for(server, voter);
  }
  expect("S1's role after every server has voted for it", role_of(server), "leader");
  return sent;
}

inline Server new_leader(const Ids& voters = {1, 2, 3}) {
  Server server = new_server(voters);
  elect(server);
  return server;
}

// Does the server start an election while it receives this message every 100 ticks?
inline bool times_out_despite(Server server, Term term, const Body& body) {
  for (int i = 0; i < 4; ++i) {
    deliver(server, 2, term, body);
    if (!tick(server, 100).empty()) return true;
  }
  return false;
}

// The subset of S1 to S5 that has these bits.
inline Ids subset(unsigned bits) {
  Ids ids;
  for (ServerId id = 1; id <= 5; ++id) {
    if ((bits >> (id - 1) & 1) != 0) ids.insert(id);
  }
  return ids;
}

#if CHAPTER >= 3
inline std::vector<Entry> entries_with(const std::vector<Term>& terms) {
  std::vector<Entry> entries;
  entries.reserve(terms.size());
  for (const Term term : terms) entries.push_back(Entry{.term = term, .command = "x=1"});
  return entries;
}

// A follower whose entries have these terms. It has not received anything from a leader lately.
inline Server server_with(const std::vector<Term>& terms, const Ids& voters = {1, 2, 3}) {
  Server server = new_server(voters);
  for (const Entry& entry : entries_with(terms)) server.log.push_back(entry);
  server.current_term = server.log.back().term;
  return server;
}

inline std::string terms_of(const Server& server) {
  std::string text;
  for (Index i = 1; i <= server.last_index(); ++i) {
    text += (i == 1 ? "" : " ") + std::to_string(server.log[i].term);
  }
  return text.empty() ? "no entries" : text;
}

inline AppendEntries append_after(Index index, Term term, const std::vector<Term>& terms = {},
                                  Index commit = 0) {
  return {.prev_log_index = index,
          .prev_log_term = term,
          .entries = entries_with(terms),
          .leader_commit = commit};
}

// Delivers a request from the leader S2.
inline AppendEntriesReply reply_to(Server& server, Term term, const Body& request) {
  return sent_to<AppendEntriesReply>(2, deliver(server, 2, term, request));
}

inline Messages acknowledge(Server& leader, ServerId follower, Index index) {
  const AppendEntriesReply reply{.success = true, .match_index = index};
  return deliver(leader, follower, leader.current_term, reply);
}
#endif

// S1 starts as the leader. Messages arrive in order, and only `tick` advances time.
struct Cluster {
  std::map<ServerId, Server> servers;
  Ids down;  // these servers neither tick nor receive messages
  Messages in_flight;
  Messages sent;  // since a test last cleared it

  explicit Cluster(const Ids& voters = {1, 2, 3}) {
    for (const ServerId id : voters) servers.emplace(id, Server(id, voters, id));
    s(1).start_election();
    settle();
    expect("S1's role after it starts the first election", role_of(s(1)), "leader");
    sent.clear();
  }

  Server& s(ServerId id) { return servers.at(id); }

  void end_turn(Server& server) {
    for (const Message& message : take_outbox(server)) {
      in_flight.push_back(message);
      sent.push_back(message);
    }
  }

  void deliver(const Message& message) {
    if (down.contains(message.to) || !servers.contains(message.to)) return;
    s(message.to).receive(message);
    end_turn(s(message.to));
  }

  // Delivers the messages in flight, but not those that they cause.
  void hop() {
    for (const Message& message : std::exchange(in_flight, {})) deliver(message);
  }

  void settle() {
    for (auto& [id, server] : servers) end_turn(server);
    for (int hops = 0; hops < 100 && !in_flight.empty() && in_flight.size() < 5000; ++hops) hop();
    expect("whether the servers stop sending while no time passes", in_flight.empty(), true);
  }

  // A message takes one tick.
  void tick(unsigned ticks) {
    for (unsigned i = 0; i < ticks; ++i) {
      hop();
      for (auto& [id, server] : servers) {
        if (down.contains(id)) continue;
        server.tick();
        end_turn(server);
      }
    }
  }

  // Of the servers that are up.
  Ids leaders() const {
    Ids found;
    for (const auto& [id, server] : servers) {
      if (server.role == Role::leader && !down.contains(id)) found.insert(id);
    }
    return found;
  }

  std::size_t count_sent(const std::string& type, ServerId to) const {
    std::size_t count = 0;
    for (const Message& message : sent) {
      if (message.to == to && type_of(message.body) == type) ++count;
    }
    return count;
  }

#if CHAPTER >= 3
  // Each command gets a turn of its own.
  void propose(std::size_t commands) {
    for (std::size_t i = 0; i < commands; ++i) {
      s(1).propose("x=1");
      end_turn(s(1));
    }
  }
#endif
};

}  // namespace chapter_tests
