#include "sim/member_sim/campaign.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>

#include "analysis/rendering/annotated.h"
#include "analysis/trace/json_lines.h"

namespace raft::member_sim {
namespace {

TEST(AShortCampaign, PassesAndLeavesNoCounterAtZero) {
  const CampaignResult result = run_campaign({.seeds = 150});
  ASSERT_FALSE(result.failure) << "seed " << result.failed_seed << ": " << result.failure->detail;
  for (std::size_t i = 0; i < counter_names.size(); ++i) {
    EXPECT_GT(result.coverage.counts.at(i), 0u) << counter_names.at(i);
  }
}

TEST(ACampaign, GivesTheSameResultWithAnyNumberOfThreads) {
  const CampaignResult alone = run_campaign({.seeds = 4});
  EXPECT_EQ(alone.runs, 4u);
  EXPECT_EQ(run_campaign({.seeds = 4, .threads = 3}).coverage, alone.coverage);
}

TEST(ARecordedRun, IsTheSameRunAndGivesAValidTrace) {
  for (std::uint64_t seed = 1; seed <= 2; ++seed) {
    const Plan plan = generate_plan(seed);
    const Report recorded = run_plan(plan, {.record = true});
    EXPECT_EQ(recorded.coverage, run_plan(plan).coverage);
    EXPECT_FALSE(recorded.steps.empty());

    const std::string file = to_json_lines(recorded.trace);
    const auto read = from_json_lines(file);
    ASSERT_TRUE(read) << read.error().text();
    EXPECT_EQ(read->events.size(), recorded.trace.events.size());
    EXPECT_FALSE(annotated(*read).empty());
  }
}

}  // namespace
}  // namespace raft::member_sim
