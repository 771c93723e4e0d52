// RAFT_FIRST_SEED and RAFT_SEEDS choose the seeds.

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "raft/replica_sim/directory_run.h"
#include "raft/replica_sim/seeds.h"
#include "sim/member_sim/bugs.h"

namespace raft::replica_sim {
namespace {

class WrongDirectories : public testing::TestWithParam<Program> {
 protected:
  static constexpr std::uint64_t default_seeds = 100;

  ~WrongDirectories() override { member_sim::disabled_rule = {}; }

  // Whether a seed loses a write or mixes two histories.
  static bool is_unsafe_without(std::string_view rule) {
    member_sim::disabled_rule = rule;
    DirectoryCoverage coverage;
    for (std::uint64_t seed = 1; seed <= default_seeds; ++seed) {
      const auto failure = run_with_wrong_directories(GetParam(), seed, coverage).failure;
      if (!failure || failure->guarantee == member_sim::Guarantee::recovery) continue;
      fmt::print("seed {} without {}: {}\n", seed, rule, failure->detail);
      return true;
    }
    return false;
  }
};

TEST_P(WrongDirectories, NeverLoseAWriteOrMixTwoHistories) {
  const std::uint64_t first = from_environment("RAFT_FIRST_SEED", 1);
  const std::uint64_t seeds = from_environment("RAFT_SEEDS", default_seeds);
  DirectoryCoverage coverage;
  for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
    const auto failure = run_with_wrong_directories(GetParam(), seed, coverage).failure;
    if (!failure) continue;
    FAIL() << fmt::format(
        "{}\nseed {} violates '{}': {}",
        fmt::join(run_with_wrong_directories(GetParam(), seed, coverage, true).steps, "\n"), seed,
        name_of(failure->guarantee), failure->detail);
  }
  if (seeds < default_seeds) return;
  for (const std::string_view situation :
       {"wiped directories", "swapped directories", "stopped servers", "runs with two histories",
        "clusters that recovered"}) {
    fmt::print("{:>10}  {}\n", coverage[situation], situation);
    EXPECT_GT(coverage[situation], 0U) << situation;
  }
}

TEST_P(WrongDirectories, AreUnsafeWithoutIncarnations) {
  EXPECT_TRUE(is_unsafe_without("check-incarnations"));
}

TEST_P(WrongDirectories, AreUnsafeIfEachServerSendsOnlyItsOwnNumber) {
  EXPECT_TRUE(is_unsafe_without("share-incarnations"));
}

INSTANTIATE_TEST_SUITE_P(Both, WrongDirectories, testing::Values(Program::replica, Program::member),
                         [](const testing::TestParamInfo<Program>& program) {
                           return program.param == Program::replica ? "Replica" : "Member";
                         });

}  // namespace
}  // namespace raft::replica_sim
