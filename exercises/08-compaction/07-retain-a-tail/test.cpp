#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

// Every entry changes x, so a follower that misses one ends up with the wrong value.
void write(TestCluster& cluster, int count) {
  for (int i = 0; i < count; ++i) cluster.call(cluster.leader(), "add x 1");
}

void take_snapshot(TestCluster& cluster, ServerId id) {
  cluster.replica(id).take_snapshot();
  const Server& server = cluster.server(id);
  ASSERT_EQ(server.log.start, server.last_applied)
      << "storage.h and replica.h rely on log.start being the snapshot's index.";
}

// S3 misses this many entries, and S1 then takes a snapshot.
TestCluster with_s3_behind(int entries) {
  TestCluster cluster;
  write(cluster, 5);
  cluster.down = {3};
  write(cluster, entries);
  take_snapshot(cluster, 1);
  return cluster;
}

void reconnect(TestCluster& cluster, ServerId id) {
  cluster.down.erase(id);
  cluster.run(100);
}

// Why the follower's store differs from the leader's.
std::string cause(const Server& follower, const Server& leader) {
  if (follower.last_index() != leader.last_index()) {
    return "The follower's log ends at index " + std::to_string(follower.last_index()) +
           " instead of " + std::to_string(leader.last_index()) +
           ". Check the previous index and term of the requests that use the tail.";
  }
  if (follower.commit_index < leader.commit_index) {
    return "The follower has every entry, but the requests didn't bring it the leader's commit "
           "index.";
  }
  return "The follower's log is as long as the leader's, so it was sent a wrong entry. Remember "
         "that the "
         "entry at log.start is only a placeholder, without a command.";
}

void expect_caught_up(TestCluster& cluster, ServerId id) {
  const std::string found = cluster.replica(id).store.get("x");
  const std::string expected = cluster.replica(cluster.leader()).store.get("x");
  ASSERT_TRUE(found == expected) << "x is " << found << " on S" << id << ", but " << expected
                                 << " on the leader.\n"
                                 << cause(cluster.server(id), cluster.server(cluster.leader()));
}

void expect_no_snapshot(TestCluster& cluster, ServerId id, int behind) {
  ASSERT_FALSE(cluster.has_received<InstallSnapshot>(id))
      << "S" << id << " needed only " << behind << " covered entries, but was sent the snapshot.";
}

TEST(AFollowerSlightlyBehind, needs_no_snapshot) {
  TestCluster cluster = with_s3_behind(10);
  reconnect(cluster, 3);
  expect_no_snapshot(cluster, 3, 10);
}

TEST(AFollowerSlightlyBehind, receives_the_original_entries) {
  for (const int behind : {10, 1}) {
    TestCluster cluster = with_s3_behind(behind);
    write(cluster, 3);
    reconnect(cluster, 3);
    expect_caught_up(cluster, 3);
    if (HasFailure()) return;
    const Index index = cluster.server(1).log.start;
    ASSERT_TRUE(encode(cluster.server(3).log[index]) == encode(cluster.server(2).log[index]))
        << "S2 and S3 have different entries at index " << index << ".";
  }
}

TEST(TheTail, serves_a_follower_that_is_100_entries_behind) {
  TestCluster cluster;
  write(cluster, 5);
  cluster.down = {1};
  cluster.elect(2);  // its no-op is the first of the 100, so the entry before has another term
  write(cluster, 99);
  take_snapshot(cluster, 2);
  cluster.restart(1);
  cluster.run(100);
  expect_no_snapshot(cluster, 1, 100);
  expect_caught_up(cluster, 1);
}

TEST(TheTail, has_at_most_100_entries) {
  TestCluster cluster = with_s3_behind(60);
  write(cluster, 41);
  take_snapshot(cluster, 1);
  reconnect(cluster, 3);
  ASSERT_TRUE(cluster.has_received<InstallSnapshot>(3))
      << "S3 needed 101 covered entries, so it should have been sent the snapshot.";
  expect_caught_up(cluster, 3);
}

TEST(TheTail, spans_several_snapshots) {
  TestCluster cluster = with_s3_behind(10);
  write(cluster, 10);
  take_snapshot(cluster, 1);
  reconnect(cluster, 3);
  expect_no_snapshot(cluster, 3, 20);
  expect_caught_up(cluster, 3);
}

TEST(ANewLeader, uses_the_tail_that_it_kept_as_a_follower) {
  TestCluster cluster = with_s3_behind(10);
  cluster.run(50);
  take_snapshot(cluster, 2);
  cluster.down = {1};
  cluster.elect(2);
  cluster.run(100);
  expect_no_snapshot(cluster, 3, 10);
  expect_caught_up(cluster, 3);
}

TEST(ARestartedLeader, still_brings_a_follower_up_to_date) {
  TestCluster cluster = with_s3_behind(10);
  cluster.restart(1);
  cluster.elect(1);
  write(cluster, 5);
  take_snapshot(cluster, 1);
  reconnect(cluster, 3);
  expect_caught_up(cluster, 3);
}

TEST(AnInstalledSnapshot, leaves_no_gap_after_the_tail) {
  TestCluster cluster(5);
  write(cluster, 5);
  cluster.down = {5};
  write(cluster, 5);
  take_snapshot(cluster, 2);  // S2's tail has the next entry that S5 needs
  cluster.down = {2, 5};
  write(cluster, 110);
  take_snapshot(cluster, 1);
  reconnect(cluster, 2);  // S2 installs S1's snapshot
  cluster.down = {1, 5};
  cluster.elect(2);
  reconnect(cluster, 5);
  expect_caught_up(cluster, 5);
}

}  // namespace
}  // namespace plain
