#include "frame.h"
#include "ready.h"

TEST(ANewServer, is_ready_after_a_fast_round) {
  Round round{.target = 100, .round = 1, .ticks = 149};
  EXPECT_TRUE(judge(round, 100, 120, 150) == Newcomer::ready)
      << "The round finished in 149 ticks and the election timeout is 150. Return Newcomer::ready.";
  round = {.target = 100, .round = 1, .ticks = 20};
  EXPECT_TRUE(judge(round, 110, 120, 150) == Newcomer::ready)
      << "The match index, 110, passed the target of 100 in 20 ticks. Return Newcomer::ready.";
}

TEST(ANewServer, is_not_ready_in_the_middle_of_a_round) {
  Round round{.target = 100, .round = 1, .ticks = 3};
  EXPECT_TRUE(judge(round, 99, 120, 150) == Newcomer::wait)
      << "The match index is 99 and the round's target is 100. Return Newcomer::wait.";
}

TEST(ASlowRound, starts_another_round) {
  Round round{.target = 100, .round = 1, .ticks = 150};
  EXPECT_TRUE(judge(round, 100, 120, 150) == Newcomer::wait)
      << "The round took 150 ticks, a whole election timeout. After a slow round, return "
         "Newcomer::wait.";
  EXPECT_EQ(round.target, 120u) << "The next round's target is the leader's last index.";
  EXPECT_EQ(round.round, 2u) << "Increment the round number when the next round begins.";
  EXPECT_EQ(round.ticks, 0u) << "Reset the ticks when the next round begins.";
}

TEST(NineSlowRounds, are_allowed) {
  Round round{.target = 100, .round = 9, .ticks = 500};
  EXPECT_TRUE(judge(round, 100, 900, 150) == Newcomer::wait)
      << "The ninth round was slow, and ten are allowed. Return Newcomer::wait.";
  EXPECT_EQ(round.round, 10u) << "A slow ninth round should start the tenth.";
  round.ticks = 20;
  EXPECT_TRUE(judge(round, 900, 910, 150) == Newcomer::ready)
      << "The tenth round finished in 20 ticks, which is fast enough. Return Newcomer::ready.";
}

TEST(TenSlowRounds, abort_the_change) {
  Round round{.target = 100, .round = 10, .ticks = 500};
  EXPECT_TRUE(judge(round, 100, 900, 150) == Newcomer::hopeless)
      << "The tenth round was slow. Return Newcomer::hopeless.";
}

TEST(ARoundLongerThanTenTimeouts, aborts_the_change) {
  Round round{.target = 100, .round = 1, .ticks = 1501};
  EXPECT_TRUE(judge(round, 5, 100, 150) == Newcomer::hopeless)
      << "The round is unfinished after 1501 ticks, more than ten election timeouts of 150. Return "
         "Newcomer::hopeless.";
  round.ticks = 1500;
  EXPECT_TRUE(judge(round, 5, 100, 150) == Newcomer::wait)
      << "The round is unfinished after exactly ten election timeouts, which is still allowed. "
         "Return Newcomer::wait.";
}
