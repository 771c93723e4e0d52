/// @file
/// Specific cases for clusters of ReplicaCore. tests/raft/replica_sim/ injects random faults.

#include "raft/replica/replica_core.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>

#include "raft/net/replica_cluster.h"
#include "raft/storage/simulated_disk.h"

namespace raft::net::replica_core_test {
namespace {

using namespace replica_cluster;
using replica_cluster::remove;
using testing::HasSubstr;
using enum Request::Kind;

TEST(ReplicaCore, serves_requests_at_any_replica_and_waits_for_the_first_election) {
  Cluster cluster;
  for (const ReplicaId id : {1U, 2U, 3U}) {
    EXPECT_EQ(cluster.call(id, command("x")), std::to_string(id));
    EXPECT_EQ(cluster.call(id % 3 + 1, {read}), std::to_string(id));
  }
}

TEST(ReplicaCore, retries_at_the_next_leader_what_was_never_sent) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.crash(leader);
  EXPECT_EQ(cluster.call(leader % 3 + 1, command("x")), "1");
}

TEST(ReplicaCore, reports_an_unknown_outcome_for_a_lost_forward) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.isolated = {leader};
  const Error expected{Error::Kind::unknown, "the leader changed before it responded"};
  EXPECT_EQ(cluster.call(leader % 3 + 1, command("x")), std::unexpected(expected));
}

TEST(ReplicaCore, distinguishes_unknown_from_rejected_without_a_majority) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.isolated = {leader};
  EXPECT_EQ(rejection(cluster.call(leader, command("appended"))), "unknown");
  EXPECT_EQ(rejection(cluster.call(leader, command("never sent"))), "timed out: no leader");
  EXPECT_EQ(rejection(cluster.call(leader, {read})), "timed out: no leader");
}

TEST(ReplicaCore, retries_a_command_that_a_deposed_leader_had_appended) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.isolated = {leader};
  // The next leader's first entry replaces only the first of these.
  const std::size_t first = cluster.submit(leader, command("x"));
  const std::size_t second = cluster.submit(leader, command("y"));
  cluster.run(50);
  cluster.isolated = {};
  EXPECT_TRUE(cluster.wait(first));
  EXPECT_TRUE(cluster.wait(second));
  EXPECT_EQ(cluster.call(leader, {read}), "2");
}

TEST(ReplicaCore, retries_a_membership_change_at_the_next_leader) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.isolated = {leader};
  EXPECT_EQ(rejection(cluster.call(leader % 3 + 1, remove(leader))), "applied");
}

TEST(ReplicaCore, does_not_forward_to_a_leader_that_has_restarted) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.crash(leader);
  cluster.run(2);
  cluster.start(leader);
  EXPECT_EQ(cluster.call(leader % 3 + 1, command("x")), "1");
}

TEST(ReplicaCore, resends_a_forwarded_command_that_was_lost) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  const ReplicaId follower = leader % 3 + 1;
  ASSERT_EQ(cluster.call(follower, command("x")), "1");
  const std::uint64_t term = cluster.processes.at(leader).core->status().term;
  cluster.isolated = {follower};
  const std::size_t lost = cluster.submit(follower, command("y"));
  cluster.run(2);
  cluster.isolated.clear();
  EXPECT_EQ(cluster.wait(lost), "2");
  EXPECT_EQ(cluster.processes.at(leader).core->status().term, term);
}

TEST(ReplicaCore, performs_only_the_first_copy_of_an_attempt_for_its_term) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  ReplicaCore& core = *cluster.processes.at(leader).core;
  const Term term{core.status().term};
  const auto forward = [&](RequestId id, const std::string& bytes) {
    EXPECT_TRUE(core.receive(leader % 3 + 1, encode_forward(id, command(bytes))));
  };
  for (int copy = 0; copy < 2; ++copy) {
    forward(7, "untagged");
    forward(AttemptTag::make(term, 7).value, "tagged");
    forward(AttemptTag::make({term.value - 1}, 8).value, "earlier term");
  }
  cluster.run(10);
  EXPECT_THAT(cluster.processes.at(leader).journal.commands, testing::ElementsAre("tagged"));
}

TEST(ReplicaCore, forwards_only_as_many_commands_as_have_8_mib_of_results) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  Cluster::Process& process = cluster.processes.at(leader);
  for (auto& [id, each] : cluster.processes) each.journal.result_padding = 100'000;
  std::size_t last = 0;
  for (int i = 0; i < 400; ++i) last = cluster.submit(leader % 3 + 1, command("x"));
  std::size_t most_at_leader = 0;
  while (!cluster.calls[last]) {
    cluster.run(1);
    most_at_leader = std::max(most_at_leader, process.core->pending().count);
  }
  EXPECT_TRUE(cluster.wait(last));
  EXPECT_LE(most_at_leader, 84U);
}

