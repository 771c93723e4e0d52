// Liveness on slow links (coordination/slow_links.h): a write that occupies a link for longer than
// an election timeout commits, is sent once, and costs no leader.

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>

#include "raftd/member/test_cluster.h"
#include "sim/member_sim/bugs.h"

namespace raft::member {
namespace {

// The largest value takes 2.5 s, and an election timeout is from 1 to 2 s. That is the ratio for a
// request of 30 MiB at 100 Mbit/s, at a fraction of the simulation's cost.
constexpr std::size_t value_bytes = 500'000;
constexpr std::uint64_t seeds = 5;

ClusterSettings slow_links(std::uint64_t seed, unsigned members) {
  ClusterSettings settings{.seed = seed, .members = members, .bandwidth = 200'000};
  settings.member.tick = Millis(10);
  settings.member.raft.timing = {100, 200, 10};
  settings.member.request_timeout = 700;
  return settings;
}

WriteRequest large_write() { return {store::Put{"k", std::string(value_bytes, 'v')}}; }

struct Outcome {
  bool committed = false;
  bool kept_leader = false;
  std::uint64_t extra_copies = 0;
};

Outcome write_large_value(std::uint64_t seed, unsigned members, bool forwarded,
                          std::string_view disabled_rule = {}) {
  TestCluster cluster(slow_links(seed, members));
  member_sim::disabled_rule = disabled_rule;
  Host& leader = *cluster.leader();
  const Term term = leader.member->status().term;
  const Response response = cluster.call(forwarded ? cluster.follower() : leader, large_write());
  cluster.run_for(seconds(3));
  member_sim::disabled_rule = {};
  const std::uint64_t needed = members - 1 + (forwarded ? 1 : 0);
  return {.committed = response.result.has_value(),
          .kept_leader = leader.leads() && leader.member->status().term == term,
          .extra_copies = cluster.bytes_sent() / value_bytes - needed};
}

class ALargeWrite : public testing::TestWithParam<std::tuple<unsigned, bool>> {
 protected:
  const unsigned members = std::get<0>(GetParam());
  const bool forwarded = std::get<1>(GetParam());
};

TEST_P(ALargeWrite, CommitsOnceAndCostsNoLeader) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Outcome outcome = write_large_value(seed, members, forwarded);
    EXPECT_TRUE(outcome.committed) << seed;
    EXPECT_TRUE(outcome.kept_leader) << seed;
    EXPECT_EQ(outcome.extra_copies, 0U) << seed;
  }
}

TEST_P(ALargeWrite, DeposesTheLeaderUnlessPartialFramesCount) {
  int deposed = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    if (!write_large_value(seed, members, forwarded, "partial-frame-is-contact").kept_leader) {
      ++deposed;
    }
  }
  EXPECT_GT(deposed, 0);
}

INSTANTIATE_TEST_SUITE_P(MembersAndForwarding, ALargeWrite,
                         testing::Combine(testing::Values(2U, 3U, 5U), testing::Bool()));

TEST(AForwardedWrite, IsSentAgainUnlessItWaitsForTheLink) {
  EXPECT_GT(write_large_value(1, 3, true, "wait-for-busy-link").extra_copies, 0U);
}

TEST(AForwardedWrite, IsSentAgainIfItWasLost) {
  TestCluster cluster(slow_links(1, 3));
  int sent = 0;
  cluster.hooks.copies = [&](const Host&, const Host&, const Packet& packet) {
    return peer_message_in<LeaderRequest>(packet) != nullptr && ++sent == 1 ? 0U : 1U;
  };
  EXPECT_EQ(error_of(cluster.call(cluster.follower(), large_write())), std::nullopt);
  EXPECT_EQ(sent, 2);
}

// The leader probes with the large entry, and a success of the follower would make it send another.
TEST(AFollowerThatCatchesUp, ReceivesALargeEntryOnce) {
  TestCluster cluster(slow_links(1, 3));
  Host& late = cluster.follower();
  cluster.crash(late, false);
  ASSERT_EQ(error_of(cluster.call(*cluster.leader(), large_write())), std::nullopt);
  const std::uint64_t before = cluster.bytes_sent();
  cluster.start(late);
  cluster.run_for(seconds(6));
  EXPECT_EQ(late.applied_index(), cluster.leader()->applied_index());
  EXPECT_EQ((cluster.bytes_sent() - before) / value_bytes, 1U);
}

TEST(ALeaderThatCrashesWithinAFrame, IsReplaced) {
  TestCluster cluster(slow_links(1, 3));
  Host& leader = *cluster.leader();
  cluster.submit(leader, large_write());
  cluster.run_for(Millis(500));
  cluster.crash(leader, false);
  cluster.run_for(Millis(2100));
  EXPECT_NE(cluster.leader(), nullptr);
}

TEST(ALeaderWhoseFollowersDisksHang, StepsDownAlthoughItsFramesArrive) {
  TestCluster cluster(slow_links(1, 2));
  Host& leader = *cluster.leader();
  cluster.slow_disk(cluster.follower(), seconds(60), seconds(60));
  cluster.submit(leader, WriteRequest{store::Put{"k", "v"}});
  cluster.run_for(Millis(50));
  for (int i = 0; i < 4; ++i) cluster.submit(leader, large_write());
  cluster.run_for(Millis(4100));
  EXPECT_FALSE(leader.leads());
}

}  // namespace
}  // namespace raft::member
