/// @file
/// Versions of a state machine, and clusters that include release 0.9.

#include <algorithm>

#include "raft/replica/request.h"
#include "raft/testing/machines.h"
#include "raft/testing/simulation.h"

namespace cluster_tests::versions {
namespace {

using enum Error::Cause;
using testing::ElementsAre;

MachineFactory second_release() { return counter({.version = 1, .doubles_from = 1}); }

class Upgrade : public testing::Test {
 protected:
  void upgrade_all() {
    for (ReplicaId id = 1; id <= 3; ++id) cluster.replica(id).restart(second_release());
    ASSERT_TRUE(cluster.run_until([&] { return cluster.leader().status().version == 1; }));
  }
  void expect_everywhere(const std::string& value) {
    for (ReplicaId id = 1; id <= 3; ++id) EXPECT_EQ(cluster.replica(id).read(""), value) << id;
  }

  Cluster cluster{{.machine = counter()}};
};

TEST_F(Upgrade, a_new_command_waits_for_the_last_member) {
  count(cluster.leader(), 5);
  for (ReplicaId id = 1; id <= 2; ++id) cluster.replica(id).restart(second_release());
  cluster.run_for(1s);
  ASSERT_TRUE(cluster.replica(1).transfer_leadership(1));
  EXPECT_EQ(cluster.replica(1).propose("double"), "unknown command");
  EXPECT_THAT(cluster.replica(2).status().version_held_back_by, ElementsAre(3));
  upgrade_all();
  EXPECT_EQ(cluster.replica(1).propose("double"), "10");
  expect_everywhere("10");
  EXPECT_THAT(cluster.replica(2).status().version_held_back_by, ElementsAre());
}

TEST_F(Upgrade, a_replay_gives_a_command_the_meaning_that_it_had) {
  count(cluster.leader(), 2);
  ASSERT_EQ(cluster.leader().propose("double"), "unknown command");
  upgrade_all();
  cluster.replica(1).restart();
  expect_everywhere("2");
  EXPECT_THAT(counter_of(cluster.replica(1)).calls, testing::Contains(HasSubstr("double")));
}

TEST_F(Upgrade, a_member_that_is_down_holds_it_back) {
  count(cluster.leader(), 1);
  for (ReplicaId id = 1; id <= 2; ++id) cluster.replica(id).restart(second_release());
  cluster.run_for(1s);
  cluster.replica(1).crash();
  cluster.replica(3).restart(second_release());
  cluster.run_for(2s);
  EXPECT_EQ(cluster.leader().status().version, 0U);
  EXPECT_THAT(cluster.leader().status().version_held_back_by, ElementsAre(1));
  ASSERT_TRUE(cluster.leader().remove_member(1));
  EXPECT_TRUE(cluster.run_until([&] { return cluster.leader().status().version == 1; }));
}

TEST_F(Upgrade, an_older_program_stops_before_the_entry_or_the_snapshot) {
  count(cluster.leader(), 1);
  upgrade_all();
  ASSERT_EQ(cluster.leader().propose("double"), "2");
  const SimulatedReplica old = cluster.follower();
  const auto expect_stop = [&] {
    old.restart(counter());
    ASSERT_TRUE(cluster.run_until([&] { return old.status().stopped.has_value(); }));
    EXPECT_THAT(*old.status().stopped, HasSubstr("declares version 0, and version 1 is in effect"));
  };
  expect_stop();
  EXPECT_EQ(counter_of(old).count, 1U);

  count(cluster.leader(), 40);
  expect_stop();  // at the leader's snapshot, or at the entry
  old.restart(second_release());
  expect_everywhere("42");
  EXPECT_EQ(counter_of(old).restored.version, 1U);
  expect_stop();  // at its own snapshot
}

TEST_F(Upgrade, an_older_program_cannot_join) {
  upgrade_all();
  const SimulatedReplica fourth = cluster.start_new_replica(counter());
  EXPECT_THAT(cluster.follower().add_member(4), is_rejected(not_ready, "declares version 0"));
  fourth.restart(second_release());
  cluster.run_for(1s);
  EXPECT_EQ(cluster.leader().status().members.size(), 3U);
  EXPECT_TRUE(cluster.follower().add_member(4));
  EXPECT_EQ(fourth.propose("double"), "0");
}

TEST(ANewCluster, starts_at_its_founders_lowest_version) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    auto version = static_cast<std::uint32_t>(seed);
    Cluster cluster(
        {.machine = [&] { return counter({.version = 2 + ++version % 3})(); }, .seed = seed});
    // A founder that fails at once must not keep the others from serving.
    cluster.run_for(100ms);
    if (seed % 2 == 0) cluster.replica(3).crash();
    ASSERT_EQ(cluster.replica(1).propose("add"), "1") << seed;
    ASSERT_TRUE(cluster.replica(1).read(""));
    EXPECT_EQ(counter_of(cluster.replica(1)).applied.version, 2U) << seed;
  }
}

