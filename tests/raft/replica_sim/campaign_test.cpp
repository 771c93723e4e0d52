// RAFT_FIRST_SEED and RAFT_SEEDS choose the seeds.

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

#include "raft/replica_sim/replica_run.h"
#include "raft/replica_sim/seeds.h"

namespace raft::replica_sim {
namespace {

using member_sim::generate_plan;

TEST(AShortCampaign, FindsNoViolationInTheReplicas) {
  constexpr std::uint64_t default_seeds = 100;
  const std::uint64_t first = from_environment("RAFT_FIRST_SEED", 1);
  const std::uint64_t seeds = from_environment("RAFT_SEEDS", default_seeds);
  member_sim::Coverage coverage;
  for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
    const member_sim::Report report = run_plan(generate_plan(seed));
    ASSERT_FALSE(report.failure) << fmt::format(
        "{}\nseed {} violates '{}': {}", fmt::join(run_plan(generate_plan(seed), true).steps, "\n"),
        seed, name_of(report.failure->guarantee), report.failure->detail);
    coverage.add(report.coverage);
  }
  if (seeds < default_seeds) return;
  const std::initializer_list<member_sim::Counter> counters = {"writes acknowledged",
                                                               "writes rejected",
                                                               "ambiguous writes applied",
                                                               "linearizable reads",
                                                               "members added",
                                                               "members removed",
                                                               "members moved",
                                                               "leaders removed",
                                                               "membership changes overwritten",
                                                               "snapshots installed",
                                                               "messages lost",
                                                               "messages without a route",
                                                               "messages duplicated",
                                                               "messages delayed",
                                                               "messages over one-way links",
                                                               "crashes",
                                                               "power failures",
                                                               "pauses",
                                                               "slow or stuck disks"};
  for (const member_sim::Counter counter : counters) {
    const std::string_view name = member_sim::counter_names.at(counter.index);
    fmt::print("{:>10}  {}\n", coverage[counter], name);
    EXPECT_GT(coverage[counter], 0U) << name;
  }
}

TEST(SimulatedReplicas, RunTheSameWayForTheSameSeed) {
  const member_sim::Report first = run_plan(generate_plan(1), true);
  EXPECT_FALSE(first.steps.empty());
  EXPECT_EQ(run_plan(generate_plan(1), true).steps, first.steps);
  EXPECT_EQ(run_plan(generate_plan(1)).coverage, first.coverage);
}

}  // namespace
}  // namespace raft::replica_sim
