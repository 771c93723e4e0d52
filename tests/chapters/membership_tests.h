#pragma once
// Chapter 5: membership changes.

#include "first_driver.h"
#include "short_logs.h"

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
  cluster.servers.emplace(id, make_server(id, {}));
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

// The entry at `position`, if there is one, adds a voter whose ID depends on the entry's term.
inline void check_voters_after(Server& server, Term term, const Terms& terms, Index position) {
  AppendEntries request = append_after(0, 0, terms);
  Ids voters = {1, 2, 3};
  if (position <= terms.size()) {
    voters.insert(static_cast<ServerId>(3 + terms[position - 1]));
    request.entries[position - 1].configuration = Configuration{.voters = voters};
  }
  reply_to(server, term, request);
  expect("the voters after the follower receives " + log_text(terms) +
             ", with a configuration at index " + Value(position).text,
         server.configuration().voters, voters);
}

TEST(the_configuration_follows_every_repair_of_a_short_log) {
  for_each_pair_of_logs([](const Terms& leader, const Terms& follower) {
    const Index common = common_prefix(leader, follower);
    if (common == leader.size()) return;
    for (Index before = 1; before <= 3; ++before) {
      for (Index after = 1; after <= 3; ++after) {
        if (before != after && std::min(before, after) <= common) continue;
        Server server = new_server();
        check_voters_after(server, 4, follower, before);
        check_voters_after(server, 5, leader, after);
      }
    }
  });
}

SECTION(5, "Joint consensus");

