#pragma once
// Chapter 5: membership changes.

#include "programs.h"
#include "servers.h"

namespace chapter_tests {

inline std::string change(Server& server, const Ids& voters) {
  const ChangeResult result = server.change_voters(voters);
  if (result == ChangeResult::started) return "started";
  if (result == ChangeResult::not_leader) return "not_leader";
  if (result == ChangeResult::no_voters) return "no_voters";
  if (result == ChangeResult::in_progress) return "in_progress";
  return result == ChangeResult::no_commit_in_this_term ? "no_commit_in_this_term" : "another";
}

inline void start_empty(Cluster& cluster, ServerId id) {
  cluster.servers.emplace(id, Server(id, {}, id));
}

inline Entry configuration_entry(const Ids& voters, const Ids& old_voters = {}) {
  return {.term = 1, .configuration = Configuration{.voters = voters, .old_voters = old_voters}};
}

// S1 receives this entry as entry 1, from the leader S2.
inline void receive_entry(Server& server, const Entry& entry, Index commit = 0) {
  AppendEntries request = append_after(0, 0, {}, commit);
  request.entries = {entry};
  reply_to(server, 1, request);
}

SECTION(5, "Configuration entries");

TEST(only_voters_count_toward_a_majority) {
  Server server = new_server();
  server.start_election();
  vote_for(server, 7);
  expect("S1's role after a vote from S7, which is not a voter", role_of(server), "candidate");
}

SECTION(5, "When a configuration takes effect");

TEST(a_server_uses_the_latest_configuration_in_its_log) {
  Server server = new_server();
  expect("the first voters", server.configuration().voters, Ids{1, 2, 3});
  receive_entry(server, configuration_entry({1, 2, 3, 4}));
  expect("the voters after an uncommitted entry adds S4", server.configuration().voters,
         Ids{1, 2, 3, 4});
  reply_to(server, 2, append_after(0, 0, {2}));
  expect("the voters after that entry is overwritten", server.configuration().voters, Ids{1, 2, 3});
}

// This comes early, because the tests of catching up would blame their own section.
SECTION(5, "Joint consensus");

TEST(a_change_of_one_server_needs_no_joint_configuration) {
  for (const Ids& voters : {Ids{1, 2}, Ids{1, 2, 3, 4}}) {
    Cluster cluster;
    start_empty(cluster, 4);
    cluster.s(1).change_voters(voters);
    for (int i = 0; i < 10; ++i) {
      expect("the old voters during a change from { 1 2 3 } to " + Value(voters).text,
             cluster.s(1).configuration().old_voters, Ids{});
      cluster.hop();
    }
  }
}

SECTION(5, "Catching up a new server");

TEST(only_a_leader_starts_a_change) {
  Cluster cluster;
  expect("change_voters on a follower", change(cluster.s(2), {1, 2}), "not_leader");
  expect("change_voters without voters", change(cluster.s(1), {}), "no_voters");
}

TEST(a_new_server_becomes_a_voter_after_it_has_caught_up) {
  Cluster cluster;
  cluster.propose(3);
  cluster.settle();
  start_empty(cluster, 4);
  cluster.down = {4};
  expect("change_voters to add S4", change(cluster.s(1), {1, 2, 3, 4}), "started");
  cluster.tick(100);
  expect("the voters while S4 is down", cluster.s(1).configuration().voters, Ids{1, 2, 3});
  expect("a second change_voters meanwhile", change(cluster.s(1), {1, 2}), "in_progress");
  cluster.down.clear();
  cluster.tick(120);
  expect("S4's voters after it starts", cluster.s(4).configuration().voters, Ids{1, 2, 3, 4});
  expect("S4's commit index", cluster.s(4).commit_index, 5);
}

TEST(a_rejection_skips_to_the_end_of_a_short_log) {
  Server follower = server_with({1, 1});
  const AppendEntriesReply rejection = reply_to(follower, 2, append_after(6, 1));
  expect("last_log_index in a rejection by a follower with 2 entries", rejection.last_log_index, 2);
  expect("last_log_index in its reply to a stale request",
         reply_to(follower, 1, append_after(6, 1)).last_log_index, 2);
  Server leader = server_with({1, 1, 1, 1, 1, 1});
  elect(leader);
  expect("prev_log_index in the leader's next request",
         sent_to<AppendEntries>(2, deliver(leader, 2, 2, rejection)).prev_log_index, 2);
}

SECTION(5, "Waiting for a reachable majority");

TEST(a_change_that_needs_a_dead_voter_is_abandoned) {
  for (const Ids& voters : {Ids{1, 2}, Ids{2}, Ids{2, 3}}) {
    Cluster cluster;
    cluster.down = {2};  // it has the whole log
    cluster.tick(150);
    cluster.s(1).change_voters(voters);
    cluster.tick(1500);
    expect("the voters after a change to " + Value(voters).text + " while S2 is down",
           cluster.s(1).configuration().voters, Ids{1, 2, 3});
    cluster.propose(1);
    cluster.settle();
    expect("the commit index after another command", cluster.s(1).commit_index, 2);
    expect("another change_voters, 1500 ticks later", change(cluster.s(1), {1, 3}), "started");
    expect("the voters after removing the dead S2", cluster.s(1).configuration().voters, Ids{1, 3});
  }
}

TEST(a_change_continues_when_an_idle_voter_returns) {
  Cluster cluster;
  cluster.down = {2};
  cluster.tick(150);
  cluster.s(1).change_voters({1, 2});
  cluster.down.clear();
  cluster.tick(60);
  expect("the voters 60 ticks after S2 returns", cluster.s(1).configuration().voters, Ids{1, 2});
  expect("the commit index", cluster.s(1).commit_index, 2);
}

TEST(a_leader_that_steps_down_drops_its_pending_change) {
  Server server = new_leader();
  acknowledge(server, 2, 1);
  server.change_voters({1, 2, 3, 4});
  deliver(server, 2, 2, AppendEntriesReply{});
  elect(server);
  acknowledge(server, 2, 2);
  expect("change_voters in S1's next term as leader", change(server, {1, 2}), "started");
}

SECTION(5, "One change at a time");

TEST(a_change_waits_until_the_previous_one_is_committed) {
  Cluster cluster({1, 2, 3, 4, 5});
  expect("the first change_voters", change(cluster.s(1), {1, 2, 3, 4}), "started");
  expect("a second one before the first commits", change(cluster.s(1), {1, 2, 3}), "in_progress");
  cluster.settle();
  expect("a second one after the first commits", change(cluster.s(1), {1, 2, 3}), "started");
}

SECTION(5, "The 2015 bug");

TEST(a_new_leader_commits_an_entry_before_it_starts_a_change) {
  Server server = new_leader();
  expect("change_voters before the no-op commits", change(server, {1, 2}),
         "no_commit_in_this_term");
  acknowledge(server, 2, 1);
  expect("change_voters after the no-op commits", change(server, {1, 2}), "started");
}

SECTION(5, "Removing a server");

TEST(a_removed_server_learns_of_its_removal_and_stays_quiet) {
  Cluster cluster;
  cluster.s(1).change_voters({1, 2});
  cluster.tick(60);
  expect("the voters that the removed S3 knows", cluster.s(3).configuration().voters, Ids{1, 2});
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
  cluster.tick(700);
  expect("the leaders after the change", cluster.leaders(), Ids{2});
}

TEST(a_server_may_start_an_election_until_its_removal_is_committed) {
  Server server = new_server();
  receive_entry(server, configuration_entry({2, 3}));
  expect("whether S1 asks for votes while its removal is uncommitted", !tick(server, 300).empty(),
         true);
}

SECTION(5, "Disruptive servers");

TEST(a_server_with_a_working_leader_ignores_vote_requests) {
  const RequestVote request{.last_log_index = 9, .last_log_term = 9};
  Server follower = new_server();
  reply_to(follower, 1, append_after(0, 0));
  deliver(follower, 3, 9, request);
  expect("a follower's term after a RequestVote of term 9", follower.current_term, 1);
  Server leader = new_leader();
  deliver(leader, 3, 9, request);
  expect("a leader's role after that request", role_of(leader), "leader");
  tick(follower, 150);
  expect("whether the follower votes after 150 ticks without a heartbeat",
         grants(follower, 3, 9, request), true);
}

TEST(a_joining_server_votes_after_its_leader_dies) {
  Server server = new_server({});
  reply_to(server, 1, append_after(0, 0));
  tick(server, 150);
  for (Term term = 2; term < 12; ++term) {
    Server copy = server;
    expect("what a joining server sends to a candidate, long after the last heartbeat",
           summary(deliver(copy, 3, term, RequestVote{})), "RequestVoteReply to S3");
    tick(server, 50);
  }
}

SECTION(5, "Joint consensus");

TEST(a_joint_configuration_needs_both_majorities) {
  for (const Ids& first : {Ids{2, 3}, Ids{4, 5}}) {
    Server server = new_server();
    receive_entry(server, configuration_entry({1, 4, 5}, {1, 2, 3}));
    server.start_election();
    expect("the number of vote requests in a joint configuration", server.outbox.size(), 4);
    for (const ServerId voter : first) vote_for(server, voter);
    expect("S1's role between { 1 2 3 } and { 1 4 5 }, with the votes of " + Value(first).text,
           role_of(server), "candidate");
    vote_for(server, first.contains(2) ? 4 : 2);
    expect("its role with both majorities", role_of(server), "leader");
  }
}

TEST(a_change_of_several_servers_goes_through_a_joint_configuration) {
  Cluster cluster;
  start_empty(cluster, 4);
  start_empty(cluster, 5);
  cluster.down = {2, 3};
  cluster.s(1).change_voters({1, 4, 5});
  cluster.settle();
  expect("the old voters during a change from { 1 2 3 } to { 1 4 5 }",
         cluster.s(1).configuration().old_voters, Ids{1, 2, 3});
  expect("the commit index while S2 and S3 are down", cluster.s(1).commit_index, 1);
  cluster.down.clear();
  cluster.tick(120);
  expect("S4's voters after they return", cluster.s(4).configuration().voters, Ids{1, 4, 5});
  expect("S4's old voters", cluster.s(4).configuration().old_voters, Ids{});
  expect("S4's commit index", cluster.s(4).commit_index, 3);
}

SECTION(5, "Keeping long logs fast");

TEST(a_command_does_not_make_the_leader_search_its_log) {
  Server server = server_with(std::vector<Term>(1000, 1));
  elect(server);
  server.propose("x=1");
  expect("the voters", server.configuration().voters, Ids{1, 2, 3});
  expect("the last entry that configuration_cache has seen", server.configuration_cache.last_index,
         server.last_index());
  expect("the number of commit candidates in an uncommitted log of 1,002 entries",
         server.commit_candidates().size(), 1);
}

SECTION(5, "Noticing a lost disk");

TEST(a_follower_that_lost_entries_is_reported_and_gets_only_heartbeats) {
  Cluster cluster;
  cluster.propose(5);
  cluster.settle();
  const Server with_its_data = cluster.s(2);
  cluster.s(2) = Server(2, {1, 2, 3}, 2);
  cluster.propose(5);
  cluster.settle();
  expect("lost_entries after S2 loses its log", cluster.s(1).lost_entries, Ids{2});
  cluster.sent.clear();
  cluster.tick(1000);
  expect("the requests to S2 in 1000 ticks", cluster.count_sent("AppendEntries", 2), 20);
  cluster.s(1).change_voters({1, 2});
  expect("the voters after a change that needs S2", cluster.s(1).configuration().voters,
         Ids{1, 2, 3});
  cluster.s(2) = with_its_data;
  cluster.tick(60);
  expect("lost_entries after S2 gets its log back", cluster.s(1).lost_entries, Ids{});
  expect("S2's last index", cluster.s(2).last_index(), cluster.s(1).last_index());
}

TEST(a_follower_that_only_missed_entries_is_not_reported) {
  Cluster cluster;
  cluster.propose(5);
  cluster.in_flight.erase(cluster.in_flight.begin());
  for (int i = 0; i < 10; ++i) {
    cluster.hop();
    expect("lost_entries after a request to S2 is lost", cluster.s(1).lost_entries, Ids{});
  }
}

#if CHAPTER == 5
SECTION(5, "Replacing the dead server");

PROGRAM_TEST(main_changes_the_voters) {
  const std::string output = run_main();
  expect_part("the output of main.cpp", output, "finishes the change");
  expect_part("the output of main.cpp", output, "S4 applies");
  expect_part("the output of main.cpp", output, "book 7A Bob: taken");
}
#endif

}  // namespace chapter_tests
