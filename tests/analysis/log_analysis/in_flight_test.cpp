#include "analysis/log_analysis/in_flight.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "analysis/log_analysis/loss_replay.h"
#include "analysis/log_analysis/naive_delays.h"
#include "analysis/log_analysis/practice.h"
#include "analysis/log_analysis/report.h"

namespace raft::log_analysis {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* lost_to_one_request = "1 1 3 / 1 1 / 1 1 / 1 / 1 1";

Analysis with_losses_replayed(std::string_view text, std::optional<Term> last_term = std::nullopt) {
  Analysis analysis = analyze(parse_drawing(text).value(), last_term).value();
  check_losses(analysis);
  return analysis;
}

TEST(InFlight, AgreesWithTheEnumerationOnTinyDrawings) {
  EXPECT_GT(naive::check_delays(3, 3, 3), 0U);
}

TEST(InFlight, OneDelayedRequestLosesEntriesThatATextbookCallsSafe) {
  const Analysis analysis = with_losses_replayed(lost_to_one_request);
  EXPECT_THAT(analysis.safety->safe, IsEmpty());
  EXPECT_THAT(analysis.textbook->safe, ElementsAre(1, 1));
  EXPECT_EQ(analysis.safety->loss.value().changes.size(), 1U);
  EXPECT_THAT(report_json(analysis),
              AllOf(HasSubstr(R"("safe":0)"), HasSubstr(R"("safe_if_nothing_in_flight":2)"),
                    HasSubstr(R"("marks":[])"), HasSubstr("No entry is safe."),
                    HasSubstr("as textbooks assume, the first 2 entries are safe"),
                    HasSubstr("accepts a delayed request")));
}

// S3 may have won term 2, or have the vote for it in flight.
TEST(InFlight, ALeaderThatLeftNoEntryCanStillAppendOne) {
  const Analysis analysis = with_losses_replayed("1 1 3 / 1 1 / 1");
  EXPECT_THAT(analysis.safety->safe, ElementsAre(1));
  EXPECT_THAT(report_json(analysis), HasSubstr("S3 still acts as the leader of term 2"));
}

TEST(InFlight, TheLastTermLimitsWhatCanBeInFlight) {
  const Analysis early = with_losses_replayed("1 1 / 1 1 / 1");
  EXPECT_THAT(early.safety->safe, ElementsAre(1, 1));
  EXPECT_THAT(report_json(early),
              AllOf(HasSubstr("if no server has gone beyond term 2"), Not(HasSubstr("textbooks"))));
  EXPECT_THAT(with_losses_replayed("1 1 / 1 1 / 1", 3).safety->safe, ElementsAre(1));
}

TEST(InFlight, ASearchThatGivesUpClaimsNoSafety) {
  Analysis analysis = with_losses_replayed(lost_to_one_request);
  for (std::uint64_t steps = 0; steps < 400; ++steps) {
    ASSERT_THAT(find_safety_in_flight(analysis.drawing, 4, {1, 1}, steps).safe, IsEmpty()) << steps;
  }
  analysis.safety = find_safety_in_flight(analysis.drawing, 4, {1, 1}, 2);
  EXPECT_THAT(report_json(analysis),
              AllOf(HasSubstr("No entry is known to be safe. The search could not decide"),
                    Not(HasSubstr("this run loses"))));
}

TEST(InFlight, NoPracticeDrawingDependsOnWhatIsInFlight) {
  for (const Drawing& drawing : practice_drawings(2, 100)) {  // unfiltered, three would
    const Analysis analysis = *analyze(drawing);
    if (!analysis.safety) continue;
    EXPECT_EQ(analysis.safety->safe, analysis.textbook->safe) << one_line(drawing);
  }
}

}  // namespace
}  // namespace raft::log_analysis
