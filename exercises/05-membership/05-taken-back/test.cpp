#include "frame.h"
#include "in_force.h"

namespace raft {
namespace {

const Configuration three{.voters = ServerSet::first(3), .outgoing = {}};
const Configuration four{.voters = ServerSet::first(4), .outgoing = {}};
const Configuration five{.voters = ServerSet::first(5), .outgoing = {}};

TEST(AConfiguration, takes_effect_when_it_is_appended) {
  Members members(three);
  members.appended({4}, four);
  EXPECT_TRUE(members.in_force() == four)
      << "A configuration was appended at index 4, so in_force() should return it.";
}

TEST(ATruncation, restores_the_previous_configuration) {
  Members members(three);
  members.appended({4}, four);
  members.truncated({4});
  EXPECT_TRUE(members.in_force() == three)
      << "The configuration at index 4 was truncated, so in_force() should return the previous "
         "configuration.";
}

TEST(OneTruncation, can_remove_several_configurations) {
  Members members(three);
  members.appended({4}, four);
  members.appended({6}, five);
  members.truncated({3});
  EXPECT_TRUE(members.in_force() == three)
      << "The configurations at indexes 4 and 6 were both removed by truncated(3), so in_force() "
         "should return the initial one.";
}

TEST(ATruncatedConfiguration, never_comes_back) {
  Members members(three);
  members.appended({4}, four);
  members.truncated({4});
  members.appended({7}, five);
  members.truncated({5});
  EXPECT_TRUE(members.in_force() == three)
      << "The configuration at index 4 was truncated, and so was a later one at index 7. "
         "in_force() should return the initial one.";
}

TEST(AnEarlierConfiguration, survives_a_truncation_after_its_index) {
  Members members(three);
  members.appended({4}, four);
  members.appended({6}, five);
  members.truncated({5});
  EXPECT_TRUE(members.in_force() == four) << "With configurations at indexes 4 and 6, truncated(5) "
                                             "should leave the one at index 4 in effect.";
  members.truncated({5});
  EXPECT_TRUE(members.in_force() == four) << "A second truncated(5) removes no configuration, so "
                                             "the one at index 4 should still be in effect.";
}

}  // namespace
}  // namespace raft