TEST(ReplicaCore, adds_a_member_that_catches_up_from_a_snapshot) {
  Cluster cluster;
  for (int i = 0; i < 30; ++i) ASSERT_TRUE(cluster.call(1, command("x")));
  EXPECT_THAT(rejection(cluster.call(2, add(68))), HasSubstr("replica 68 has not responded"));
  cluster.start(68);
  EXPECT_TRUE(cluster.call(2, add(68)));
  EXPECT_EQ(cluster.call(68, command("y")), "31");
  EXPECT_EQ(cluster.call(68, {read}), "31");
  EXPECT_EQ(cluster.processes.at(68).core->status().members.size(), 4U);
}

// 4 and 68 share a slot.
TEST(ReplicaCore, follows_a_leader_whose_slot_it_gave_to_another_in_an_uncommitted_entry) {
  Cluster cluster;
  const ReplicaId old = cluster.leader();
  const ReplicaId second = old % 3 + 1;
  const ReplicaId third = second % 3 + 1;
  const auto members_at = [&](ReplicaId id) {
    return cluster.processes.at(id).core->status().members;
  };
  cluster.start(68);
  cluster.submit(old, add(68));
  while (!members_at(old).contains(68)) cluster.run(1);
  cluster.isolated = {old, 68};
  cluster.run(60);
  cluster.start(4);
  ASSERT_TRUE(cluster.call(second, add(4)));
  ASSERT_TRUE(cluster.call(second, remove(third)));
  cluster.crash(third);

  // Of the voters `old`, `second` and 4, only 4 can win the vote of `old`.
  cluster.run(10);
  cluster.crash(second);
  cluster.isolated = {68};
  cluster.run(60);
  EXPECT_EQ(cluster.call(old, command("x")), "1");
  EXPECT_EQ(cluster.processes.at(old).core->status().leader, 4U);
  EXPECT_FALSE(members_at(old).contains(68));
}

TEST(ReplicaCore, forgets_a_dead_leader_while_it_joins) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.start(4);
  const ReplicaCore& joining = *cluster.processes.at(4).core;
  cluster.submit(leader, add(4));
  for (int i = 0; i < 100 && !joining.status().leader; ++i) cluster.run(1);
  ASSERT_EQ(joining.status().leader, leader);
  cluster.crash(leader);
  cluster.run(25);  // longer than any election timeout
  ASSERT_FALSE(joining.status().members.contains(4));
  EXPECT_EQ(joining.status().leader, std::nullopt);
}

TEST(ReplicaCore, removes_the_leader) {
  for (const ReplicaId offset : {0U, 1U}) {
    Cluster cluster;
    const ReplicaId leader = cluster.leader();
    EXPECT_TRUE(cluster.call((leader + offset - 1) % 3 + 1, remove(leader)));
    EXPECT_EQ(cluster.call(leader % 3 + 1, command("x")), "1");
    EXPECT_THAT(rejection(cluster.call(leader, command("x"))), HasSubstr("was removed"));
  }
}

TEST(ReplicaCore, dials_a_removed_replica_only_while_it_is_running) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  const ReplicaId removed = leader % 3 + 1;
  const auto dialers = [&] {
    return std::ranges::count_if(
        cluster.processes, [&](const auto& one) { return one.second.peers.contains(removed); });
  };
  cluster.crash(removed);
  cluster.run(25);
  EXPECT_EQ(dialers(), 2);
  ASSERT_TRUE(cluster.call(leader, remove(removed)));
  cluster.run(25);
  EXPECT_EQ(dialers(), 0);

  cluster.handshakes = false;
  cluster.start(removed);
  cluster.run(50);
  EXPECT_THAT(rejection(cluster.call(removed, command("x"))), HasSubstr("was removed"));
  cluster.crash(removed);
  cluster.run(25);
  EXPECT_EQ(dialers(), 0);
}

TEST(ReplicaCore, hands_over_the_leadership_before_it_removes_the_leader) {
  for (const ReplicaId offset : {0U, 1U}) {
    Cluster cluster;
    const ReplicaId leader = cluster.leader();
    const std::size_t removal = cluster.submit((leader + offset - 1) % 3 + 1, remove(leader));
    int ticks_without_leader = 0;
    for (int tick = 0; tick < 60; ++tick) {
      cluster.run(1);
      const auto leads = [](const auto& one) {
        return one.second.core->status().leader == one.first;
      };
      if (std::ranges::none_of(cluster.processes, leads)) ++ticks_without_leader;
    }
    EXPECT_TRUE(cluster.wait(removal));
    EXPECT_LE(ticks_without_leader, 5) << "the shortest election timeout is 10 ticks";
  }
}

