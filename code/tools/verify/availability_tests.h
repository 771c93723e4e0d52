#pragma once
// Chapter 10: pre-vote, check-quorum and leadership transfer.

#include "replicas.h"
#include "voter_sets.h"

namespace chapter_tests {

// Returns the number of the poll that the server starts at its next timeout.
// Until then, it may repeat the requests of its election, or of its `previous` poll.
inline std::size_t next_poll(Server& server, std::optional<std::size_t> previous = {}) {
  const Term term = server.current_term;
  for (unsigned ticks = 0; ticks < long_wait;) {
    ticks += ticks_until_it_sends(server);
    const Messages sent = take_outbox(server);
    expect("S1's term after a timeout, before any pre-vote", server.current_term, term);
    if (!has(summary(sent), "RequestPreVote to S2")) continue;
    const std::size_t poll = sent_to<RequestPreVote>(2, sent).poll;
    if (poll != previous) return poll;
  }
  fail("what S1 sends after a timeout", "a RequestPreVote with a new poll number", "none");
}

// In ticks. The book checks the quorum, and ends a transfer, after half of this.
constexpr unsigned max_period = 600;

inline void answer_poll(Server& server, ServerId voter, std::size_t poll, bool granted = true) {
  const RequestPreVoteReply reply{.poll = poll, .vote_granted = granted};
  deliver(server, voter, server.current_term, reply);
}

inline bool grants_pre_vote(Server& server, Term term, Index last_index, Term last_term) {
  const RequestPreVote request{.poll = 7, .last_log_index = last_index, .last_log_term = last_term};
  const Messages replies = deliver(server, 3, term, request);
  // A poll raises no term, so a stale server learns the term only from a denial.
  if (replies.empty() && term >= server.current_term) return false;
  const auto reply = sent_to<RequestPreVoteReply>(3, replies);
  expect("the poll in the reply to poll 7", reply.poll, 7);
  return reply.vote_granted;
}

SECTION(10, "Starting a poll");

DIRECT_TEST(a_server_that_is_cut_off_does_not_raise_its_term) {
  Server server = server_with({1, 2, 2});
  server.current_term = 5;
  const Messages sent = tick(server, 1000);
  expect("the term of a server in term 5 after 1000 ticks alone", server.current_term, 5);
  std::set<std::size_t> polls;
  for (const Message& message : sent) {
    if (const auto* each = std::get_if<RequestPreVote>(&message.body)) polls.insert(each->poll);
  }
  expect_between("the polls that it starts in that time", polls.size(), 1, 6);
  expect("what it sends", summary(sent), "RequestPreVote to S2, RequestPreVote to S3");
  const auto request = sent_to<RequestPreVote>(2, sent);
  expect("last_log_index in its RequestPreVote", request.last_log_index, 3);
  expect("last_log_term in its RequestPreVote", request.last_log_term, 2);
}

ASSUMPTION_TEST(a_poll_carries_the_current_term) {
  Server server = server_with({1});
  ticks_until_it_sends(server);
  sent_to<RequestPreVote>(2, server.outbox);
  expect("the term of a server that starts a poll in term 1", server.current_term, 1);
  book_choice = "A RequestPreVote has the sender's current term, and not its next one.";
  expect("the term in its request", server.outbox[0].term, 1);
}

DIRECT_TEST(a_server_that_starts_a_poll_keeps_its_vote) {
  Server server = new_server();
  grants(server, 2, 1);
  next_poll(server);
  expect("whether it votes for a second candidate of the same term", grants(server, 3, 1), false);
}

TEST(the_only_voter_wins_its_own_poll) {
  Server server = server_with({1}, {1});
  tick(server, 301);
  expect("the only server's role, one timeout after a restart", role_of(server), "leader");
  tick(server, 1000);
  expect("its term, 1000 ticks later", server.current_term, 2);
}

SECTION(10, "Answering and counting");

DIRECT_TEST(a_pre_vote_checks_the_log_and_promises_nothing) {
  Server server = server_with({1, 2});
  expect("whether a shorter log gets a pre-vote", grants_pre_vote(server, 2, 1, 1), false);
  expect("whether a lower term gets a pre-vote", grants_pre_vote(server, 1, 2, 2), false);
  expect("whether an equal log gets a pre-vote", grants_pre_vote(server, 2, 2, 2), true);
  expect("the server's vote afterward", server.voted_for, "none");
  const RequestPreVote request{.poll = 7, .last_log_index = 2, .last_log_term = 2};
  expect("whether it times out while it grants pre-votes", times_out_despite(server, 2, request),
         true);
}

TEST(a_pre_vote_has_the_election_restriction) {
  for (Term term = 1; term <= 4; ++term) {
    for (Index index = 1; index <= 5; ++index) {
      situation = "the log has the terms 1 2 2, and the request has last_log_index " +
                  Value(index).text + " and last_log_term " + Value(term).text;
      Server server = server_with({1, 2, 2});
      expect("whether it grants the pre-vote", grants_pre_vote(server, 5, index, term),
             term > 2 || (term == 2 && index >= 3));
    }
  }
}

DIRECT_TEST(a_majority_of_pre_votes_starts_an_election) {
  Server server = server_with({1}, {1, 2, 3, 4, 5});
  const std::size_t poll = next_poll(server);
  answer_poll(server, 3, poll, false);
  answer_poll(server, 2, poll);
  expect("the term with 2 of 5 pre-votes", server.current_term, 1);
  answer_poll(server, 4, poll);
  expect("the term with 3 of 5 pre-votes", server.current_term, 2);
  answer_poll(server, 5, poll);
  vote_for(server, 2);
  expect("the role with 2 of 5 votes and a late pre-vote", role_of(server), "candidate");
}

SECTION(10, "Late replies");

DIRECT_TEST(a_reply_to_an_earlier_poll_does_not_count) {
  Server server = server_with({1});
  const std::size_t first = next_poll(server);
  const std::size_t second = next_poll(server, first);
  answer_poll(server, 2, first);
  expect("the term after a late reply to the previous poll", server.current_term, 1);
  reply_to(server, 1, append_after(1, 1));
  answer_poll(server, 3, second);
  expect("the term after a reply that follows the leader's heartbeat", server.current_term, 1);
}

TEST(each_poll_counts_only_its_own_pre_votes) {
  Server server = server_with({1}, {1, 2, 3, 4, 5});
  server.start_election();
  vote_for(server, 2);
  std::optional<std::size_t> previous;
  for (const ServerId voter : {3U, 4U}) {
    const std::size_t poll = next_poll(server, previous);
    previous = poll;
    answer_poll(server, 5, poll - 1);
    answer_poll(server, 5, poll + 1);
    answer_poll(server, voter, poll);
    vote_for(server, 2);
    situation = "S1 has 2 of 5 pre-votes, a late vote, and replies to other polls";
    expect("its term", server.current_term, 2);
    expect("whether it leads", server.role == Role::leader, false);
  }
}

SECTION(10, "Leader stickiness");

DIRECT_TEST(a_follower_with_a_working_leader_grants_no_pre_vote) {
  Server server = new_server();
  reply_to(server, 1, append_after(0, 0));
  for (const Term term : {1U, 9U}) {
    situation = "a RequestPreVote of term " + Value(term).text + " follows a heartbeat of term 1";
    for (const Message& message : deliver(server, 3, term, RequestPreVote{})) {
      const auto* reply = std::get_if<RequestPreVoteReply>(&message.body);
      expect("whether the follower grants it", reply != nullptr && reply->vote_granted, false);
    }
    expect("the follower's term", server.current_term, 1);
  }
}

SECTION(10, "Check-quorum");

DIRECT_TEST(a_leader_steps_down_only_without_a_majority) {
  Cluster cluster;
  cluster.down = {3};
  cluster.tick(1000);
  expect("S1's role after 1000 ticks with one follower", role_of(cluster.s(1)), "leader");
  expect("its term", cluster.s(1).current_term, 1);
  cluster.down = {2, 3};
  cluster.tick(2 * max_period + 10);
  expect("the leaders after four election timeouts without followers", cluster.leaders(), Ids{});
}

TEST(every_kind_of_reply_counts_toward_the_quorum_check) {
  for (const Body& reply : {Body{rejection_with_log_of(0)},
                            Body{AppendEntriesReply{.success = true}}, Body{VerifyLeaderReply{}}}) {
    situation = "S2 sends only \"" + encode(Message{2, 1, 1, reply}) + "\", every 100 ticks";
    for (const Ids& voters : {Ids{1, 2, 3}, Ids{1, 2, 3, 4}}) {
      Server server = new_leader(voters);
      for (unsigned ticks = 0; ticks <= 2 * max_period; ticks += 100) {
        deliver(server, 2, 1, reply);
        tick(server, 100);
      }
      expect("whether S1 still leads, with the voters " + Value(voters).text,
             server.role == Role::leader, voters.size() == 3);
    }
  }
}

TEST(a_follower_that_needs_a_snapshot_counts_toward_the_quorum_check) {
  Server server = new_leader();
  acknowledge(server, 3, 1);
  server.next_to_apply();
  server.compact("state");
  situation = "S3 is down, and S2 has an empty log and rejects a request every 100 ticks";
  for (unsigned ticks = 0; ticks <= 2 * max_period; ticks += 100) {
    deliver(server, 2, 1, rejection_with_log_of(0));
    tick(server, 100);
  }
  expect("the role of S1, which has compacted its log", role_of(server), "leader");
}

TEST(the_quorum_check_needs_the_same_majorities_as_a_commit) {
  const Ids old_voters = {1, 2, 3};
  for (const Ids& voters : {Ids{1, 2}, Ids{2, 3}, Ids{1, 4, 5}, Ids{3, 4, 5}}) {
    Server changing = new_leader(old_voters);
    for (const ServerId id : {2U, 3U}) acknowledge(changing, id, 1);
    changing.change_voters(voters);
    for (const ServerId id : {4U, 5U}) acknowledge(changing, id, 1);
    const bool is_joint = voters.contains(4);
    for (unsigned bits = 0; bits < 32; bits += 2) {
      situation = "S1's change from { 1 2 3 } to " + Value(voters).text +
                  " is uncommitted, and only " + Value(subset(bits)).text + " reply";
      Server server = changing;
      for (unsigned ticks = 0; ticks <= 2 * max_period; ticks += 100) {
        for (const ServerId id : subset(bits)) acknowledge(server, id, 1);
        tick(server, 100);
      }
      const Ids reached = subset(bits + 1);
      expect("whether S1 still leads", server.role == Role::leader,
             has_majority(reached, voters) && (!is_joint || has_majority(reached, old_voters)));
    }
  }
}

inline unsigned ticks_of_next_leadership(Server server) {
  elect(server);
  unsigned ticks = 0;
  for (; ticks < long_wait && server.role == Role::leader; ++ticks) tick(server, 1);
  return ticks;
}

TEST(replies_from_an_earlier_term_do_not_pass_the_quorum_check) {
  Server server = new_leader();
  server.settings.election_timeout_min = 299;  // the period may be a random election timeout
  const unsigned period = ticks_of_next_leadership(server);
  expect_between("the ticks that S1 leads without a reply", period, 298, max_period + 50);
  acknowledge(server, 2, 1);
  tick(server, 100);
  expect_between("those ticks if it had a reply in its previous term as leader",
                 ticks_of_next_leadership(server), period - 4, period + 4);
}

SECTION(10, "Leadership transfer");

// Such a leader, like CockroachDB's, can abandon a transfer only while the target is behind.
inline bool steps_down_with_timeout_now() {
  const Unrecorded unrecorded;
  Server server = new_leader();
  server.transfer_leadership(3);
  return has(summary(acknowledge(server, 3, 1)), "TimeoutNow") && server.role == Role::follower;
}

TEST(a_transfer_waits_until_the_target_has_the_whole_log) {
  Cluster cluster;
  expect("transfer_leadership to itself", cluster.s(1).transfer_leadership(1), false);
  expect("transfer_leadership to a server that is no voter", cluster.s(1).transfer_leadership(7),
         false);
  cluster.down = {3};
  cluster.propose(2);
  cluster.settle();
  expect("transfer_leadership to S3", cluster.s(1).transfer_leadership(3), true);
  expect("what propose returns during the transfer", cluster.s(1).propose("x=1"), "none");
  cluster.settle();
  expect("the TimeoutNow messages while S3 is behind", cluster.count_sent("TimeoutNow", 3), 0);
  cluster.down.clear();
  cluster.tick(140);
  expect("the leaders 140 ticks after S3 returns", cluster.leaders(), Ids{3});
  cluster.s(3).transfer_leadership(1);
  cluster.settle();
  expect("whether S1 accepts a command after a transfer back",
         cluster.s(1).propose("x=1").has_value(), true);
}

TEST(the_target_gets_timeout_now_with_its_last_acknowledgment) {
  for (const ServerId target : {2U, 3U}) {
    Server server = new_leader({1, 2, 3, 4, 5});
    for (int i = 0; i < 2; ++i) server.propose("x=1");
    server.transfer_leadership(target);
    tick(server, 140);
    expect("whether S1 sends TimeoutNow while the target lacks one entry",
           has(summary(acknowledge(server, target, 2)), "TimeoutNow"), false);
    sent_to<TimeoutNow>(target, acknowledge(server, target, 3));
  }
}

TEST(only_an_election_for_a_transfer_overrides_a_working_leader) {
  Server server = server_with({1});
  const RequestPreVoteReply reply{.poll = next_poll(server), .vote_granted = true};
  expect("RequestVote::transfer after a poll",
         sent_to<RequestVote>(2, deliver(server, 2, 1, reply)).transfer, false);
  reply_to(server, 3, append_after(1, 1));
  expect("RequestVote::transfer after a TimeoutNow",
         sent_to<RequestVote>(2, deliver(server, 2, 3, TimeoutNow{})).transfer, true);
}

// S1 gets the configuration { 2 3 } from the leader S2, and learns that it is committed.
inline void commit_removal(Server& server) {
  AppendEntries request = append_after(1, 1, {1}, 2);
  request.entries[0] = {.term = 1, .configuration = Configuration{.voters = {2, 3}}};
  reply_to(server, 1, request);
}

// Chapter 5's rule holds for this chapter's ways to start an election too.
inline void expect_no_election(Server& server, ServerId sender, const Body& body) {
  const Term term = server.current_term;
  const Messages sent = deliver(server, sender, term, body);
  section_to_reread = Section{5, "Removing the leader"};
  expect("whether S1 asks for votes after " + type_of(body), asks_for_votes(sent), false);
  expect("its term", server.current_term, term);
  expect("its role", role_of(server), "follower");
  section_to_reread = {};
}

TEST(a_server_that_is_not_a_voter_starts_no_election_on_timeout_now) {
  situation = "the entry that removes S1 is committed";
  Server removed = server_with({1});
  commit_removal(removed);
  expect_no_election(removed, 2, TimeoutNow{});
  situation = "S1 follows the leader S2, but was not added yet";
  Server joining = new_server({});
  reply_to(joining, 1, append_after(0, 0));
  expect_no_election(joining, 2, TimeoutNow{});
}

TEST(a_removed_server_starts_no_election_with_late_pre_votes) {
  situation = "S1 starts a poll, and then learns that the entry that removes it is committed";
  Server server = server_with({1});
  const RequestPreVoteReply reply{.poll = next_poll(server), .vote_granted = true};
  commit_removal(server);
  for (const ServerId voter : {2U, 3U}) expect_no_election(server, voter, reply);
}

TEST(a_follower_with_a_working_leader_votes_for_the_target_of_a_transfer) {
  Server server = new_server({1, 2, 3, 4, 5});
  reply_to(server, 1, append_after(0, 0));
  situation = "a RequestVote with `transfer` set follows the leader's heartbeat";
  const RequestVote request{.last_log_index = 0, .last_log_term = 0, .transfer = true};
  expect("whether the follower grants its vote", grants(server, 3, 2, request), true);
}

TEST(a_transfer_to_a_dead_server_is_abandoned) {
  Cluster cluster;
  cluster.down = {3};
  if (steps_down_with_timeout_now()) cluster.propose(1);
  const Index last = cluster.s(1).last_index();
  cluster.s(1).transfer_leadership(3);
  cluster.tick(max_period + 10);
  expect("what propose returns two election timeouts into the transfer",
         cluster.s(1).propose("x=1"), last + 1);
  cluster.down.clear();
  cluster.tick(70);
  expect("the leaders after the target returns", cluster.leaders(), Ids{1});
}

TEST(a_transfer_is_abandoned_if_the_target_replies_but_never_takes_over) {
  for (Index match = 1; match <= (steps_down_with_timeout_now() ? 1U : 2U); ++match) {
    situation = "the target keeps acknowledging entry " + Value(match).text + " of 2";
    Server server = new_leader();
    server.propose("x=1");
    server.transfer_leadership(3);
    for (unsigned ticks = 0; ticks <= max_period; ticks += 50) {
      acknowledge(server, 3, match);
      tick(server, 50);
    }
    expect("what propose returns after two election timeouts", server.propose("x=2"), 3);
  }
}

TEST(a_pending_change_waits_for_the_end_of_a_transfer) {
  Cluster cluster;
  cluster.down = {2};
  cluster.tick(310);
  cluster.s(1).change_voters({1, 2});
  if (steps_down_with_timeout_now()) cluster.propose(1);
  const Index last = cluster.s(1).last_index();
  cluster.s(1).transfer_leadership(3);
  cluster.down = {3};
  cluster.tick(140);
  expect("the last index during the transfer", cluster.s(1).last_index(), last);
  cluster.tick(max_period);
  expect("the voters after the transfer fails", cluster.s(1).configuration().voters, Ids{1, 2});
}

SECTION(10, "Starting a poll");

TEST(the_messages_of_chapter_10_are_encoded) {
  expect_encoding(RequestVote{.last_log_index = 3, .last_log_term = 2, .transfer = true},
                  "RequestVote 3 2 1");
  expect_encoding(RequestPreVote{.poll = 7, .last_log_index = 3, .last_log_term = 2},
                  "RequestPreVote 7 3 2");
  expect_encoding(RequestPreVoteReply{.poll = 7, .vote_granted = true}, "RequestPreVoteReply 7 1");
  expect_encoding(TimeoutNow{}, "TimeoutNow");
}

}  // namespace chapter_tests
