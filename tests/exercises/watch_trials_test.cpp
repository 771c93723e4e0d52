// The days of a display on which a reader hunts a bug.

#include "watch_trials.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using enum Step;
using testing::HasSubstr;

TEST(WatchTrials, ADisplayThatHearsTheAnswerFirstAndIsCutOffMissesAChange) {
  const Day day{change, ask, hear, reconnect};
  EXPECT_EQ(lost_on(day), "");
  EXPECT_EQ(escape_on(day), "");
}

TEST(WatchTrials, LessIsNotEnough) {
  for (const Day& day : {Day{change, ask, hear}, Day{change, hear, ask, hear, reconnect},
                         Day{change, ask, reconnect}, Day{ask, hear, change, reconnect}, Day{}}) {
    EXPECT_EQ(lost_on(day), "");
    EXPECT_THAT(escape_on(day), HasSubstr("don't expose the bug"));
  }
}

TEST(WatchTrials, TellTheDayLineByLine) {
  EXPECT_EQ(escape_on({change, hear, ask, hear, reconnect}),
            "  change     the store advances to revision 2\n"
            "  hear       the display receives the change at revision 2\n"
            "  ask        the display requests a progress notification\n"
            "  hear       the display receives a progress notification for revision 2\n"
            "  reconnect  the display resumes its watch from revision 3\n"
            "The display received every change, so these steps don't expose the bug.");
}

}  // namespace
