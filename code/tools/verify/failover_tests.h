#pragma once
// A slip that only slows a failover stays within the bound of recovery_tests.h. So these tests try
// each step of a failover directly, on a server with each kind of past.

#include "servers.h"

namespace chapter_tests {

#if CHAPTER >= 8
inline InstallSnapshot first_snapshot() {
  const Entry last{.term = 1, .configuration = Configuration{.voters = {1, 2, 3, 4, 5}}};
  return {.last_index = 5, .last_entry = last, .data = "state"};
}
#endif

// Calls `check` with S1, one of five voters, right after each event that leaves it in need of a
// leader. S2 is the last leader or candidate that it knows.
inline void for_each_past(void (*check)(Server&)) {
  const auto after = [check](const char* event, Server server) {
    situation = std::string("S1, one of five voters, ") + event;
    check(server);
  };
  const Server fresh = new_server({1, 2, 3, 4, 5});
  Server server = fresh;
  grants(server, 2, 1);
  after("has voted for S2", server);
  deliver(server, 2, 1, AppendEntries{});
  after("has received a last heartbeat from S2", server);
  ticks_until_it_sends(server);
  after("has followed S2, and has timed out", server);
  server = fresh;
  server.start_election();
  after("has started an election", server);
  deliver(server, 2, 1, AppendEntries{});
  after("has lost an election to S2", server);
  server = new_leader({1, 2, 3, 4, 5});
  deliver(server, 2, 2, AppendEntriesReply{});
  after("was the leader until a reply had a higher term", server);
#if CHAPTER >= 4
  Server follower = fresh;
  reply_to(follower, 1, append_after(0, 0, {1, 1, 1}, 2));
  after("has entries that it has not committed or applied", follower);
  server = follower;
  reply_to(server, 1, append_after(9, 1, {}, 9));
  after("has rejected entries from S2", server);
  server = fresh;
  server.restore(follower.persistent_state());
  after("has restarted", server);
#endif
#if CHAPTER >= 8
  server = fresh;
  reply_to(server, 1, first_snapshot());
  after("has installed a snapshot", server);
#endif
#if CHAPTER >= 10
  server = new_leader({1, 2, 3, 4, 5});
  for (unsigned i = 0; i < long_wait && server.role == Role::leader; ++i) tick(server, 1);
  after("was the leader until its quorum check failed", server);
  server = follower;
  deliver(server, 2, 1, TimeoutNow{});
  after("has received TimeoutNow", server);
#endif
}

// The request of a candidate with the same log as this server.
template <class Request>
Request with_log_of([[maybe_unused]] const Server& server) {
  Request request{};
#if CHAPTER >= 4
  request.last_log_index = server.last_index();
  request.last_log_term = server.log.back().term;
#endif
  return request;
}

SECTION(2, "Starting an election");

// A timeout may grow while the server knows no leader.
TEST(every_server_without_a_leader_starts_an_election_in_time) {
  for_each_past([](Server& server) {
    const unsigned max = server.leader ? 301 : long_wait;
    expect_between("the ticks until its next election, with timeouts of 150 to 300",
                   ticks_until_election(server), 1, max);
    for (ServerId id = 2; id <= 5; ++id) sent_to<RequestVote>(id, server.outbox);
  });
}

SECTION(2, "Counting votes");

TEST(a_candidate_wins_although_a_minority_denies_its_vote_first) {
  for_each_past([](Server& server) {
    ticks_until_election(server);
    for (const ServerId id : {2U, 3U}) {
      deliver(server, id, server.current_term, RequestVoteReply{.vote_granted = false});
    }
    vote_for(server, 4);
    tick(server, 100);
    const Messages sent = vote_for(server, 5);
    expect("its role in its next election, after two denials and then two votes", role_of(server),
           "leader");
    for (ServerId id = 2; id <= 5; ++id) sent_to<AppendEntries>(id, sent);
    tick(server, 140);
    expect("its role 140 ticks after it wins", role_of(server), "leader");
  });
}

SECTION(2, "One vote per term");

TEST(every_server_without_a_leader_grants_the_first_request_of_a_new_term) {
  for_each_past([](Server& server) {
    if (server.role == Role::follower) tick(server, 150);  // see "Disruptive servers" in chapter 5
    for (const Term ahead : {1U, 50U}) {
      Server voter = server;
      const Term term = voter.current_term + ahead;
      expect("whether it votes for an up-to-date S3 in term " + Value(term).text,
             grants(voter, 3, term, with_log_of<RequestVote>(voter)), true);
      expect("what it sends in the next 148 ticks", summary(tick(voter, 148)), "no message");
    }
  });
}

SECTION(2, "Heartbeats");

TEST(every_server_follows_a_new_leader_from_its_first_heartbeat) {
  for_each_past([](Server& server) {
    tick(server, 140);
    deliver(server, 3, server.current_term + 1, AppendEntries{});
    expect("its leader after S3's heartbeat of the next term", server.leader, 3);
    expect("what it sends in the next 148 ticks", summary(tick(server, 148)), "no message");
  });
}

// S2 keeps replying, so that the leader has a majority.
inline void expect_heartbeats_despite(const char* input, void (*give)(Server&)) {
  situation = std::string("S3 is silent, and every 20 ticks the leader gets ") + input;
  Server server = new_leader();
  for (int period = 0; period < 8; ++period) {
    for (int i = 0; i < 7; ++i) {
      AppendEntriesReply reply{};
#if CHAPTER >= 3
      reply = {.success = true, .match_index = server.last_index()};
#endif
      checked_receive(server, {2, 1, 1, reply});
      give(server);
      const Messages sent = tick(server, 20);
      server.outbox.assign(sent.begin(), sent.end());
    }
    expect_part("what it sends in 140 ticks", summary(take_outbox(server)), "AppendEntries to S3");
  }
}

TEST(a_busy_leader_keeps_sending_to_a_silent_follower) {
  expect_heartbeats_despite("a reply from S2", [](Server&) {});
  expect_heartbeats_despite("a late RequestVote", [](Server& server) {
    checked_receive(server, {2, 1, 1, RequestVote{}});
  });
#if CHAPTER >= 3
  expect_heartbeats_despite("a command", [](Server& server) { server.propose("x=1"); });
#endif
#if CHAPTER >= 9
  expect_heartbeats_despite("a read", [](Server& server) { server.start_read(); });
#endif
}

SECTION(2, "Stale terms");

// One of each type, from S2 to S1.
inline Messages every_message(Term term) {
  Messages messages;
  const auto add = [&](const Body& body) { messages.push_back({2, 1, term, body}); };
  add(RequestVote{});
  add(RequestVoteReply{});
  add(AppendEntries{});
  add(AppendEntriesReply{});
#if CHAPTER >= 8
  add(first_snapshot());
#endif
#if CHAPTER >= 9
  add(VerifyLeader{});
  add(VerifyLeaderReply{});
#endif
#if CHAPTER >= 10
  add(RequestPreVote{});
  add(RequestPreVoteReply{});
  add(TimeoutNow{});
#endif
  return messages;
}

TEST(every_server_adopts_a_higher_term) {
  for_each_past([](Server& server) {
    for (const Message& message : every_message(server.current_term + 2)) {
      if (asks_for_votes({message})) continue;  // later chapters ignore some of these
      Server copy = server;
      checked_receive(copy, message);
      expect("whether it adopts the higher term of " + type_of(message.body),
             copy.current_term >= message.term, true);
    }
  });
}

TEST(a_message_with_a_lower_term_neither_starts_nor_delays_an_election) {
  for_each_past([](Server& server) {
    for (const Message& message : every_message(server.current_term - 1)) {
      const std::string input = type_of(message.body) + " with a lower term";
      Server copy = server;
      checked_receive(copy, message);
      expect("its term after " + input, copy.current_term, server.current_term);
      expect("its role after " + input, role_of(copy), role_of(server));
      expect("its leader after " + input, copy.leader, server.leader);
      expect("whether it times out while it keeps receiving " + input,
             times_out_despite(server, message.term, message.body), true);
    }
  });
}

#if CHAPTER >= 4
SECTION(4, "The election restriction");

TEST(every_candidate_gets_the_vote_of_a_server_with_the_same_log) {
  for_each_past([](Server& server) {
    Server voter = server;
    tick(voter, 150);
    server.start_election();
    const auto request = sent_to<RequestVote>(2, server.outbox);
    expect("whether its RequestVote satisfies a voter with the same log",
           grants(voter, 3, voter.current_term + 1, request), true);
  });
}

// With pre-vote, an outdated server cannot keep raising the term.
#if CHAPTER < 10
CHOICE_TEST(an_outdated_candidate_that_keeps_raising_the_term_does_not_delay_an_election) {
  Server server = server_with({1, 2, 2});
  expect("whether S1 votes for a candidate with an empty log", grants(server, 2, 3), false);
  expect("whether S1 times out while it denies its vote in one term",
         times_out_despite(server, 3, RequestVote{}), true);
  situation = "every 100 ticks, S1 denies its vote to a candidate with a new, higher term";
  bool timed_out = false;
  for (unsigned ticks = 0; ticks < long_wait && !timed_out; ticks += 100) {
    grants(server, 2, server.current_term + 1);
    timed_out = asks_for_votes(tick(server, 100));
  }
  book_choice =
      "A higher term does not reset the election timer. If it did, a server that\n"
      "cannot win could keep delaying one that can, until chapter 10 adds pre-vote.";
  expect("whether S1's election timer expires", timed_out, true);
}
#endif
#endif

#if CHAPTER >= 10
SECTION(10, "Answering and counting");

TEST(every_server_without_a_leader_grants_every_up_to_date_pre_vote) {
  for_each_past([](Server& server) {
    if (server.role == Role::follower) tick(server, 150);
    for (const ServerId id : {3U, 4U, 5U}) {
      const Term term = server.current_term + (id == 5 ? 2 : 0);
      const Messages sent = deliver(server, id, term, with_log_of<RequestPreVote>(server));
      expect("whether it grants a pre-vote to " + name_of(id) + " in term " + Value(term).text,
             sent_to<RequestPreVoteReply>(id, sent).vote_granted, true);
    }
  });
}
#endif

}  // namespace chapter_tests
