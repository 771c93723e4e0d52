#include "frame.h"
#include "won.h"

namespace raft {
namespace {

constexpr ServerId S1{1}, S2{2}, S3{3}, S4{4}, S9{9};

TEST(InAClusterOfThree, two_votes_win) {
  Votes votes(ServerSet::first(3));
  votes.count(S1);
  EXPECT_FALSE(votes.won()) << "won() should be false with one vote out of three.";
  votes.count(S3);
  EXPECT_TRUE(votes.won()) << "won() should be true with two votes out of three.";
}

TEST(InAClusterOfThree, a_duplicated_vote_counts_once) {
  Votes votes(ServerSet::first(3));
  votes.count(S2);
  votes.count(S2);
  EXPECT_FALSE(votes.won())
      << "won() should be false after two replies from S2: a vote that arrives twice counts once.";
}

TEST(InAClusterOfThree, a_vote_from_an_outsider_does_not_count) {
  Votes votes(ServerSet::first(3));
  votes.count(S1);
  votes.count(S9);
  EXPECT_FALSE(votes.won()) << "won() should be false after votes from S1 and S9, because S9 is "
                               "not one of the three voters.";
}

TEST(InAClusterOfFour, three_votes_are_needed) {
  Votes votes(ServerSet::first(4));
  votes.count(S1);
  votes.count(S2);
  EXPECT_FALSE(votes.won())
      << "won() should be false with two votes out of four, which is only half.";
  votes.count(S4);
  EXPECT_TRUE(votes.won()) << "won() should be true with three votes out of four.";
}

TEST(InAClusterOfOne, a_single_vote_wins) {
  Votes votes(ServerSet::first(1));
  EXPECT_FALSE(votes.won())
      << "won() should be false before any vote is counted, even the candidate's own.";
  votes.count(S1);
  EXPECT_TRUE(votes.won()) << "won() should be true with one vote out of one.";
}

bool won(ServerSet granted, ServerSet voters) {
  Votes votes(voters);
  for (const ServerId server : granted) votes.count(server);
  return votes.won();
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.won = won}));
}

}  // namespace
}  // namespace raft