TEST(ANewCluster, holds_its_first_command_until_it_knows_all_versions) {
  Cluster cluster({.machine = counter()});
  cluster.leader();
  cluster.replica(3).crash();
  for (const ReplicaId id : {1U, 2U}) cluster.replica(id).restart(second_release());
  EXPECT_THAT(cluster.leader().propose("double"),
              is_rejected(not_ready, "replica 3 has not reported its own"));
  cluster.replica(3).restart(second_release());
  EXPECT_EQ(cluster.leader().propose("double"), "0");
}

class WithRelease09 : public testing::Test {
 protected:
  WithRelease09() {
    simulation.old_releases = {3};
    for (ReplicaId id = 1; id <= 3; ++id) simulation.start(id);
    simulation.run_until([this] { return simulation.leader() != 0; }, 10s);
  }
  Result once(ReplicaId at) {
    return simulation.call(at, raft::net::make_proposal({.request_id = "a"}, "add"));
  }
  // Each restart of the leader gives the others a chance.
  void elect(ReplicaId id) {
    for (int i = 0; i < 100 && simulation.leader() != id; ++i) {
      restart(simulation.leader());
      simulation.run_until([this] { return simulation.leader() != 0; }, 10s);
    }
    ASSERT_EQ(simulation.leader(), id);
  }
  void restart(ReplicaId id) {
    simulation.crash(id, false);
    simulation.start(id);
  }
  bool uses_new_format(ReplicaId id) {
    const raft::Raft& node = simulation.process(id).core()->node();
    return node.snapshot.extended ||
           std::ranges::count(node.log.entries(), raft::EntryKind::extension, &raft::Entry::kind) >
               0;
  }

  raft::testing::Simulation simulation{{.machine = counter()}};
};

TEST_F(WithRelease09, request_ids_wait_for_the_last_upgrade) {
  for (const ReplicaId leader : {1U, 3U}) {
    elect(leader);
    for (const ReplicaId at : {1U, 2U}) {
      EXPECT_THAT(once(at), is_rejected(not_ready, "replica 3 runs release 0.9"));
    }
  }
  EXPECT_THAT(simulation.call(1, raft::net::make_transfer(1)),
              is_rejected(not_ready, "release 0.9"));
  for (int i = 0; i < 30; ++i) {
    ASSERT_TRUE(simulation.call(1, raft::net::make_proposal({.timeout = 1s}, "add")));
  }
  for (ReplicaId id = 1; id <= 3; ++id) EXPECT_FALSE(uses_new_format(id));

  simulation.old_releases.clear();
  restart(3);
  simulation.run_until([] { return false; }, 1s);
  EXPECT_EQ(once(1), "31");
  EXPECT_TRUE(uses_new_format(simulation.leader()));
}

TEST_F(WithRelease09, a_member_that_is_down_counts_as_old_until_it_has_been_seen) {
  simulation.crash(3, false);
  for (const ReplicaId id : {1U, 2U}) restart(id);
  EXPECT_THAT(once(1), is_rejected(not_ready, "replica 3 has not confirmed it"));
}

TEST_F(WithRelease09, a_member_that_is_down_may_have_gone_back_to_it) {
  simulation.old_releases.clear();
  restart(3);
  ASSERT_TRUE(simulation.call(3, raft::net::make_proposal({}, "add")));
  simulation.run_until([] { return false; }, 1s);
  simulation.crash(3, false);
  EXPECT_THAT(once(1), is_rejected(not_ready, "replica 3 has not confirmed it"));
}

TEST_F(WithRelease09, it_can_take_over_the_leadership) {
  elect(1);
  EXPECT_TRUE(simulation.call(1, raft::net::make_transfer(3)));
  EXPECT_EQ(simulation.process(3).status().leader, 3U);
}

TEST_F(WithRelease09, it_cannot_join_once_the_new_format_is_in_use) {
  simulation.old_releases = {4};
  restart(3);
  simulation.run_until([] { return false; }, 1s);
  ASSERT_EQ(once(1), "1");
  simulation.start(simulation.add_process());
  const raft::net::Request add{raft::net::Request::Kind::add_member, 4,
                               raft::testing::address_of(4)};
  EXPECT_THAT(simulation.call(1, add), is_rejected(not_ready, "replica 4 runs release 0.9"));
}

}  // namespace
}  // namespace cluster_tests::versions
