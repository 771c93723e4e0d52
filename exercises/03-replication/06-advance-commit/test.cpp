#include "commit_index.h"
#include "frame.h"

TEST(InAClusterOfFour, three_copies_are_needed) {
  EXPECT_EQ(commit_index(7, {7, 3, 2}), 3u)
      << "Only two of four servers store index 7, which is not a majority.";
  EXPECT_EQ(commit_index(7, {7, 7, 2}), 7u);
}

TEST(InAClusterOfFive, three_copies_are_needed) {
  EXPECT_EQ(commit_index(9, {9, 8, 3, 2}), 8u);
  EXPECT_EQ(commit_index(9, {0, 0, 0, 0}), 0u);
  EXPECT_EQ(commit_index(9, {1, 2, 0, 0}), 1u);
}

TEST(InAClusterOfThree, one_follower_is_enough) { EXPECT_EQ(commit_index(5, {0, 4}), 4u); }

TEST(InAClusterOfOne, the_leader_commits_alone) {
  EXPECT_EQ(commit_index(6, {}), 6u) << "The leader alone is a majority of one.";
}

TEST(InAClusterOfTwo, both_copies_are_needed) { EXPECT_EQ(commit_index(5, {3}), 3u); }

TEST(TheOrderOfTheFollowers, does_not_matter) {
  std::vector<std::uint64_t> match{1, 4, 7, 9};
  do {
    EXPECT_EQ(commit_index(9, match), 7u) << "Here, match is {" << match[0] << ", " << match[1]
                                          << ", " << match[2] << ", " << match[3] << "}.";
  } while (std::next_permutation(match.begin(), match.end()));
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.commit_index = commit_index}));
}
