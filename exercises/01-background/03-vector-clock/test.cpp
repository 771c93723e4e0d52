#include "analysis/trace/vector_clock.h"
#include "frame.h"
#include "knows.h"

TEST(AnEvent, is_neither_before_nor_concurrent_with_itself) {
  EXPECT_FALSE(happened_before({1, 2}, {1, 2}))
      << "happened_before({1, 2}, {1, 2}) should be false. An event doesn't happen before itself.";
  EXPECT_FALSE(concurrent({1, 2}, {1, 2}))
      << "concurrent({1, 2}, {1, 2}) should be false. Equal clocks belong to the same event.";
  EXPECT_FALSE(concurrent({1, 2}, {1, 2, 0})) << "concurrent({1, 2}, {1, 2, 0}) should be false. A "
                                                 "missing counter is 0, so these clocks are equal.";
  EXPECT_FALSE(happened_before({1, 2}, {1, 2, 0}))
      << "happened_before({1, 2}, {1, 2, 0}) should be false. A missing counter is 0, so these "
         "clocks are equal.";
}

TEST(AMerge, takes_the_maximum_of_each_counter) {
  EXPECT_EQ(learned({3, 0, 1}, {1, 2}), (Counts{3, 2, 1}));
  EXPECT_EQ(learned({1}, {0, 0, 4}), (Counts{1, 0, 4}))
      << "The clock on the message may be longer than the receiver's.";
}

TEST(AnEvent, happened_before_another_if_no_counter_is_higher) {
  EXPECT_TRUE(happened_before({1}, {1, 1}));
  EXPECT_TRUE(happened_before({1, 0, 2}, {1, 5, 2}));
  EXPECT_FALSE(happened_before({2, 0}, {1, 9}))
      << "happened_before({2, 0}, {1, 9}) should be false, because the first counter is higher.";
}

TEST(TwoEvents, are_concurrent_if_each_has_a_higher_counter) {
  EXPECT_TRUE(concurrent({2, 0}, {1, 9}));
  EXPECT_FALSE(concurrent({1, 1}, {1}));
  EXPECT_TRUE(concurrent({0, 1}, {1}));
}

std::string text(const Counts& counts) {
  std::string text = "{";
  for (const auto count : counts) text += (text.size() > 1 ? ", " : "") + std::to_string(count);
  return text + "}";
}

TEST(AllSmallClocks, match_the_reference_implementation) {
  for (std::uint64_t bits = 0; bits < 64; ++bits) {
    const Counts a{bits & 1, bits >> 1 & 1, bits >> 2 & 1};
    const Counts b{bits >> 3 & 1, bits >> 4 & 1, bits >> 5 & 1};
    const raft::VectorClock x(a), y(b);
    const std::string which = "a = " + text(a) + " and b = " + text(b);
    EXPECT_TRUE(happened_before(a, b) == x.happened_before(y))
        << "happened_before(a, b) should be " << x.happened_before(y) << " for " << which << ".";
    EXPECT_TRUE(concurrent(a, b) == x.concurrent_with(y))
        << "concurrent(a, b) should be " << x.concurrent_with(y) << " for " << which << ".";
    EXPECT_TRUE(learned(a, b) == (Counts{a[0] | b[0], a[1] | b[1], a[2] | b[2]}))
        << "learned(a, b) is " << text(learned(a, b)) << " for " << which
        << ", but it should have the maximum of each counter.";
  }
}
