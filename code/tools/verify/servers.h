#pragma once
// Drives Raft servers without a network: one at a time, or as a cluster.

#include <map>
#include <utility>
#include <variant>

#include "facts.h"

namespace chapter_tests {

using Messages = std::vector<Message>;

// The tests count ticks for these settings, whatever the reader's defaults are.
inline Settings test_settings() {
  Settings settings;
  settings.election_timeout_min = 150;
  settings.election_timeout_max = 300;
  settings.heartbeat_interval = 50;
#if CHAPTER >= 3
  settings.max_entries_per_message = 1024;
#endif
#if CHAPTER >= 13
  settings.batching = uses_batching;
  settings.pipelining = uses_pipelining;
#endif
  return settings;
}

// In ticks. It allows for split votes, and for timeouts that grow while elections fail.
constexpr unsigned long_wait = 20000;

inline Server make_server(ServerId id, const Ids& voters) {
  if (records_facts) facts.clear();
  return Server(id, voters, id, test_settings());
}

// For example, "RequestVote to S2, RequestVote to S3". Order and repeats don't matter.
inline std::string summary(const Messages& messages) {
  std::set<std::string> parts;
  for (const Message& message : messages) {
    parts.insert(type_of(message.body) + " to " + name_of(message.to));
  }
  std::string text;
  for (const std::string& part : parts) text += (text.empty() ? "" : ", ") + part;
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

inline bool asks_for_votes(const Messages& messages) { return has(summary(messages), "Vote to "); }

// Create one before each step of a server. At the end of its scope, it checks that the step has
// neither lowered the term nor changed a vote within its term.
struct VoteCheck {
  const Server& server;
  const char* step;
  Term term = server.current_term;
  std::optional<ServerId> vote = server.voted_for;

  ~VoteCheck() {
    if (server.current_term < term) {
      fail(name_of(server.id) + "'s term after " + step, "at least " + Value(term).text,
           server.current_term);
    }
    if (server.current_term > term || !vote || server.voted_for == vote) return;
    book_choice.clear();
    fail(name_of(server.id) + "'s vote in term " + Value(term).text + " after " + step +
             " (a vote is fixed until the term changes)",
         vote, server.voted_for);
  }
};

inline void checked_tick(Server& server) {
  const RecordedStep recorded(server, nullptr);
  const VoteCheck check{server, "a tick"};
  server.tick();
}

inline void checked_receive(Server& server, const Message& message) {
  const RecordedStep recorded(server, &message);
  const std::string step = "it receives " + type_of(message.body);
  const VoteCheck check{server, step.c_str()};
  server.receive(message);
}

// Ends a turn, as a driver does.
inline Messages take_outbox(Server& server) {
#if CHAPTER >= 13
  const VoteCheck check{server, "a flush"};
  server.flush();
#endif
  return std::exchange(server.outbox, {});
}

// Returns what the server sends in response.
inline Messages deliver(Server& server, ServerId from, Term term, const Body& body) {
  take_outbox(server);
  checked_receive(server, {from, server.id, term, body});
  return take_outbox(server);
}

inline Messages tick(Server& server, unsigned ticks) {
  for (unsigned i = 0; i < ticks; ++i) checked_tick(server);
  return take_outbox(server);
}

// Leaves the messages in the outbox.
inline unsigned ticks_until_it_sends(Server& server) {
  take_outbox(server);
  for (unsigned ticks = 1; ticks <= long_wait; ++ticks) {
    checked_tick(server);
    if (!server.outbox.empty()) return ticks;
  }
  fail("what " + name_of(server.id) + " sends when its timer expires", "a message", "no message");
}

// Grants any pre-votes, and leaves the new term's requests in the outbox.
inline unsigned ticks_until_election(Server& server) {
  const Term term = server.current_term;
  for (unsigned ticks = 1; ticks <= long_wait; ++ticks) {
    Messages sent = tick(server, 1);
#if CHAPTER >= 10
    for (const Message& message : Messages(sent)) {
      const auto* request = std::get_if<RequestPreVote>(&message.body);
      if (request == nullptr || server.current_term != term) continue;
      sent = deliver(server, message.to, term,
                     RequestPreVoteReply{.poll = request->poll, .vote_granted = true});
    }
#endif
    server.outbox.assign(sent.begin(), sent.end());
    if (server.current_term != term) return ticks;
  }
  fail(name_of(server.id) + "'s term after its timer expires", term + 1, term);
}

inline Server new_server(const Ids& voters = {1, 2, 3}) { return make_server(1, voters); }

inline bool grants(Server& server, ServerId candidate, Term term, const RequestVote& request = {}) {
  const Messages replies = deliver(server, candidate, term, request);
  if (replies.empty()) return false;  // a denial is optional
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
  for (unsigned ticks = 0; ticks < long_wait; ticks += 100) {
    deliver(server, 2, term, body);
    if (asks_for_votes(tick(server, 100))) return true;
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
// How many entries a new leader appends. Chapter 4 adds the no-op, but a reader may have it sooner.
inline Index no_ops() {
  const Unrecorded unrecorded;
  return CHAPTER >= 4 || new_leader().last_index() > 0 ? 1 : 0;
}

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

// The reader's own follower writes the rejection, so it has any hints that their leader needs.
inline AppendEntriesReply rejection_with_log_of(Index entries) {
  const Unrecorded unrecorded;
  Server follower = server_with(std::vector<Term>(entries, 1));
  return reply_to(follower, 1, append_after(entries + 1, 1));
}

// The extra ticks that a repair gets if the leader retries only with its next heartbeat.
inline unsigned retry_delay() {
  const Unrecorded unrecorded;
  Server leader = server_with({1, 1, 1});
  Server follower = new_server();
  const auto rejection = reply_to(follower, 2, sent_to<AppendEntries>(2, elect(leader)));
  return deliver(leader, 2, 2, rejection).empty() ? 400 : 0;
}
#endif

// S1 starts as the leader. Messages arrive in order, and only `tick` advances time.
struct Cluster {
  std::map<ServerId, Server> servers;
  Ids down;  // these servers neither tick nor receive messages
  Messages in_flight;
  Messages sent;  // since a test last cleared it

  explicit Cluster(const Ids& voters = {1, 2, 3}) {
    for (const ServerId id : voters) servers.emplace(id, make_server(id, voters));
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
    if (!records_facts) return;
    for (const auto& [id, each] : servers) {
      record_state(each, id == servers.begin()->first, down.contains(id));
    }
  }

  void deliver(const Message& message) {
    if (down.contains(message.to) || !servers.contains(message.to)) return;
    checked_receive(s(message.to), message);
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
        checked_tick(server);
        end_turn(server);
      }
    }
  }

  // Returns the ticks that it took, or `limit` if the condition never held.
  unsigned tick_until(const auto& condition, unsigned limit = long_wait) {
    unsigned ticks = 0;
    for (; ticks < limit && !condition(); ++ticks) tick(1);
    return ticks;
  }

  void lose_first_message_to(ServerId id) {
    auto message = in_flight.begin();
    while (message != in_flight.end() && message->to != id) ++message;
    if (message != in_flight.end()) in_flight.erase(message);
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
      const VoteCheck check{s(1), "a command"};
      s(1).propose("x=1");
      end_turn(s(1));
    }
  }
#endif
};

#if CHAPTER >= 5
// The ticks after which a leader abandons a change whose new server never replies.
inline unsigned change_timeout() {
  const Unrecorded unrecorded;
  Cluster cluster;
  cluster.s(1).change_voters({1, 2, 3, 4});
  return cluster.tick_until([&] { return !cluster.s(1).pending_change; });
}
#endif

}  // namespace chapter_tests
