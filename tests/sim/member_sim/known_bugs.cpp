#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

#include "sim/member_sim/campaign.h"

namespace raft::member_sim {
namespace {

constexpr std::uint64_t max_seeds = 500;

class AKnownBug : public testing::TestWithParam<std::size_t> {
 protected:
  const Bug& bug = known_bugs.at(GetParam());
};

TEST_P(AKnownBug, IsFoundByRandomRunsAndShrinksToAPlanThatPassesWithoutIt) {
  CampaignResult result = run_campaign({.seeds = max_seeds, .bug = &bug});
  // A bug can first show through a consequence, which violates another guarantee.
  while (result.failure && result.failure->guarantee != bug.violates) {
    ASSERT_FALSE(run_plan(generate_plan(result.failed_seed)).failure);
    const std::uint64_t done = result.failed_seed;
    result = run_campaign({.first_seed = done + 1, .seeds = max_seeds - done, .bug = &bug});
  }
  ASSERT_TRUE(result.failure);

  const Plan shrunk = shrink_plan(generate_plan(result.failed_seed), &bug, *result.failure);
  EXPECT_LE(shrunk.steps.size(), 15u);
  EXPECT_EQ(run_plan(shrunk, {&bug}).failure.value().guarantee, bug.violates);
  EXPECT_FALSE(run_plan(shrunk).failure);
}

std::string test_name(const testing::TestParamInfo<std::size_t>& info) {
  std::string name(known_bugs.at(info.param).name);
  std::ranges::replace(name, '-', '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Bugs, AKnownBug, testing::Range(std::size_t{0}, known_bugs.size()),
                         test_name);

}  // namespace
}  // namespace raft::member_sim
