#pragma once
// Chapter 13: batching and pipelining.

#include "live_cluster.h"

namespace chapter_tests {

// Proposes two turns of three commands each. Returns the number of entries in each request to S2.
inline std::string request_sizes(bool batching, bool pipelining) {
  Server server = new_leader();
  server.settings.batching = batching;
  server.settings.pipelining = pipelining;
  acknowledge(server, 2, 1);
  for (int command = 1; command <= 6; ++command) {
    server.propose("x=1");
    if (command % 3 == 0) server.flush();
  }
  std::vector<std::string> sizes;
  for (const Message& message : take_outbox(server)) {
    const auto* request = std::get_if<AppendEntries>(&message.body);
    if (request == nullptr || message.to != 2 || request->entries.empty()) continue;
    sizes.push_back(Value(request->entries.size()).text);
  }
  return join(sizes);
}

inline std::size_t entries_sent_to_s2(const Cluster& cluster) {
  std::size_t count = 0;
  for (const Message& message : cluster.sent) {
    const auto* request = std::get_if<AppendEntries>(&message.body);
    if (request != nullptr && message.to == 2) count += request->entries.size();
  }
  return count;
}

SECTION(13, "Batching");

TEST(batching_sends_one_request_per_turn) {
  book_choice = "Without pipelining, each flush sends all the unacknowledged entries.";
  const std::string checked = "the entries in each request, for two turns of three commands, ";
  expect(checked + "without batching", request_sizes(false, false), "1 2 3 4 5 6");
  expect(checked + "with batching", request_sizes(true, false), "3 6");
}

TEST(a_leader_that_is_deposed_during_a_turn_sends_nothing) {
  Cluster cluster;
  cluster.s(1).propose("x=1");
  cluster.s(1).receive({2, 1, 2, AppendEntriesReply{.success = false}});
  expect("what flush sends after S1 steps down", summary(take_outbox(cluster.s(1))), "no message");
}

TEST(flush_sends_each_batch_once) {
  Cluster cluster;
  cluster.propose(1);
  expect("what a second flush sends", summary(take_outbox(cluster.s(1))), "no message");
}

TEST(a_cluster_of_one_commits_without_batching) {
  Server server = new_leader({1});
  server.settings.batching = false;
  server.propose("x=1");
  take_outbox(server);
  expect("the commit index after a command", server.commit_index, 2);
}

SECTION(13, "Flushing in the driver");

// In a larger cluster, heartbeats would carry the entries, only later.
PROGRAM_TEST(a_cluster_of_one_commits_because_the_driver_flushes) {
  LiveCluster cluster;
  cluster.start_alone();
  cluster.await("x=1", "ok");
}

SECTION(13, "Pipelining");

TEST(pipelining_sends_each_entry_once) {
  const std::string checked = "the entries in each request, for two turns of three commands, ";
  expect(checked + "with pipelining", request_sizes(false, true), "1 1 1 1 1 1");
  expect(checked + "with batching too", request_sizes(true, true), "3 3");
}

TEST(pipelining_continues_where_a_full_request_ends) {
  Cluster cluster;
  cluster.s(1).settings.max_entries_per_message = 2;
  for (int i = 0; i < 7; ++i) cluster.s(1).propose("x=1");
  cluster.settle();
  expect("the entries sent to S2 for 7 commands, with 2 per request", entries_sent_to_s2(cluster),
         7);
  expect("S2's last index", cluster.s(2).last_index(), 8);
}

SECTION(13, "Losing a request");

TEST(a_heartbeat_repairs_the_loss_of_every_request_in_flight) {
  Cluster cluster;
  cluster.propose(6);
  cluster.in_flight.clear();
  cluster.tick(120);
  expect("the commit index two heartbeats after six requests are lost", cluster.s(1).commit_index,
         7);
}

SECTION(13, "Probing");

TEST(a_leader_probes_after_a_loss_and_then_pipelines_again) {
  Cluster cluster;
  cluster.down = {3};  // so that there is no new commit index to announce
  cluster.propose(6);
  cluster.lose_first_message_to(2);
  cluster.hop();  // S2 rejects the other five requests
  cluster.sent.clear();
  cluster.hop();
  const std::size_t probes = cluster.count_sent("AppendEntries", 2);
  cluster.propose(6);
  const std::size_t requests = cluster.count_sent("AppendEntries", 2);
  cluster.settle();
  expect("S2's last index", cluster.s(2).last_index(), 13);
  book_choice = "After a loss, the leader sends one probe, and waits for its reply.";
  expect("the requests to S2 after five rejections", probes, 1);
  expect("the requests to S2 after six more commands, while it has not replied", requests, 1);
  book_choice.clear();
  cluster.sent.clear();
  cluster.propose(6);
  expect("the entries sent to S2 for six commands after the repair", entries_sent_to_s2(cluster),
         6);
}

TEST(only_an_acknowledgment_of_new_entries_ends_a_probe) {
  book_choice = "The leader probes at first and after a rejection, until the match index rises.";
  Server server = new_leader();
  const auto sends_next_command = [&] {
    server.propose("x=1");
    return has(summary(take_outbox(server)), "AppendEntries to S2");
  };
  expect("whether S2 gets a command before its first reply", sends_next_command(), false);
  acknowledge(server, 2, 1);
  expect("whether it gets one after that reply", sends_next_command(), true);
  const Messages probe = deliver(server, 2, 1, rejection_with_log_of(1));
  expect("prev_log_index in the probe after a rejection",
         sent_to<AppendEntries>(2, probe).prev_log_index, 1);
  acknowledge(server, 2, 1);
  expect("whether it gets a command after a duplicated acknowledgment", sends_next_command(),
         false);
  acknowledge(server, 2, 3);
  server.propose("x=1");
  expect("the entries in the request for a command after the probe succeeds",
         sent_to<AppendEntries>(2, take_outbox(server)).entries.size(), 1);
}

TEST(a_lost_probe_is_repeated) {
  Cluster cluster;
  cluster.down = {3};
  cluster.propose(2);
  cluster.lose_first_message_to(2);
  cluster.hop();  // S2 rejects the second request
  cluster.hop();
  cluster.in_flight.clear();
  cluster.tick(120);
  expect("S2's last index, two heartbeats after a probe is lost", cluster.s(2).last_index(), 3);
}

TEST(a_new_term_starts_without_probes_in_flight) {
  Server server = new_leader();
  expect_part("what S1 sends when it wins again, with no reply in its first term",
              summary(elect(server)), "AppendEntries to S2, AppendEntries to S3");
}

}  // namespace chapter_tests
