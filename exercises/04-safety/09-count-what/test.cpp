#include "frame.h"
#include "may_commit.h"

namespace raft {
namespace {

Log log_of(std::initializer_list<std::uint64_t> terms) {
  Log log;
  for (const std::uint64_t term : terms) log.append({.term = {term}});
  return log;
}

TEST(ALeader, commits_entries_of_its_current_term) {
  EXPECT_TRUE(may_commit(log_of({1, 1, 3}), {3}, {3}))
      << "Entry 3 has term 3, so the leader of term 3 may commit it.";
  EXPECT_TRUE(may_commit(log_of({1, 3, 3}), {3}, {2}))
      << "Entry 2 has term 3, so the leader of term 3 may commit it. It doesn't have to be the "
         "last entry in the log.";
}

TEST(ALeader, does_not_count_replicas_of_older_entries) {
  EXPECT_FALSE(may_commit(log_of({1, 1, 3}), {3}, {2}))
      << "Entry 2 has term 1, so the leader of term 3 may not commit it by counting replicas. As "
         "Figure 8 shows, an old entry on a majority can still be overwritten.";
  EXPECT_FALSE(may_commit(log_of({1}), {3}, {1}))
      << "Entry 1 has term 1, so the leader of term 3 may not commit it, even though it is the "
         "last entry in the log.";
}

TEST(AClusterWithYourCode, passes_the_figure_8_scenario) {
  // With a no-op behind it the old entry is safe; the figure has none.
  expect_no(trouble_in("exercises/04-safety/09-count-what/run.raft",
                       {.may_commit = may_commit, .begins_with_no_op = false}));
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.may_commit = may_commit}));
}

}  // namespace
}  // namespace raft
