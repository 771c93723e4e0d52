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
  const CampaignResult result = run_campaign({.seeds = max_seeds, .bug = &bug});
  ASSERT_TRUE(result.failure);
  ASSERT_EQ(name_of(result.failure->guarantee), name_of(bug.violates)) << result.failure->detail;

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
