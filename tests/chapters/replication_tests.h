#pragma once
// Chapter 3: log replication.

#include "programs.h"
#include "servers.h"

namespace chapter_tests {

SECTION(3, "AppendEntries");

TEST(only_a_leader_accepts_a_command) {
  Server server = new_server();
  expect("what propose returns on a follower", server.propose("x=1"), "none");
  expect("the follower's last index", server.last_index(), 0);
  elect(server);
  expect("what propose returns on the leader", server.propose("x=1"), no_op + 1);
  expect("the new entry's term", server.log.back().term, 1);
  expect("the new entry's command", server.log.back().command, "x=1");
}

TEST(a_leader_sends_a_new_entry_without_waiting_for_a_heartbeat) {
  Cluster cluster;
  cluster.propose(1);
  for (const ServerId follower : {2U, 3U}) {
    const auto request = sent_to<AppendEntries>(follower, cluster.in_flight);
    expect("the number of entries in the request", request.entries.size(), 1);
    expect("its prev_log_index", request.prev_log_index, no_op);
  }
}

SECTION(3, "The consistency check");

TEST(a_follower_appends_entries_that_continue_its_log) {
  Server server = server_with({1});
  const AppendEntriesReply reply = reply_to(server, 2, append_after(1, 1, {2, 2}));
  expect("whether the follower accepts entries 2 and 3", reply.success, true);
  expect("the match index in its reply", reply.match_index, 3);
  expect("the terms in its log", terms_of(server), "1 2 2");
}

TEST(a_follower_rejects_entries_that_would_leave_a_gap) {
  Server server = server_with({1});
  expect("whether a follower with one entry accepts entry 3",
         reply_to(server, 1, append_after(2, 1, {1})).success, false);
  expect("the terms in its log", terms_of(server), "1");
}

TEST(a_follower_rejects_entries_if_the_previous_term_differs) {
  Server server = server_with({1, 1});
  expect("whether a follower whose entry 2 has term 1 accepts prev_log_term 2",
         reply_to(server, 3, append_after(2, 2, {3})).success, false);
  expect("the leader that it knows after the rejection", server.leader, 2);
}

TEST(a_follower_rejects_entries_from_an_old_leader) {
  Server server = server_with({1, 3});
  expect("whether a follower in term 3 accepts a request of term 2",
         reply_to(server, 2, append_after(1, 1, {2})).success, false);
  expect("the terms in its log", terms_of(server), "1 3");
}

SECTION(3, "Tracking followers: next_index and match_index");

TEST(a_new_leader_guesses_that_its_followers_have_its_log) {
  Server server = server_with({1, 1, 2});
  const auto request = sent_to<AppendEntries>(2, elect(server));
  expect("prev_log_index in the first request of a leader with 3 entries", request.prev_log_index,
         3);
  expect("its prev_log_term", request.prev_log_term, 2);
}

TEST(a_leader_does_not_resend_acknowledged_entries) {
  Server server = new_leader();
  for (int i = 0; i < 3; ++i) server.propose("x=1");
  acknowledge(server, 2, server.last_index());
  acknowledge(server, 2, 1);
  const auto heartbeat = sent_to<AppendEntries>(2, tick(server, 50));
  expect("the entries in a heartbeat after S2 has acknowledged all, and an older reply came late",
         heartbeat.entries.size(), 0);
  expect("its prev_log_index", heartbeat.prev_log_index, server.last_index());
}

TEST(a_follower_catches_up_in_requests_of_limited_size) {
  Cluster cluster;
  cluster.s(1).settings.max_entries_per_message = 4;
  cluster.down = {2};
  cluster.propose(20);
  cluster.settle();
  cluster.down.clear();
  cluster.tick(80);
  expect("S2's last index, 80 ticks after it returns", cluster.s(2).last_index(), no_op + 20);
  for (const Message& message : cluster.sent) {
    const auto* request = std::get_if<AppendEntries>(&message.body);
    if (request == nullptr) continue;
    expect_between("the entries in a request, with a limit of 4", request->entries.size(), 0, 4);
  }
}

SECTION(3, "Backing up one entry at a time");

TEST(a_leader_repairs_logs_that_diverge) {
  Cluster cluster;
  cluster.s(1) = server_with({1, 1, 4, 4, 5});
  cluster.s(2) = server_with({1, 1, 2, 2, 3, 3, 3});
  cluster.s(2).id = 2;
  cluster.s(3) = Server(3, {1, 2, 3}, 3);
  cluster.s(1).start_election();
  cluster.settle();
  cluster.propose(1);
  cluster.settle();
  expect("the terms in S2's log, which had other entries", terms_of(cluster.s(2)),
         terms_of(cluster.s(1)));
  expect("the terms in S3's log, which was empty", terms_of(cluster.s(3)), terms_of(cluster.s(1)));
}

SECTION(3, "Truncation and late messages");

TEST(a_conflict_removes_the_entry_and_all_after_it) {
  Server server = server_with({1, 1, 1});
  reply_to(server, 2, append_after(1, 1, {2}));
  expect("the terms in the log 1 1 1 after a new entry 2 of term 2", terms_of(server), "1 2");
}

TEST(a_late_request_removes_nothing) {
  Server server = server_with({1, 1, 1});
  const AppendEntriesReply reply = reply_to(server, 1, append_after(0, 0, {1}));
  expect("the terms in the log 1 1 1 after entry 1 arrives again", terms_of(server), "1 1 1");
  expect("the match index in the reply", reply.match_index, 1);
}

SECTION(3, "The leader's commit index");

TEST(an_entry_is_committed_once_a_majority_has_it) {
  Server server = new_leader({1, 2, 3, 4, 5});
  server.propose("x=1");
  server.propose("x=2");
  const Index last = server.last_index();
  acknowledge(server, 2, last);
  expect("the commit index when 2 of 5 servers have the entries", server.commit_index, 0);
  acknowledge(server, 3, last - 1);
  expect("the commit index when a third has all but the last", server.commit_index, last - 1);
  acknowledge(server, 4, last);
  expect("the commit index when 3 of 5 have them all", server.commit_index, last);
}

TEST(a_cluster_of_one_commits_alone) {
  Server server = new_leader({1});
  server.propose("x=1");
  take_outbox(server);
  expect("the only server's commit index after a command", server.commit_index, no_op + 1);
}

TEST(acknowledgments_from_an_earlier_term_do_not_count) {
  Server server = new_leader({1, 2, 3, 4, 5});
  for (int i = 0; i < 5; ++i) server.propose("x=1");
  acknowledge(server, 5, 5);
  deliver(server, 2, 2, append_after(0, 0, {2}));
  elect(server);
  server.propose("x=2");
  acknowledge(server, 2, server.last_index());
  expect("the commit index when S5 has acknowledged only entries that were since overwritten",
         server.commit_index, 0);
}

SECTION(3, "The follower's commit index");

TEST(a_follower_commits_only_entries_that_match_the_leader) {
  Server server = server_with({1, 1, 1});
  reply_to(server, 2, append_after(1, 1, {}, 3));
  expect("the commit index after prev_log_index 1 and leader_commit 3", server.commit_index, 1);
  reply_to(server, 2, append_after(3, 1, {}, 2));
  expect("the commit index after prev_log_index 3 and leader_commit 2", server.commit_index, 2);
  reply_to(server, 2, append_after(1, 1, {}, 1));
  expect("the commit index after a late request", server.commit_index, 2);
}

TEST(heartbeats_carry_the_commit_index) {
  Cluster cluster;
  cluster.propose(2);
  cluster.tick(60);
  expect("S3's commit index after the next heartbeat", cluster.s(3).commit_index, no_op + 2);
}

SECTION(3, "Applying entries");

TEST(committed_entries_are_applied_once_and_in_order) {
  Server server = server_with({1, 2, 3});
  reply_to(server, 3, append_after(3, 3, {}, 2));
  for (Index index = 1; index <= 2; ++index) {
    const std::optional<Entry> entry = server.next_to_apply();
    expect("whether next_to_apply returns a committed entry", entry.has_value(), true);
    expect("that entry's term, in the log 1 2 3", entry.value_or(Entry{}).term, index);
    expect("last_applied", server.last_applied, index);
  }
  expect("whether it returns an uncommitted entry", server.next_to_apply().has_value(), false);
}

#if CHAPTER <= 4
SECTION(3, "The whole program");

PROGRAM_TEST(main_gives_the_seat_to_the_first_booking) {
  const std::string output = run_main();
  expect_part("the output of main.cpp", output, "book 7A Ada: ok");
  expect_part("the output of main.cpp", output, "book 7A Bob: taken");
}
#endif

}  // namespace chapter_tests
