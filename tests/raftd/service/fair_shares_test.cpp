#include "raftd/listener/fair_shares.h"

#include <gtest/gtest.h>

#include <string>

namespace raft::service {
namespace {

constexpr std::size_t mebibyte = 1 << 20;

TEST(FairShares, LetNobodyAskForEverythingAtOnce) {
  FairShares shares;
  int asked = 0;
  for (int i = 0; i < 1000; ++i) shares.ask("greedy", [&] { ++asked; });
  EXPECT_EQ(asked, 4);
  shares.ask("modest", [&] { asked = -1; });
  EXPECT_EQ(asked, -1);
}

TEST(FairShares, LetWhoAsksForLittleAskForMoreAtOnce) {
  FairShares shares;
  int asked = 0;
  for (int i = 0; i < 1000; ++i) shares.ask("modest", [&] { ++asked; });
  for (int i = 0; i < 100; ++i) shares.answered("modest", 0);
  EXPECT_EQ(asked, 100 + 104);
  shares.answered("modest", mebibyte);
  EXPECT_EQ(asked, 100 + 104) << "until it has fewer than that under way";
}

TEST(FairShares, AskAgainWhenSomethingWasTaken) {
  FairShares shares;
  int asked = 0;
  int answered = 0;
  for (int i = 0; i < 1000; ++i) shares.ask("greedy", [&] { ++asked; });
  for (; answered < asked; ++answered) shares.answered("greedy", mebibyte);
  EXPECT_LT(asked, 10);
  const int before = asked;
  shares.taken("greedy", static_cast<std::size_t>(answered) * mebibyte);
  EXPECT_EQ(asked, before + 4);
}

TEST(FairShares, AnswerWhoeverReadsBesideThoseWhoDoNot) {
  FairShares shares;
  int answered = 0;
  for (int i = 0; i < 1000; ++i) {
    const std::string greedy = "greedy " + std::to_string(i);
    shares.ask(greedy, [] {});
    shares.answered(greedy, mebibyte);
    shares.ask("modest", [&] { ++answered; });
    shares.answered("modest", mebibyte);
    shares.taken("modest", mebibyte);
  }
  EXPECT_EQ(answered, 1000);
}

TEST(FairShares, KeepTheOrderAndNoDeepStackIfAllIsAnsweredAtOnce) {
  FairShares shares;
  for (int i = 0; i < 4; ++i) shares.ask("one", [] {});
  int last = -1;
  for (int i = 0; i < 100'000; ++i) {
    shares.ask("one", [&, i] {
      EXPECT_EQ(std::exchange(last, i), i - 1);
      shares.answered("one", 0);
    });
  }
  shares.answered("one", 0);
  EXPECT_EQ(last, 99'999);
}

}  // namespace
}  // namespace raft::service
