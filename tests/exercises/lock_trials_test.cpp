// The nights on which a reader's lock is tried, with locks that are wrong.

#include "lock_trials.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "../../exercises/11-store/02-the-one-before/solution/lock.h"

namespace {

using raft::store::LeaseId;
using raft::store::Response;
using testing::HasSubstr;

constexpr LockRules right{.take = take, .token = token, .admits = admits};

TEST(LockTrials, FindNothingWrongWithTheRightRules) {
  EXPECT_EQ(trouble_with_two(right), "");
  EXPECT_EQ(trouble_in_turn(right), "");
  EXPECT_EQ(trouble_with_a_pause(right), "");
  EXPECT_EQ(trouble_on_drawn_nights(right), "");
}

TEST(LockTrials, FindALockWithoutALease) {
  LockRules wrong = right;
  wrong.take = [](const std::string& who, LeaseId) { return take(who, 0); };
  EXPECT_THAT(trouble_with_two(wrong), HasSubstr("B can't acquire the lock"));
}

TEST(LockTrials, FindAFileServerThatTakesEachNumberOnce) {
  LockRules wrong = right;
  wrong.admits = [](std::int64_t& remembered, std::int64_t number) {
    return number > remembered && admits(remembered, number);
  };
  EXPECT_THAT(trouble_in_turn(wrong), HasSubstr("its write should be accepted"));
}

TEST(LockTrials, FindAFileServerThatRemembersNothing) {
  LockRules wrong = right;
  wrong.admits = [](std::int64_t& remembered, std::int64_t number) { return number >= remembered; };
  EXPECT_THAT(trouble_with_a_pause(wrong), HasSubstr("this write should be rejected"));
}

// They are chosen so that nobody can guess them, and not in any order.
TEST(LockTrials, FindThatTheNamesOfLeasesAreNoTokens) {
  LockRules wrong = right;
  wrong.token = [](const Response&, LeaseId lease) { return lease; };
  EXPECT_NE(trouble_on_drawn_nights(wrong), "");
}

}  // namespace
