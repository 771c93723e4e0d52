#include "frame.h"
#include "up_to_date.h"

namespace raft {
namespace {

LogPosition end(std::uint64_t term, std::uint64_t index) { return {{term}, {index}}; }

TEST(AHigherLastTerm, wins_regardless_of_length) {
  EXPECT_TRUE(at_least_as_good(end(3, 1), end(2, 900)))
      << "The candidate's log ends at index 1 with term 3, and the voter's at index 900 with term "
         "2. Return true, because the higher last term wins.";
  EXPECT_FALSE(at_least_as_good(end(2, 900), end(3, 1)))
      << "The candidate's log ends at index 900 with term 2, and the voter's at index 1 with term "
         "3. Return false, because the higher last term wins.";
}

TEST(WithEqualLastTerms, the_longer_log_wins) {
  EXPECT_TRUE(at_least_as_good(end(2, 5), end(2, 4)))
      << "Both logs end with term 2, and the candidate's is longer. Return true.";
  EXPECT_FALSE(at_least_as_good(end(2, 4), end(2, 5)))
      << "Both logs end with term 2, and the candidate's is shorter. Return false.";
}

TEST(EqualLogs, are_up_to_date_enough) {
  EXPECT_TRUE(at_least_as_good(end(2, 5), end(2, 5)))
      << "Both logs end at index 5 with term 2. Return true, because they are equally up-to-date.";
  EXPECT_TRUE(at_least_as_good(end(0, 0), end(0, 0)))
      << "Both logs are empty. Return true, because they are equally up-to-date.";
}

TEST(AllSmallLogs, are_compared_correctly) {
  for (std::uint64_t a = 0; a < 36; ++a) {
    for (std::uint64_t b = 0; b < 36; ++b) {
      const LogPosition x = end(a / 6, a % 6), y = end(b / 6, b % 6);
      EXPECT_TRUE(at_least_as_good(x, y) || at_least_as_good(y, x))
          << "Two servers would deny each other's vote requests, so the cluster might never elect "
             "a leader.";
      EXPECT_TRUE(at_least_as_good(x, y) == (a >= b))
          << "The candidate's log ends at index " << x.index.value << " with term " << x.term.value
          << ", and the voter's at index " << y.index.value << " with term " << y.term.value
          << ". Return " << (a >= b) << ".";
    }
  }
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.up_to_date = at_least_as_good}));
}

}  // namespace
}  // namespace raft
