#pragma once
// Chapter 5: servers that are leaving or joining, and the votes that they request and grant.

#include "membership_tests.h"

namespace chapter_tests {

SECTION(5, "Removing a server");

CHOICE_TEST(a_removed_server_learns_of_its_removal_and_stays_quiet) {
  Cluster cluster;
  cluster.s(1).change_voters({1, 2});
  cluster.propose(1);
  cluster.tick(60);
  expect("the voters that S2 knows", cluster.s(2).configuration().voters, Ids{1, 2});
  expect("S2's commit index", cluster.s(2).commit_index, 3);
  book_choice = "The leader keeps sending to the servers that it removed last.";
  expect("the voters that the removed S3 knows", cluster.s(3).configuration().voters, Ids{1, 2});
  expect_between("S3's commit index", cluster.s(3).commit_index, 2, 3);
  book_choice.clear();
  expect("what S3 sends in 1000 ticks alone", summary(tick(cluster.s(3), 1000)), "no message");
}

TEST(a_server_that_was_not_added_yet_starts_no_election) {
  Server server = new_server({});
  expect("what a server without voters sends", summary(tick(server, 1000)), "no message");
  expect("its term", server.current_term, 0);
}

SECTION(5, "Removing the leader");

TEST(a_leader_steps_down_once_its_removal_is_committed) {
  Cluster cluster({1, 2});
  cluster.s(1).change_voters({2});
  cluster.end_turn(cluster.s(1));
  expect("the commit index before S2 has the entry that removes S1", cluster.s(1).commit_index, 1);
  expect("S1's role until then", role_of(cluster.s(1)), "leader");
  cluster.settle();
  cluster.tick_until([&] { return cluster.leaders().contains(2); });
  expect("the leaders after the change", cluster.leaders(), Ids{2});
}

CHOICE_TEST(a_server_may_start_an_election_until_its_removal_is_committed) {
  Server voter = new_server();
  receive_entry(voter, configuration_entry({1, 3}));
  expect("whether a voter asks for votes", asks_for_votes(tick(voter, 1000)), true);
  Server server = new_server();
  receive_entry(server, configuration_entry({2, 3}));
  book_choice =
      "A server starts elections until its removal is committed. If it did not, a\n"
      "cluster of two could be left without a leader when the leader removes itself.";
  expect("whether S1 asks for votes while its removal is uncommitted",
         asks_for_votes(tick(server, 1000)), true);
}

TEST(the_last_two_configurations_decide_whether_a_server_starts_an_election) {
  for (unsigned bits = 0; bits < 8; ++bits) {
    const Ids with_s1 = subset(bits);
    for (Index commit = 2; commit <= 4; ++commit) {
      situation = "entries 1 to 3 are configurations, S1 is in those at " + Value(with_s1).text +
                  ", and the commit index is " + Value(commit).text;
      AppendEntries request = append_after(0, 0, {1, 1, 1, 1}, commit);
      for (unsigned i = 1; i <= 3; ++i) {
        request.entries[i - 1] =
            configuration_entry(with_s1.contains(i) ? Ids{1, 2, 3} : Ids{2, 3});
      }
      if (commit < 4) request.entries.pop_back();
      Server server = new_server();
      reply_to(server, 1, request);
      const bool expected = with_s1.contains(3) || (with_s1.contains(2) && commit < 3);
      expect("whether S1 asks for votes", asks_for_votes(tick(server, 1000)), expected);
      if (!expected) expect("its role", role_of(server), "follower");
    }
  }
}

SECTION(5, "Disruptive servers");

DIRECT_TEST(a_server_with_a_working_leader_ignores_vote_requests) {
  const RequestVote request{.last_log_index = 9, .last_log_term = 9};
  Server follower = new_server();
  reply_to(follower, 1, append_after(0, 0));
  tick(follower, 140);
  deliver(follower, 3, 9, request);
  expect("a follower's term after a RequestVote of term 9, 140 ticks after a heartbeat",
         follower.current_term, 1);
  Server leader = new_leader();
  deliver(leader, 3, 9, request);
  expect("a leader's role after that request", role_of(leader), "leader");
}

CHOICE_TEST(a_follower_votes_again_after_the_shortest_election_timeout) {
  Server follower = new_server();
  reply_to(follower, 1, append_after(0, 0));
  Server timed_out = follower;
  ticks_until_it_sends(timed_out);
  expect("whether a server votes after its timeout", grants(timed_out, 3, 9), true);
  tick(follower, 150);
  book_choice = "A follower ignores candidates for exactly election_timeout_min ticks.";
  expect("whether the follower votes after 150 ticks without a heartbeat", grants(follower, 3, 9),
         true);
}

TEST(a_joining_server_votes_after_its_leader_dies) {
  Server server = new_server({});
  reply_to(server, 1, append_after(0, 0));
  tick(server, 150);
  for (Term term = 2; term < 12; ++term) {
    Server copy = server;
    expect("whether a joining server votes for a candidate, long after the last heartbeat",
           grants(copy, 3, term), true);
    tick(server, 50);
  }
}

CHOICE_TEST(a_server_votes_for_and_follows_a_server_outside_its_configuration) {
  const RequestVote request{.last_log_index = 2, .last_log_term = 1};
  Server server = new_server({1, 2});
  Server copy = server;
  expect("whether S1 votes for a voter with a longer log", grants(copy, 2, 2, request), true);
  situation = "S1 has the voters { 1 2 }, because it missed the entry that added S3";
  book_choice =
      "A server votes without consulting its configuration. If it did not, a\n"
      "server that missed a change could deny a vote that the cluster needs.";
  expect("whether S1 votes for S3", grants(server, 3, 2, request), true);
  book_choice.clear();
  deliver(server, 3, 2, append_after(2, 1));
  expect("S1's leader after a heartbeat from S3", server.leader, 3);
}

// Even a server whose removal is committed may have been added again.
TEST(a_vote_does_not_depend_on_the_voters_configuration) {
  for (const Entry& entry :
       {configuration_entry({1, 2}), configuration_entry({2, 3}), configuration_entry({1, 2, 3, 4}),
        configuration_entry({2, 4}, {1, 2, 3})}) {
    for (const Index commit : {0U, 1U}) {
      situation = "S1's last entry changes the voters from { 1 2 3 } to " +
                  Value(entry.configuration->voters).text + ", and S3 has a longer log";
      Server server = new_server();
      receive_entry(server, entry, commit);
      tick(server, 150);
#if CHAPTER >= 10
      const RequestPreVote request{.poll = 7, .last_log_index = 3, .last_log_term = 1};
      expect("whether S1 grants S3 a pre-vote",
             sent_to<RequestPreVoteReply>(3, deliver(server, 3, 1, request)).vote_granted, true);
#endif
      expect("whether S1 votes for S3",
             grants(server, 3, 5, {.last_log_index = 3, .last_log_term = 1}), true);
    }
  }
}

}  // namespace chapter_tests
