// Drawings whose answers others have published. Only the logs come from the sources.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "analysis/log_analysis/analysis.h"
#include "analysis/log_analysis/parser.h"
#include "analysis/log_analysis/replay.h"

namespace raft::log_analysis {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// The sources assume no further term, so the drawing must be possible without one.
Analysis possible(const std::string& text) {
  Analysis analysis = analyze(parse_drawing(text).value()).value();
  EXPECT_EQ(analysis.by_highest_term, Verdict::possible) << text;
  check_replay(analysis);
  return analysis;
}

std::string why_impossible(const std::string& text) {
  const Analysis analysis = analyze(parse_drawing(text).value()).value();
  EXPECT_EQ(analysis.verdict, Verdict::impossible) << text;
  return analysis.reason ? analysis.reason->summary : "";
}

std::string winners(const Analysis& analysis) {
  return names_of(analysis.drawing, analysis.winners);
}

// ---- Diego Ongaro, "Consensus: Bridging Theory and Practice" (2014), appendix A.1

TEST(RaftQuiz, Question1) {
  EXPECT_THAT(why_impossible("1 1 3 2 2"), HasSubstr("terms cannot decrease"));
  possible("1 1 2 2 2 3");
  possible("1 1 3 3 5");
  EXPECT_THAT(why_impossible("1 1 _ 2 2 2 2"), HasSubstr("hole"));
}

TEST(RaftQuiz, Question2) {
  const Analysis analysis = possible("1 1 2 2 2 2 4 / 1 1 1 3 / 1 1 2 2 2 / 1 / 1 1 2 2 2 2");
  EXPECT_THAT(analysis.safety->safe, ElementsAre(1, 1));
  EXPECT_THAT(analysis.textbook->on_majority, ElementsAre(1, 1, 2, 2, 2));
  EXPECT_EQ(winners(analysis), "S1, S2 and S5");
  EXPECT_EQ(analysis.textbook->loss.back().leader, 1U);
}

TEST(RaftQuiz, Question3) {
  const auto with_leader = [](const char* follower) {
    return std::string("1 1 3 3 3 5 / ? / ? / ? / ? / ") + follower;
  };
  EXPECT_THAT(why_impossible(with_leader("1 1 2 2 3")), HasSubstr("Log Matching"));
  EXPECT_THAT(why_impossible(with_leader("1 1 2 2 4 5")), HasSubstr("Log Matching"));
  possible(with_leader("1 1 6 6 6 6 6"));
  EXPECT_THAT(why_impossible(with_leader("1 1 3 3 2 2")), HasSubstr("terms cannot decrease"));
  possible(with_leader("1 1 1 1 1 1"));
}

// ---- Public threads

// github.com/etcd-io/etcd/issues/6895 has the logs, and github.com/talent-plan/tinykv/issues/327
// who can win. A comment in the first has S1 and S2 elect S3, but only S4 and S5 can have.
TEST(PublicThreads, Etcd6895) {
  const Analysis analysis = possible("1 / 1 / 2 / - / -");
  EXPECT_EQ(winners(analysis), "S1, S2 and S3");
  EXPECT_THAT(analysis.run.back().voters, ElementsAre(3, 4));
}

// github.com/etcd-io/etcd/issues/22442, with the logs that the members should have had.
TEST(PublicThreads, Etcd22442) {
  const Analysis analysis = possible("A: 1 1 2 2 / B: 1 1 2 2 / C: 1 1 1 1 1");
  EXPECT_EQ(winners(analysis), "A and B");
  EXPECT_THAT(analysis.safety->safe, ElementsAre(1, 1, 2, 2));
}

// stackoverflow.com/a/77375541, about a drawing from MIT's 6.824 that starts at index 10.
TEST(PublicThreads, StackOverflow77375541) { possible("3 / 3 3 4 / 3 3 5"); }

// stackoverflow.com/a/76035506 describes these two in words.
TEST(PublicThreads, StackOverflow76035506) {
  EXPECT_THAT(possible("1 / 1 / 1 / - / -").safety->safe, ElementsAre(1));
  EXPECT_THAT(possible("1 / 1 / - / - / -").safety->safe, IsEmpty());
}

// stackoverflow.com/q/46223417, about (c) and (e) of the Raft paper's Figure 8.
TEST(PublicThreads, StackOverflow46223417) {
  const Analysis c = possible("1 2 4 / 1 2 / 1 2 / 1 / 1 3");
  EXPECT_THAT(c.safety->safe, ElementsAre(1));
  EXPECT_EQ(c.textbook->loss.back().leader, 4U);
  const Analysis e = possible("1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3");
  EXPECT_THAT(e.safety->safe, ElementsAre(1, 2, 4));
  EXPECT_EQ(winners(e), "S1, S2 and S3");
}

// ---- The lecture notes of MIT's 6.824, on why the longest log must not win

TEST(LectureNotes, TheLongestLogLoses) {
  EXPECT_EQ(winners(possible("S1: 5 6 7\nS2: 5 8\nS3: 5 8")), "S2 and S3");
}

}  // namespace
}  // namespace raft::log_analysis
