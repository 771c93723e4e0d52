#include "enough.h"
#include "frame.h"

namespace raft {
namespace {

constexpr ServerId S1{1}, S2{2}, S3{3}, S4{4}, S5{5};
const Configuration plain{.voters = {S1, S2, S3}, .outgoing = {}};
const Configuration joint{.voters = {S3, S4, S5}, .outgoing = {S1, S2, S3}};

TEST(ASimpleQuorum, is_a_majority_of_the_voters) {
  EXPECT_TRUE(enough({S1, S3}, plain))
      << "The voters are S1, S2 and S3, so S1 and S3 are a quorum.";
  EXPECT_FALSE(enough({S1, S4}, plain))
      << "The voters are S1, S2 and S3, so S1 and S4 are not a quorum.";
}

TEST(AJointQuorum, needs_more_than_one_majority) {
  EXPECT_FALSE(enough({S4, S5}, joint))
      << "The old voters are S1, S2, S3 and the new ones S3, S4, S5. S4 and S5 are not a quorum, "
         "because the new voters alone can't decide.";
  EXPECT_FALSE(enough({S1, S2}, joint))
      << "The old voters are S1, S2, S3 and the new ones S3, S4, S5. S1 and S2 are not a quorum, "
         "because the old voters alone can't decide.";
  EXPECT_FALSE(enough({S3, S4, S5}, joint))
      << "The old voters are S1, S2, S3 and the new ones S3, S4, S5. S3, S4 and S5 are three of "
         "the five servers, but only one of the old voters, so they are not a quorum.";
}

TEST(AJointQuorum, is_a_majority_of_both_sets) {
  EXPECT_TRUE(enough({S1, S3, S4}, joint))
      << "The old voters are S1, S2, S3 and the new ones S3, S4, S5. S1, S3 and S4 are a quorum, "
         "because S3 counts in both sets.";
  EXPECT_TRUE(enough({S1, S2, S4, S5}, joint))
      << "The old voters are S1, S2, S3 and the new ones S3, S4, S5. S1, S2, S4 and S5 include two "
         "of each, so they are a quorum.";
  const Configuration growing{.voters = {S1, S2, S3, S4}, .outgoing = {S1, S2, S3}};
  EXPECT_FALSE(enough({S1, S2}, growing)) << "S4 is joining S1, S2 and S3. S1 and S2 are only half "
                                             "of the four new voters, so they are not a quorum.";
  EXPECT_TRUE(enough({S1, S2, S4}, growing))
      << "S4 is joining S1, S2 and S3. S1, S2 and S4 are two of the three old voters and three of "
         "the four new ones, so they are a quorum.";
}

unsigned of(ServerSet some, ServerSet voters) { return (some & voters).size(); }

TEST(EverySetOfServers, is_classified_correctly) {
  for (std::uint64_t bits = 0; bits < 32; ++bits) {
    const ServerSet some = ServerSet::from_bits(bits);
    EXPECT_TRUE(enough(some, plain) == (of(some, plain.voters) >= 2))
        << "With the voters " << to_string(plain.voters) << ", your result for " << to_string(some)
        << " should be " << !enough(some, plain) << ".";
    EXPECT_TRUE(enough(some, joint) ==
                (of(some, joint.voters) >= 2 && of(some, joint.outgoing) >= 2))
        << "With the old voters " << to_string(joint.outgoing) << " and the new voters "
        << to_string(joint.voters) << ", your result for " << to_string(some) << " should be "
        << !enough(some, joint) << ".";
  }
}

TEST(AnyTwoJointQuorums, overlap) {
  for (std::uint64_t a = 0; a < 32; ++a) {
    for (std::uint64_t b = 0; b < 32; ++b) {
      const ServerSet x = ServerSet::from_bits(a), y = ServerSet::from_bits(b);
      if (enough(x, joint) && enough(y, joint)) {
        EXPECT_FALSE((x & y).empty())
            << "You accept both " << to_string(x) << " and " << to_string(y)
            << " as quorums, but they have no server in common.";
      }
    }
  }
}

TEST(AClusterWithYourCode, has_no_disjoint_quorums) {
  expect_no(trouble_in("diagrams/05-membership/disjoint-majorities.raft", {.enough = enough}));
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.enough = enough}, "raft"));
}

}  // namespace
}  // namespace raft
