#include <algorithm>
#include <ctime>
#include <numeric>

#include "frame.h"
#include "linearizable.h"

namespace {

Operation write(int value, int called, int returned) { return {called, returned, true, value}; }
Operation read(int value, int called, int returned) { return {called, returned, false, value}; }

std::string listed(const std::vector<Operation>& history) {
  std::string text;
  for (const Operation& one : history) {
    text += (one.write ? "\n  write " : "\n  read ") + std::to_string(one.value) + ", called at " +
            std::to_string(one.called) + ", returned at " + std::to_string(one.returned);
  }
  return text;
}

// All orders, one after another: slow and surely right.
bool by_all_orders(const std::vector<Operation>& history) {
  std::vector<std::size_t> order(history.size());
  std::iota(order.begin(), order.end(), 0u);
  do {
    int value = 0;
    bool fits = true;
    for (std::size_t a = 0; a < order.size() && fits; ++a) {
      const Operation& now = history[order[a]];
      for (std::size_t b = a + 1; b < order.size(); ++b) {
        fits &= history[order[b]].returned >= now.called;
      }
      fits &= now.write || now.value == value;
      if (now.write) value = now.value;
    }
    if (fits) return true;
  } while (std::next_permutation(order.begin(), order.end()));
  return false;
}

TEST(SequentialOperations, take_effect_in_order) {
  EXPECT_TRUE(linearizable({write(1, 0, 1), read(1, 2, 3)}))
      << "A write of 1 returns, and then a read returns 1. This history is linearizable.";
  EXPECT_FALSE(linearizable({write(1, 0, 1), read(0, 2, 3)}))
      << "A write of 1 returns, and then a read returns 0. That is a stale read, so this history "
         "is not linearizable.";
}

TEST(AReadDuringAWrite, may_return_either_value) {
  EXPECT_TRUE(linearizable({write(1, 0, 10), read(0, 2, 4)}))
      << "A read during a write of 1 returns 0. This history is linearizable.";
  EXPECT_TRUE(linearizable({write(1, 0, 10), read(1, 2, 4)}))
      << "A read during a write of 1 returns 1. This history is linearizable.";
}

TEST(TwoReadsDuringAWrite, must_not_go_back_in_time) {
  EXPECT_TRUE(linearizable({write(1, 0, 10), read(0, 2, 4), read(1, 6, 8)}))
      << "During a write of 1, one read returns 0 and a later read returns 1. This history is "
         "linearizable.";
  EXPECT_FALSE(linearizable({write(1, 0, 10), read(1, 2, 4), read(0, 6, 8)}))
      << "During a write of 1, one read returns 1 and a later read returns 0. This history is not "
         "linearizable.";
}

TEST(TwoOverlappingWrites, may_take_effect_in_either_order) {
  EXPECT_TRUE(linearizable({write(1, 0, 5), write(2, 1, 6), read(1, 7, 8)}))
      << "Writes of 1 and 2 overlap, and a later read returns 1. This history is linearizable.";
  EXPECT_FALSE(linearizable({write(1, 0, 5), write(2, 1, 6), read(1, 7, 8), read(2, 9, 10)}))
      << "Writes of 1 and 2 overlap. After both have returned, one read returns 1 and the next "
         "returns 2. This history is not linearizable.";
}

TEST(RandomHistories, match_an_exhaustive_search) {
  for (std::uint64_t seed = 0; seed < 3000; ++seed) {
    raft::Random random(seed);
    std::vector<Operation> history;
    for (int i = 0; i < 5; ++i) {
      const int called = static_cast<int>(random.between(0, 12));
      const int returned = called + 1 + static_cast<int>(random.between(0, 5));
      history.push_back(
          {called, returned, random.between(0, 1) == 0, static_cast<int>(random.between(0, 2))});
    }
    const bool expected = by_all_orders(history);
    ASSERT_TRUE(linearizable(history) == expected)
        << "This history is " << (expected ? "" : "not ") << "linearizable:" << listed(history);
  }
}

TEST(TenOperations, are_checked_quickly) {
  std::vector<Operation> history;
  for (int i = 0; i < 9; ++i) history.push_back(write(i + 1, 0, 100));
  history.push_back(read(77, 0, 100));
  const std::clock_t begin = std::clock();
  EXPECT_FALSE(linearizable(history))
      << "A read returns 77, which no operation wrote. This history is not linearizable.";
  const auto took = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
  EXPECT_TRUE(took < 0.5) << "Checking ten operations took " << took
                          << " s of CPU time, and the limit is 0.5 s. They have 3,628,800 orders, "
                             "so remember the states that you have already tried.";
}

}  // namespace
