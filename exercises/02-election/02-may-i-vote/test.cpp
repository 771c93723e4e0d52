#include "frame.h"
#include "may_vote.h"

namespace raft {
namespace {

constexpr ServerId S1{1}, S2{2};

TEST(AServer, grants_its_vote_to_the_first_candidate) {
  EXPECT_TRUE(may_vote({.current_term = {4}, .voted_for = std::nullopt}, S1))
      << "The server hasn't voted in term 4, so it should grant S1's request.";
}

TEST(AServer, gives_no_second_vote_in_the_same_term) {
  EXPECT_FALSE(may_vote({.current_term = {4}, .voted_for = S1}, S2))
      << "The server voted for S1 in term 4, so it should deny S2's request. It has one vote per "
         "term.";
}

TEST(AServer, repeats_its_vote_to_the_same_candidate) {
  EXPECT_TRUE(may_vote({.current_term = {4}, .voted_for = S1}, S1))
      << "The server voted for S1 in term 4, and S1 repeats its request. Grant it again, because "
         "the first reply may have been lost.";
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.may_vote = may_vote}));
}

}  // namespace
}  // namespace raft
