#pragma once
// Chapter 3: log replication.

#include "first_driver.h"
#include "short_logs.h"

namespace chapter_tests {

SECTION(3, "AppendEntries");

DIRECT_TEST(only_a_leader_accepts_a_command) {
  Server server = new_server();
  expect("what propose returns on a follower", server.propose("x=1"), "none");
  expect("the follower's last index", server.last_index(), 0);
  Server candidate = server;
  candidate.start_election();
  expect("what propose returns on a candidate", candidate.propose("x=1"), "none");
  elect(server);
  expect("what propose returns on the leader", server.propose("x=1"), no_ops() + 1);
  expect("the new entry's term", server.log.back().term, 1);
  expect("the new entry's command", server.log.back().command, "x=1");
}

CHOICE_TEST(a_leader_sends_a_new_entry_without_waiting_for_a_heartbeat) {
  Cluster cluster;
  cluster.propose(1);
  // From chapter 13 on, a mistake in flush or in probing is the likelier cause.
  if (CHAPTER < 13 && cluster.in_flight.empty() && cluster.s(1).last_index() > no_ops()) {
    book_choice = "The leader sends each new entry at once, and not with its next heartbeat.";
  }
  for (const ServerId follower : {2U, 3U}) {
    const auto request = sent_to<AppendEntries>(follower, cluster.in_flight);
    expect("the number of entries in the request", request.entries.size(), 1);
    expect("its prev_log_index", request.prev_log_index, no_ops());
  }
}

SECTION(3, "Accepting entries");

DIRECT_TEST(a_follower_appends_entries_that_continue_its_log) {
  Server server = server_with({1});
  const AppendEntriesReply reply = reply_to(server, 2, append_after(1, 1, {2, 2}));
  expect("whether the follower accepts entries 2 and 3", reply.success, true);
  expect("the match index in its reply", reply.match_index, 3);
  expect("the terms in its log", terms_of(server), "1 2 2");
}

DIRECT_TEST(a_follower_rejects_entries_that_would_leave_a_gap) {
  Server server = server_with({1});
  expect("whether a follower with one entry accepts entry 3",
         reply_to(server, 1, append_after(2, 1, {1})).success, false);
  expect("the terms in its log", terms_of(server), "1");
}

SECTION(3, "The consistency check");

DIRECT_TEST(a_follower_rejects_entries_if_the_previous_term_differs) {
  Server server = server_with({1, 1});
  expect("whether a follower whose entry 2 has term 1 accepts prev_log_term 2",
         reply_to(server, 3, append_after(2, 2, {3})).success, false);
  expect("the leader that it knows after the rejection", server.leader, 2);
}

SECTION(3, "Accepting entries");

DIRECT_TEST(a_rejected_request_still_counts_as_a_heartbeat) {
  for (const Index prev : {2U, 3U}) {
    situation =
        "the log has the terms 1 1, prev_log_term is 2 and prev_log_index is " + Value(prev).text;
    Server server = server_with({1, 1});
    expect("whether a follower times out while it rejects the leader's requests",
           times_out_despite(server, 2, append_after(prev, 2)), false);
    server.start_election();
    reply_to(server, 2, append_after(prev, 2));
    expect("a candidate's role after it rejects a request of its term", role_of(server),
           "follower");
  }
}

SECTION(3, "Tracking followers: next_index and match_index");

DIRECT_TEST(a_follower_rejects_entries_from_an_old_leader) {
  Server server = server_with({1, 3});
  expect("whether a follower in term 3 accepts a request of term 2",
         reply_to(server, 2, append_after(1, 1, {2})).success, false);
  expect("the terms in its log", terms_of(server), "1 3");
}

TEST(a_new_leader_guesses_that_its_followers_have_its_log) {
  Server server = server_with({1, 1, 2});
  const auto request = sent_to<AppendEntries>(2, elect(server));
  book_choice = "Each next_index starts just after the end of the leader's log.";
  expect_between("prev_log_index in the first request of a leader with 3 entries",
                 request.prev_log_index, 3, 3 + no_ops());
  book_choice.clear();
  expect("its prev_log_term", request.prev_log_term, server.log[request.prev_log_index].term);
}

CHOICE_TEST(a_follower_that_is_behind_gets_more_entries_with_each_acknowledgment) {
  Cluster cluster;
  cluster.s(1).settings.max_entries_per_message = 1;
  cluster.down = {2};
  cluster.propose(4);
  cluster.settle();
  cluster.down.clear();
  cluster.tick_until([&] { return cluster.s(2).last_index() > no_ops(); }, 1000);
  cluster.settle();
  const Index at_once = cluster.s(2).last_index();
  cluster.tick(500);
  expect("S2's last index, long after it returns", cluster.s(2).last_index(), no_ops() + 4);
  book_choice = "After an acknowledgment, the leader sends the remaining entries at once.";
  expect("S2's last index before the next heartbeat", at_once, no_ops() + 4);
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

TEST(a_late_acknowledgment_does_not_lower_the_match_index) {
  Server leader = new_leader({1, 2, 3, 4, 5});
  for (int i = 0; i < 3; ++i) leader.propose("x=1");
  const Index last = leader.last_index();
  acknowledge(leader, 2, last);
  Server without_late_reply = leader;
  acknowledge(without_late_reply, 3, last);
  for (Index late = 0; late < last; ++late) {
    situation = "S2 has acknowledged all " + Value(last).text +
                " entries, and then its older reply with match_index " + Value(late).text +
                " arrives";
    Server server = leader;
    acknowledge(server, 2, late);
    acknowledge(server, 3, last);
    expect("the commit index once S3 has them all too, which makes 3 of 5", server.commit_index,
           without_late_reply.commit_index);
  }
}

TEST(only_a_leader_acts_on_replies) {
  Server server = new_leader();
  for (int i = 0; i < 3; ++i) server.propose("x=1");
  deliver(server, 2, 2, RequestVoteReply{});
  for (int i = 0; i < 2; ++i) {
    situation = "a former leader is now a " + role_of(server);
    expect("what it sends after an acknowledgment", summary(acknowledge(server, 2, 1)),
           "no message");
    expect("its commit index", server.commit_index, 0);
    server.start_election();
  }
}

TEST(a_follower_catches_up_in_requests_of_limited_size) {
  expect("whether the default max_entries_per_message is above 0",
         Settings{}.max_entries_per_message > 0, true);
  Cluster cluster;
  cluster.s(1).settings.max_entries_per_message = 4;
  cluster.down = {2};
  cluster.propose(20);
  cluster.settle();
  cluster.down.clear();
  cluster.tick(120 + retry_delay());
  expect("S2's last index after it returns", cluster.s(2).last_index(), no_ops() + 20);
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
  cluster.s(3) = make_server(3, {1, 2, 3});
  cluster.s(1).start_election();
  cluster.settle();
  cluster.propose(1);
  cluster.tick(retry_delay());
  cluster.settle();
  expect("the terms in S2's log, which had other entries", terms_of(cluster.s(2)),
         terms_of(cluster.s(1)));
  expect("the terms in S3's log, which was empty", terms_of(cluster.s(3)), terms_of(cluster.s(1)));
}

SECTION(3, "Conflicting entries");

DIRECT_TEST(a_conflict_removes_the_entry_and_all_after_it) {
  Server server = server_with({1, 1, 1});
  reply_to(server, 2, append_after(1, 1, {2}));
  expect("the terms in the log 1 1 1 after a new entry 2 of term 2", terms_of(server), "1 2");
}

SECTION(3, "Truncation and late messages");

DIRECT_TEST(a_late_request_removes_nothing) {
  Server server = server_with({1, 1, 1});
  const AppendEntriesReply reply = reply_to(server, 1, append_after(0, 0, {1}));
  expect("the terms in the log 1 1 1 after entry 1 arrives again", terms_of(server), "1 1 1");
  // All three entries are from this leader, so the follower may acknowledge them.
  expect_between("the match index in the reply", reply.match_index, 1, 3);
}

// Sends the follower the leader's entries after `prev`, up to `last`.
inline void check_request(const Terms& leader, const Terms& follower, Index prev, Index last) {
  const std::string after = " after a request with prev_log_index " + Value(prev).text +
                            " and the entries up to " + Value(last).text;
  Server server = server_with(follower);
  const Term prev_term = prev == 0 ? 0 : leader[prev - 1];
  const auto reply =
      reply_to(server, 5, append_after(prev, prev_term, slice(leader, prev, last), leader.size()));
  const Index common = common_prefix(leader, follower);
  expect("the reply's success" + after, reply.success, prev <= common);
  expect("the follower's commit index" + after, server.commit_index, reply.success ? last : 0);
  if (!reply.success) return;
  expect("the terms in the follower's log" + after, terms_of(server),
         log_text(last <= common ? follower : slice(leader, 0, last)));
  expect("the reply's match index" + after, reply.match_index, last);
}

TEST(a_follower_handles_every_request_for_every_short_log) {
  for_each_pair_of_logs([](const Terms& leader, const Terms& follower) {
    for (Index last = 0; last <= leader.size(); ++last) {
      for (Index prev = 0; prev <= last; ++prev) check_request(leader, follower, prev, last);
    }
  });
}

TEST(late_rejections_do_not_stop_replication) {
  for (std::size_t acknowledged = 0; acknowledged <= 3; ++acknowledged) {
    situation = "S2 has acknowledged " + Value(acknowledged).text + " commands";
    Cluster cluster;
    cluster.s(1).settings.max_entries_per_message = 1;
    cluster.propose(acknowledged);
    cluster.settle();
    for (int i = 0; i < 5; ++i) cluster.deliver({2, 1, 1, rejection_with_log_of(0)});
    cluster.propose(1);
    cluster.tick(120 + retry_delay());
    expect("S2's last index after five late rejections and a command, with one entry per request",
           cluster.s(2).last_index(), cluster.s(1).last_index());
  }
}

SECTION(3, "Backing up one entry at a time");

TEST(a_leader_repairs_every_short_log) {
  for_each_pair_of_logs([](const Terms& leader, const Terms& follower) {
    Cluster cluster({1});
    cluster.servers.emplace(2, server_with(follower));
    cluster.s(2).id = 2;
    cluster.s(1) = server_with(leader);
    cluster.s(1).current_term = 4;
    cluster.s(1).settings.max_entries_per_message = 1;
    cluster.in_flight = elect(cluster.s(1));
    cluster.propose(1);
    cluster.tick(retry_delay());
    cluster.settle();
    expect("the terms in the follower's log after a command, with one entry per request",
           terms_of(cluster.s(2)), terms_of(cluster.s(1)));
    expect("the term of the command's entry", cluster.s(1).log.back().term, 5);
  });
}

SECTION(3, "The leader's commit index");

DIRECT_TEST(an_entry_is_committed_once_a_majority_has_it) {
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

TEST(the_commit_index_follows_the_majority_for_all_acknowledgments) {
  for (const Ids& voters : {Ids{1, 2, 3, 4}, Ids{1, 2, 3, 4, 5}}) {
    Server leader = new_leader(voters);
    for (Index i = no_ops(); i < 3; ++i) leader.propose("x=1");
    for (Index choice = 0; choice < 64; ++choice) {
      const Index a = choice % 4, b = choice / 4 % 4, c = choice / 16;
      situation = "the voters are " + Value(voters).text + ", and S2, S3 and S4 acknowledge " +
                  Value(a).text + ", " + Value(b).text + " and " + Value(c).text + " of 3 entries";
      Server server = leader;
      acknowledge(server, 2, a);
      acknowledge(server, 3, b);
      acknowledge(server, 4, c);
      const Index median = std::max(std::min(a, b), std::min(std::max(a, b), c));
      expect("the commit index", server.commit_index, median);
      expect("leader_commit in the next heartbeat",
             sent_to<AppendEntries>(a > b ? 2 : 3, tick(server, 50)).leader_commit, median);
    }
  }
}

TEST(a_cluster_of_one_commits_alone) {
  Server server = new_leader({1});
  server.propose("x=1");
  take_outbox(server);
  expect("the only server's commit index after a command", server.commit_index, no_ops() + 1);
}

DIRECT_TEST(acknowledgments_from_an_earlier_term_do_not_count) {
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

DIRECT_TEST(a_follower_commits_only_entries_that_match_the_leader) {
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
  expect("S3's commit index after the next heartbeat", cluster.s(3).commit_index, no_ops() + 2);
}

SECTION(3, "Applying entries");

DIRECT_TEST(committed_entries_are_applied_once_and_in_order) {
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

#ifndef OWN_DRIVER
TEST(the_driver_applies_each_booking_on_every_server) {
  Driver driver;
  run_election(driver);
  for (const char* command : {"book 7A Ada", "book 7A Bob", "book 7B Eve"}) driver.propose(command);
  run_heartbeats(driver);
  for (const auto& [id, machine] : driver.machines) {
    std::string seats;
    for (const auto& [seat, name] : machine.seats) seats += seat + "=" + name + " ";
    expect("the seats on " + name_of(id), seats, "7A=Ada 7B=Eve ");
  }
}
#endif

PROGRAM_TEST(main_gives_the_seat_to_the_first_booking) {
  const std::string output = run_main();
  expect_part("the output of main.cpp", output, "book 7A Ada: ok");
  expect_part("the output of main.cpp", output, "book 7A Bob: taken");
  expect_part("the output of main.cpp", output, "applies entry " + Value(no_ops() + 1).text + ",");
}
#endif

}  // namespace chapter_tests