CHOICE_TEST(a_change_of_one_server_needs_no_joint_configuration) {
  for (const Ids& voters : {Ids{1, 2}, Ids{1, 2, 3, 4}}) {
    Cluster cluster;
    start_empty(cluster, 4);
    cluster.s(1).change_voters(voters);
    book_choice = "Only a change of several servers uses joint consensus.";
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
  cluster.s(2).start_election();
  expect("change_voters on a candidate", change(cluster.s(2), {1, 2}), "not_leader");
}

TEST(a_leader_gives_up_on_a_new_server_after_several_election_timeouts) {
  const unsigned ticks = change_timeout();
  book_choice = "The leader abandons a change after about ten election timeouts.";
  expect_between("the ticks that it waits for a new server", ticks, 600, long_wait - 1);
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
  cluster.tick(120 + retry_delay());
  expect("S4's voters after it starts", cluster.s(4).configuration().voters, Ids{1, 2, 3, 4});
  expect("S4's commit index", cluster.s(4).commit_index, 5);
}

TEST(each_new_server_needs_the_entries_from_before_the_change) {
  book_choice = "A new server has caught up when it has the entries from before the change.";
  for (const Index last : {1U, 3U}) {
    for (const ServerId slow : {4U, 5U}) {
      situation = "a leader with " + Value(last).text + " entries adds S4 and S5";
      Server server = new_leader();
      for (Index i = 1; i < last; ++i) server.propose("x=1");
      acknowledge(server, 2, last);
      server.change_voters({1, 2, 3, 4, 5});
      acknowledge(server, 9 - slow, last);
      acknowledge(server, slow, last - 1);
      expect("the voters while " + name_of(slow) + " lacks one", server.configuration().voters,
             Ids{1, 2, 3});
      server.propose("x=2");
      acknowledge(server, slow, last);
      expect("the voters when it lacks only a later one", server.configuration().voters,
             Ids{1, 2, 3, 4, 5});
    }
  }
}

TEST(a_second_attempt_forgets_what_a_new_server_has_acknowledged) {
  Cluster cluster;
  start_empty(cluster, 4);
  cluster.s(1).change_voters({1, 2, 3, 4, 5});
  cluster.tick(change_timeout() - 100);
  expect("another change_voters while the leader waits for S5", change(cluster.s(1), {1, 2}),
         "in_progress");
  cluster.tick_until([&] { return !cluster.s(1).pending_change; }, 200 + retry_delay());
  cluster.settle();
  cluster.propose(2);
  cluster.settle();
  expect("what S1 sends after a late reply from S4", summary(acknowledge(cluster.s(1), 4, 2)),
         "no message");
  cluster.s(4) = make_server(4, {});
  cluster.s(1).change_voters({1, 2, 3, 4});
  cluster.tick(60 + retry_delay());
  expect("S4's voters when it is added with an empty log", cluster.s(4).configuration().voters,
         Ids{1, 2, 3, 4});
}

TEST(a_rejection_skips_to_the_end_of_a_short_log) {
  Server follower = server_with({1, 1});
  const AppendEntriesReply rejection = reply_to(follower, 2, append_after(6, 1));
  expect("last_log_index in a rejection by a follower with 2 entries", rejection.last_log_index, 2);
  expect("last_log_index in its reply to a stale request",
         reply_to(follower, 1, append_after(6, 1)).last_log_index, 2);
  Server leader = server_with({1, 1, 1, 1, 1, 1});
  const auto request = sent_to<AppendEntries>(2, elect(leader));
  Messages retry = deliver(leader, 2, 2, reply_to(follower, 2, request));
  if (retry.empty()) retry = tick(leader, 50);
  book_choice = "After a rejection, the leader continues from the end of the follower's log.";
  expect("prev_log_index in the leader's next request",
         sent_to<AppendEntries>(2, retry).prev_log_index, 2);
}

SECTION(5, "Waiting for a reachable majority");

TEST(a_change_that_needs_a_dead_voter_is_abandoned) {
  for (const Ids& voters : {Ids{1, 2}, Ids{2}, Ids{2, 3}}) {
    Cluster cluster;
    cluster.down = {2};  // it has the whole log
    cluster.tick(310);
    cluster.s(1).change_voters(voters);
    cluster.tick(change_timeout());
    expect("the voters after a change to " + Value(voters).text + " while S2 is down",
           cluster.s(1).configuration().voters, Ids{1, 2, 3});
    cluster.propose(1);
    cluster.settle();
    expect("the commit index after another command", cluster.s(1).commit_index, 2);
    expect("another change_voters after the leader has given up", change(cluster.s(1), {1, 3}),
           "started");
    expect("the voters after removing the dead S2", cluster.s(1).configuration().voters, Ids{1, 3});
  }
}

TEST(a_change_continues_when_an_idle_voter_returns) {
  Cluster cluster;
  cluster.down = {2};
  cluster.tick(310);
  cluster.s(1).change_voters({1, 2});
  cluster.down.clear();
  cluster.tick(60);
  expect("the voters 60 ticks after S2 returns", cluster.s(1).configuration().voters, Ids{1, 2});
  expect("the commit index", cluster.s(1).commit_index, 2);
}

TEST(a_voter_counts_as_reachable_for_the_shortest_election_timeout) {
  Server server = new_leader();
  acknowledge(server, 3, 1);
  tick(server, 140);
  server.change_voters({1, 3});
  expect("the voters after a change that needs S3, 140 ticks after its reply",
         server.configuration().voters, Ids{1, 3});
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

TEST(a_commit_from_an_earlier_term_does_not_allow_a_change) {
  Server server = new_server();
  reply_to(server, 1, append_after(0, 0, {1, 1}, 2));
  elect(server);
  expect("change_voters when all but the no-op is committed", change(server, {1, 2}),
         "no_commit_in_this_term");
  server.propose("x=1");
  acknowledge(server, 2, 3);
  expect("change_voters when all but a later command is committed", change(server, {1, 2}),
         "started");
}

SECTION(5, "Removing a server");

TEST(a_removed_server_learns_of_its_removal_and_stays_quiet) {
  Cluster cluster;
  cluster.s(1).change_voters({1, 2});
  cluster.tick(60);
  book_choice = "The leader keeps sending to the servers that it removed last.";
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
  cluster.tick_until([&] { return cluster.leaders().contains(2); });
  expect("the leaders after the change", cluster.leaders(), Ids{2});
}

TEST(a_server_may_start_an_election_until_its_removal_is_committed) {
  Server server = new_server();
  receive_entry(server, configuration_entry({2, 3}));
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

TEST(a_server_with_a_working_leader_ignores_vote_requests) {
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
  tick(follower, 10);
  book_choice = "A follower ignores candidates for exactly election_timeout_min ticks.";
  expect("whether the follower votes after 150 ticks without a heartbeat",
         grants(follower, 3, 9, request), true);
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

TEST(a_server_votes_for_and_follows_a_server_outside_its_configuration) {
  situation = "S1 has the voters { 1 2 }, because it missed the entry that added S3";
  Server server = new_server({1, 2});
  expect("whether S1 votes for S3", grants(server, 3, 2, {.last_log_index = 2, .last_log_term = 1}),
         true);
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

SECTION(5, "Joint consensus");

TEST(a_joint_configuration_needs_both_majorities) {
  for (const Ids& first : {Ids{2, 3}, Ids{4, 5}}) {
    Server server = new_server();
    receive_entry(server, configuration_entry({1, 4, 5}, {1, 2, 3}));
    server.start_election();
    expect("the number of vote requests in a joint configuration",
           count_in(summary(server.outbox), "RequestVote to"), 4);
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
  cluster.tick(retry_delay() > 0 ? 60 : 0);
  cluster.settle();
  expect("the old voters during a change from { 1 2 3 } to { 1 4 5 }",
         cluster.s(1).configuration().old_voters, Ids{1, 2, 3});
  expect("the commit index while S2 and S3 are down", cluster.s(1).commit_index, 1);
  cluster.down.clear();
  cluster.tick(120 + retry_delay());
  expect("S4's voters after they return", cluster.s(4).configuration().voters, Ids{1, 4, 5});
  expect("S4's old voters", cluster.s(4).configuration().old_voters, Ids{});
  expect("S4's commit index", cluster.s(4).commit_index, 3);
}

TEST(a_server_of_either_half_of_a_joint_configuration_starts_elections) {
  for (const Entry& entry :
       {configuration_entry({4, 5}, {1, 2, 3}), configuration_entry({1, 2, 3}, {4, 5})}) {
    Server server = new_server({});
    receive_entry(server, entry, 1);
    server.start_election();
    expect("the number of S1's vote requests when the old voters are " +
               Value(entry.configuration->old_voters).text,
           count_in(summary(server.outbox), "RequestVote to"), 4);
  }
}

TEST(every_change_among_five_servers_finishes) {
  const unsigned first = 0b111;
  for (unsigned bits = 1; bits < 32; ++bits) {
    if (bits == first) continue;
    const Ids voters = subset(bits);
    situation = "S1 changes the voters from { 1 2 3 } to " + Value(voters).text;
    Cluster cluster;
    for (const ServerId id : {4U, 5U}) start_empty(cluster, id);
    cluster.s(1).change_voters(voters);
    cluster.tick(retry_delay() > 0 ? 140 : 70);  // less than an election timeout
    const bool is_joint = subset(bits ^ first).size() > 1;
    const Index last = is_joint ? 3 : 2;
    expect("the index of the last configuration, after a joint one only if several servers change",
           cluster.s(1).configuration_index(cluster.s(1).last_index()), last);
    expect("whether it is committed", cluster.s(1).commit_index >= last, true);
    expect("whether S1 still leads", cluster.leaders().contains(1), voters.contains(1));
    for (const ServerId id : subset(bits | first)) {
      expect(name_of(id) + "'s voters", cluster.s(id).configuration().voters, voters);
      expect(name_of(id) + "'s old voters", cluster.s(id).configuration().old_voters, Ids{});
    }
    for (const Message& message : cluster.sent) {
      expect("whether a server sends a message to itself", message.from == message.to, false);
    }
  }
}

SECTION(5, "The whole program");

TEST(a_command_does_not_make_the_leader_search_its_log) {
  Server server = server_with(std::vector<Term>(1000, 1));
  elect(server);
  server.propose("x=1");
  expect("the voters", server.configuration().voters, Ids{1, 2, 3});
  book_choice = "A command costs the same in a long log, with a cache and commit candidates.";
  expect("the last entry that configuration_cache has seen", server.configuration_cache.last_index,
         server.last_index());
  expect_between("the number of commit candidates in an uncommitted log of 1,002 entries",
                 server.commit_candidates().size(), 1, 3);
  expect("whether configuration_cache matches the log that it has just seen",
         server.configuration_cache.matches(server.log), true);
  expect("the indexes in the cache", server.configuration_cache.indexes.size(), 0);
}

TEST(a_follower_that_lost_entries_is_reported_and_gets_only_heartbeats) {
  Cluster cluster;
  cluster.propose(5);
  cluster.settle();
  const Server with_its_data = cluster.s(2);
  cluster.s(2) = make_server(2, {1, 2, 3});
  cluster.propose(5);
  cluster.settle();
  book_choice = "The leader reports a follower that has lost entries, and does not repair it.";
  expect("lost_entries after S2 loses its log", cluster.s(1).lost_entries, Ids{2});
  cluster.sent.clear();
  cluster.tick(1000);
  expect_between("the requests to S2 in 1000 ticks", cluster.count_sent("AppendEntries", 2), 19,
                 21);
  book_choice.clear();
  cluster.s(1).change_voters({1, 2});
  expect("the voters after a change that needs S2", cluster.s(1).configuration().voters,
         Ids{1, 2, 3});
  cluster.s(2) = with_its_data;
  cluster.tick(60 + retry_delay());
  expect("lost_entries after S2 gets its log back", cluster.s(1).lost_entries, Ids{});
  expect("S2's last index", cluster.s(2).last_index(), cluster.s(1).last_index());
}

TEST(a_follower_that_only_missed_entries_is_not_reported) {
  Cluster cluster;
  cluster.propose(5);
  cluster.lose_first_message_to(2);
  for (int i = 0; i < 10; ++i) {
    cluster.hop();
    expect("lost_entries after a request to S2 is lost", cluster.s(1).lost_entries, Ids{});
  }
}

TEST(a_follower_is_reported_only_while_its_log_is_too_short) {
  Server server = new_leader();
  for (int i = 0; i < 4; ++i) server.propose("x=1");
  for (Index last = 4; last > 0; --last) {
    acknowledge(server, 2, 3);
    expect("lost_entries after S2 acknowledges entry 3", server.lost_entries, Ids{});
    deliver(server, 2, 1, rejection_with_log_of(last));
    expect("lost_entries when S2 has acknowledged entry 3, and its log ends at " + Value(last).text,
           server.lost_entries, last < 3 ? Ids{2} : Ids{});
  }
  deliver(server, 2, 2, RequestVoteReply{});
  expect("lost_entries after S1 steps down", server.lost_entries, Ids{});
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