TEST(ReplicaCore, removes_the_leader_even_if_its_successor_does_not_take_over) {
  for (const ReplicaId offset : {1U, 2U, 3U}) {
    Cluster cluster;
    cluster.start(4);
    ASSERT_TRUE(cluster.call(1, add(4)));
    const ReplicaId leader = cluster.leader();
    cluster.run(5);
    cluster.isolated = {(leader + offset - 1) % 4 + 1};
    EXPECT_TRUE(cluster.call(leader, remove(leader)));
  }
}

TEST(ReplicaCore, rejects_unsafe_membership_changes) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  const ReplicaId live = leader % 3 + 1;
  const ReplicaId dead = live % 3 + 1;
  const auto outcome = [&](const Request& request) {
    return rejection(cluster.call(leader, request));
  };
  cluster.crash(dead);
  EXPECT_THAT(outcome(remove(live)), HasSubstr("no reachable majority"));
  EXPECT_THAT(outcome(remove(9)), HasSubstr("not a member"));
  EXPECT_THAT(outcome(add(0)), HasSubstr("start at 1"));
  EXPECT_THAT(outcome(add(65)), HasSubstr("modulo 64"));
  EXPECT_THAT(outcome({add_member, 4, address_of(1)}), HasSubstr("already uses"));
  EXPECT_THAT(outcome({add_member, 4, "no-port"}), HasSubstr("HOST:PORT"));
  EXPECT_EQ(outcome(remove(dead)), "applied");
  EXPECT_THAT(outcome(add(dead)), HasSubstr("used before"));
  EXPECT_EQ(outcome(remove(live)), "applied");
  EXPECT_THAT(outcome(remove(leader)), HasSubstr("last member"));
}

TEST(ReplicaCore, does_not_count_on_a_connected_member_that_does_not_respond) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  const ReplicaId live = leader % 3 + 1;
  cluster.isolated = {live % 3 + 1};
  EXPECT_THAT(rejection(cluster.call(leader, remove(live))), HasSubstr("no reachable majority"));
}

TEST(ReplicaCore, does_not_count_on_a_member_whose_disk_hangs_while_the_cluster_is_idle) {
  for (const bool leader_hangs : {false, true}) {
    Cluster cluster;
    const ReplicaId leader = cluster.leader();
    const ReplicaId live = leader % 3 + 1;
    cluster.run(20);
    cluster.hung_disk = leader_hangs ? leader : live % 3 + 1;
    EXPECT_THAT(rejection(cluster.call(live, remove(live))), HasSubstr("no reachable majority"));
    cluster.run(100);  // a leader whose disk hangs steps down
    EXPECT_TRUE(cluster.call(live, command("after"))) << "leader hangs: " << leader_hangs;
  }
}

TEST(ReplicaCore, tells_permanent_rejections_from_temporary_ones_at_any_replica) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  const ReplicaId follower = leader % 3 + 1;
  for (const ReplicaId at : {leader, follower}) {
    EXPECT_TRUE(cluster.call(at, {add_member, 4, "no port"}).error().permanent);
    EXPECT_FALSE(cluster.call(at, add(4)).error().permanent);  // it is not running yet
  }
  ASSERT_TRUE(cluster.call(leader, remove(follower)));
  cluster.run(10);
  EXPECT_TRUE(cluster.call(follower, command("x")).error().permanent);
}

TEST(ReplicaCore, rejects_requests_beyond_its_limits) {
  Cluster cluster;
  EXPECT_THAT(rejection(cluster.call(1, command(std::string(max_command_bytes + 1, 'x')))),
              HasSubstr("the limit is 16777216"));
  cluster.isolated = {1};
  for (int i = 0; i < 65'536; ++i) cluster.submit(1, {read});
  EXPECT_THAT(rejection(cluster.call(1, {read})), HasSubstr("too many pending requests"));
}

TEST(ReplicaCore, stops_when_the_disk_fails) {
  Cluster cluster;
  const ReplicaId leader = cluster.leader();
  cluster.processes.at(leader).disk.trouble.next_to_fail = storage::kind_of_work<storage::Sync>();
  EXPECT_EQ(rejection(cluster.call(leader, command("x"))), "unknown");
  const auto reason = cluster.processes.at(leader).core->status().stopped;
  EXPECT_EQ(rejection(cluster.call(leader, command("y"))), reason);
  EXPECT_TRUE(cluster.call(leader, command("z")).error().permanent);
}

TEST(ReplicaCore, stops_when_the_state_machine_rejects_a_snapshot) {
  Cluster cluster;
  for (int i = 0; i < 30; ++i) ASSERT_TRUE(cluster.call(1, command("x")));
  cluster.start(4);
  cluster.processes.at(4).journal.can_restore = false;
  cluster.submit(1, add(4));
  cluster.run(50);
  EXPECT_THAT(rejection(cluster.call(4, {read})), HasSubstr("could not restore"));
}

}  // namespace
}  // namespace raft::net::replica_core_test
