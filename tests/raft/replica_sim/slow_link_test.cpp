/// @file
/// Liveness on a link of 100 Mbit/s (coordination/slow_links.h): a command of the permitted size
/// commits, is sent once, and costs no leader.

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>

#include "raft/replica_sim/loaded_cluster.h"
#include "sim/member_sim/bugs.h"

namespace raft::replica_sim::slow_link_test {
namespace {

using namespace std::chrono_literals;

// The command and the bandwidth are both a 32nd of the real ones, so the times are the same.
constexpr std::size_t command_bytes = (16 << 20) / 32;
constexpr std::uint64_t bandwidth = 100'000'000 / 8 / 32;
constexpr std::uint64_t seeds = 10;

struct Outcome {
  bool committed = false;
  bool kept_leader = false;
  std::uint64_t extra_copies = 0;
};

Outcome propose_large_command(std::uint64_t seed, unsigned members, bool forwarded,
                              std::string_view disabled_rule = {}) {
  member_sim::ClusterSettings settings = loaded::settings(seed, members, 0);
  settings.bandwidth = bandwidth;
  member_sim::Report report;
  SimulatedReplicas replicas(settings, report);
  replicas.turn_ended = [](Replica&, const net::Members&) {};
  replicas.run_to(6s);
  Replica& leader = *replicas.leader();
  const std::uint64_t term = leader.core->status().term;

  Outcome outcome;
  member_sim::disabled_rule = disabled_rule;
  replicas.submit(
      forwarded ? *replicas.find(leader.id % members + 1) : leader,
      {.kind = loaded::Kind::propose, .bytes = "#1 k=" + std::string(command_bytes, 'v')},
      [&](const net::Result& result) { outcome.committed = result.has_value(); });
  replicas.run_to(14s);
  member_sim::disabled_rule = {};
  EXPECT_FALSE(report.failure) << report.failure->detail;
  outcome.kept_leader = leader.leads() && leader.core->status().term == term;
  outcome.extra_copies =
      replicas.bytes_sent() / command_bytes - (forwarded ? members : members - 1);
  return outcome;
}

class ALargeCommand : public testing::TestWithParam<std::tuple<unsigned, bool>> {
 protected:
  const unsigned members = std::get<0>(GetParam());
  const bool forwarded = std::get<1>(GetParam());
};

TEST_P(ALargeCommand, CommitsOnceAndCostsNoLeader) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Outcome outcome = propose_large_command(seed, members, forwarded);
    EXPECT_TRUE(outcome.committed) << seed;
    EXPECT_TRUE(outcome.kept_leader) << seed;
    EXPECT_EQ(outcome.extra_copies, 0U) << seed;
  }
}

TEST_P(ALargeCommand, DeposesTheLeaderUnlessPartialFramesCount) {
  std::uint64_t seed = 1;
  while (propose_large_command(seed, members, forwarded, "partial-frame-is-contact").kept_leader) {
    ASSERT_LT(++seed, 100U);
  }
}

INSTANTIATE_TEST_SUITE_P(MembersAndForwarding, ALargeCommand,
                         testing::Combine(testing::Values(2U, 3U), testing::Bool()));

TEST(AForwardedCommand, IsSentAgainUnlessItWaitsForTheLink) {
  EXPECT_GT(propose_large_command(1, 3, true, "wait-for-busy-link").extra_copies, 0U);
}

}  // namespace
}  // namespace raft::replica_sim::slow_link_test
