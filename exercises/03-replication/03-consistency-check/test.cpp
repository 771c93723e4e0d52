#include "frame.h"
#include "holds.h"

namespace raft {
namespace {

Log log_of(std::initializer_list<std::uint64_t> terms) {
  Log log;
  for (const std::uint64_t term : terms) log.append({.term = {term}});
  return log;
}

TEST(TheCheck, fails_past_the_end_of_the_log) {
  EXPECT_FALSE(holds(log_of({1, 1}), {{1}, {3}}))
      << "The log has two entries, so the check should fail for index 3.";
}

TEST(TheCheck, fails_if_the_term_differs) {
  EXPECT_FALSE(holds(log_of({1, 1, 2}), {{1}, {3}}))
      << "Entry 3 has term 2 and the leader expects term 1. The check should fail, because the "
         "term differs.";
  EXPECT_FALSE(holds(log_of({1, 1, 2}), {{3}, {3}}))
      << "Entry 3 has term 2 and the leader expects term 3. The check should fail, because the "
         "term differs.";
}

TEST(TheCheck, passes_if_index_and_term_match) {
  EXPECT_TRUE(holds(log_of({1, 1, 2}), {{2}, {3}}))
      << "The log's terms are [1, 1, 2], so the check should pass for index 3 with term 2.";
  EXPECT_TRUE(holds(log_of({1, 1, 2}), {{1}, {1}}))
      << "The log's terms are [1, 1, 2], so the check should pass for index 1 with term 1.";
}

TEST(TheCheck, always_passes_at_index_0) {
  EXPECT_TRUE(holds(log_of({}), {{0}, {0}}))
      << "The check should pass for index 0 with term 0, even if the log is empty.";
  EXPECT_TRUE(holds(log_of({3, 3}), {{0}, {0}}))
      << "The log's terms are [3, 3]. The check should pass for index 0 with term 0.";
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.holds = holds}));
}

}  // namespace
}  // namespace raft
