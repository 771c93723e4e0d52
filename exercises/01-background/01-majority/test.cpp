#include "frame.h"
#include "majority.h"

TEST(AMajority, is_more_than_half) {
  EXPECT_EQ(majority_of(3), 2u);
  EXPECT_EQ(majority_of(4), 3u)
      << "Two of four servers are only half, so the other two could decide differently.";
  EXPECT_EQ(majority_of(5), 3u);
  EXPECT_EQ(majority_of(1), 1u);
}

TEST(AMajority, overlaps_every_other_majority) {
  for (unsigned n = 1; n <= 9; ++n) {
    EXPECT_TRUE(2 * majority_of(n) > n)
        << "majority_of(" << n << ") is " << majority_of(n) << ", which is not more than half.";
    EXPECT_TRUE(majority_of(n) <= n) << "majority_of(" << n << ") is " << majority_of(n)
                                     << ", which is more than the whole cluster.";
  }
}

TEST(AMajority, is_as_small_as_possible) {
  for (unsigned n = 1; n <= 9; ++n) {
    EXPECT_TRUE(2 * (majority_of(n) - 1) <= n) << "majority_of(" << n << ") is " << majority_of(n)
                                               << ", but a smaller group is also more than half.";
  }
}

TEST(ACluster, tolerates_failures_that_leave_a_majority) {
  EXPECT_EQ(failures_survived_by(3), 1u);
  EXPECT_EQ(failures_survived_by(4), 1u);
  EXPECT_EQ(failures_survived_by(5), 2u);
  EXPECT_EQ(failures_survived_by(1), 0u);
  EXPECT_EQ(failures_survived_by(2), 0u);
  for (unsigned n = 6; n <= 9; ++n) {
    EXPECT_EQ(failures_survived_by(n), n - majority_of(n))
        << "The cluster has " << n << " servers.";
  }
  EXPECT_EQ(failures_survived_by(0), 0u) << "An empty cluster has no server that could fail.";
}
