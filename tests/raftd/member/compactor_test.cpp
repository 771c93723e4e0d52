#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>

#include "test_cluster.h"

namespace raft::member {
namespace {

ClusterSettings compacting(const AutoCompaction& policy) {
  ClusterSettings settings;
  settings.member.auto_compaction = policy;
  return settings;
}

store::Revision compacted_at(const Host& host) {
  return host.member->state().store().keys().compacted();
}

// Returns the revision of the last write.
store::Revision overwrite(TestCluster& cluster, int times) {
  store::Revision revision = 0;
  for (int i = 0; i < times; ++i) revision = cluster.put(*cluster.leader(), "k").header.revision;
  return revision;
}

TEST(AutomaticCompaction, IsOffByDefault) {
  TestCluster cluster(compacting({.revision_interval = seconds(1)}));
  overwrite(cluster, 3);
  cluster.run_for(seconds(3));
  EXPECT_EQ(compacted_at(*cluster.leader()), 0);
}

TEST(PeriodicCompaction, KeepsOnePeriodOfHistory) {
  TestCluster cluster(compacting({.period = seconds(10)}));
  const store::Revision first = overwrite(cluster, 3);
  cluster.run_for(seconds(5));
  const store::Revision second = overwrite(cluster, 3);
  cluster.run_for(Millis(4500));
  EXPECT_EQ(compacted_at(*cluster.leader()), 0);
  cluster.run_for(seconds(2));
  for (const Host& host : cluster.hosts()) EXPECT_EQ(compacted_at(host), first);

  // The second writes expire after 5 s, but compactions are one period apart.
  cluster.run_for(seconds(8));
  EXPECT_EQ(compacted_at(*cluster.leader()), first);
  cluster.run_for(seconds(2));
  EXPECT_EQ(compacted_at(*cluster.leader()), second);
  EXPECT_EQ(cluster.version_of("k"), 6);
}

TEST(PeriodicCompaction, RunsHourlyIfThePeriodIsLonger) {
  ClusterSettings settings = compacting({.period = std::chrono::hours(3)});
  settings.members = 1;
  TestCluster cluster(settings);
  Host& host = *cluster.leader();
  // Only the member's clock advances, which saves simulating the ticks.
  const auto skip = [&](std::chrono::minutes duration) {
    cluster.set_clock(host, 1000 * Millis(duration).count(), 0);
    cluster.run_for(Millis(1));
    cluster.set_clock(host, 1000, 0);
    cluster.run_for(Millis(300));
  };
  const store::Revision first = overwrite(cluster, 2);
  skip(std::chrono::minutes(10));
  const store::Revision second = overwrite(cluster, 2);
  skip(std::chrono::minutes(10));
  skip(std::chrono::minutes(169));
  EXPECT_EQ(compacted_at(host), 0);
  skip(std::chrono::minutes(2));
  EXPECT_EQ(compacted_at(host), first);
  skip(std::chrono::minutes(59));
  EXPECT_EQ(compacted_at(host), first);
  skip(std::chrono::minutes(2));
  EXPECT_EQ(compacted_at(host), second);
}

TEST(PeriodicCompaction, IsNotDelayedByANewLeader) {
  TestCluster cluster(compacting({.period = seconds(10)}));
  const store::Revision written = overwrite(cluster, 3);
  cluster.run_for(seconds(7));
  cluster.crash(*cluster.leader(), false);
  cluster.run_for(seconds(5));
  EXPECT_EQ(compacted_at(*cluster.leader()), written);
}

TEST(PeriodicCompaction, WaitsForAWholePeriodAfterARestart) {
  ClusterSettings settings = compacting({.period = seconds(10)});
  settings.members = 1;
  TestCluster cluster(settings);
  Host& host = *cluster.leader();
  const store::Revision written = overwrite(cluster, 3);
  cluster.run_for(seconds(5));
  cluster.crash(host, false);
  cluster.start(host);
  cluster.run_for(Millis(9900));
  EXPECT_EQ(compacted_at(host), 0);
  cluster.run_for(seconds(4));
  EXPECT_EQ(compacted_at(host), written);
}

TEST(CompactionByRevision, KeepsTheLatestRevisionsAndThenAddsNothingToTheLog) {
  TestCluster cluster(compacting({.revisions = 5, .revision_interval = seconds(5)}));
  const store::Revision written = overwrite(cluster, 20);
  cluster.run_for(seconds(1));
  EXPECT_EQ(compacted_at(*cluster.leader()), 0);
  cluster.run_for(seconds(4));
  for (const Host& host : cluster.hosts()) EXPECT_EQ(compacted_at(host), written - 5);

  const LogIndex last = cluster.leader()->member->status().last_index;
  cluster.run_for(seconds(11));
  EXPECT_EQ(cluster.leader()->member->status().last_index, last);
}

TEST(CompactionByRevision, KeepsTheStoreSmallBetweenIntervals) {
  TestCluster cluster(compacting({.revisions = 5, .max_excess_revisions = 20}));
  const store::Store& store = cluster.leader()->member->state().store();
  std::size_t longest = 0;
  for (int i = 0; i < 100; ++i) {
    overwrite(cluster, 1);
    cluster.run_for(Millis(50));
    longest = std::max(longest, store.keys().history().size());
  }
  EXPECT_GE(longest, 25u);
  EXPECT_LE(longest, 30u);
}

TEST(AutomaticCompaction, FreesSpaceDuringANospaceAlarm) {
  ClusterSettings settings = compacting({.revisions = 1, .revision_interval = seconds(5)});
  settings.member.quota_bytes = 2000;
  TestCluster cluster(settings);
  Host& leader = *cluster.leader();
  while (cluster.put(leader, "k", std::string(200, 'v')).result) {
  }
  cluster.run_for(seconds(5));
  EXPECT_TRUE(leader.member->state().store().alarmed(store::AlarmType::no_space));
  EXPECT_LT(leader.member->state().store().bytes(), 600u);
}

TEST(AutomaticCompaction, AddsNothingToTheLogDuringACorruptAlarm) {
  TestCluster cluster(compacting({.revisions = 1, .revision_interval = seconds(3)}));
  Host& leader = *cluster.leader();
  overwrite(cluster, 5);
  cluster.call(leader, WriteRequest{store::RaiseAlarm{{leader.id, store::AlarmType::corrupt}}});
  const LogIndex last = leader.member->status().last_index;
  cluster.run_for(seconds(5));
  EXPECT_EQ(leader.member->status().last_index, last);
}

}  // namespace
}  // namespace raft::member
