#include <set>

#include "frame.h"
#include "patience.h"

namespace raft {
namespace {

TEST(TheTimeout, varies_between_calls) {
  Random random(7);
  std::set<std::uint32_t> drawn;
  for (int i = 0; i < 100; ++i) drawn.insert(patience(150, 300, random));
  EXPECT_TRUE(drawn.size() > 20) << "100 calls of patience(150, 300, random) returned the same "
                                    "number too often. Distinct values: "
                                 << drawn.size() << "; expected: more than 20.";
}

TEST(TheTimeout, covers_its_whole_range_and_stays_inside) {
  Random random(7);
  std::set<std::uint32_t> drawn;
  for (int i = 0; i < 1000; ++i) drawn.insert(patience(5, 9, random));
  EXPECT_TRUE(*drawn.begin() == 5) << "The lowest of 1,000 results of patience(5, 9, random) is "
                                   << *drawn.begin() << ", but should be 5.";
  EXPECT_TRUE(*drawn.rbegin() == 9) << "The highest of 1,000 results of patience(5, 9, random) is "
                                    << *drawn.rbegin() << ", but should be 9.";
  EXPECT_TRUE(drawn.size() == 5)
      << "patience(5, 9, random) should return all five values, but it returned only "
      << drawn.size() << " of them.";
}

TEST(TheTimeout, is_fixed_if_low_equals_high) {
  Random random(7);
  EXPECT_EQ(patience(150, 150, random), 150u);
}

TEST(TheTimeout, is_reproducible_from_the_seed) {
  Random one(42), another(42);
  for (int i = 0; i < 10; ++i) {
    EXPECT_TRUE(patience(150, 300, one) == patience(150, 300, another))
        << "Two generators with the same seed produced different timeouts.";
  }
}

TEST(FiveServers, rarely_time_out_together) {
  int ties = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Random random(seed);
    std::multiset<std::uint32_t> drawn;
    for (int server = 0; server < 5; ++server) drawn.insert(patience(150, 300, random));
    ties += *drawn.begin() == *std::next(drawn.begin());
  }
  EXPECT_TRUE(ties < 20) << "The two shortest of five timeouts were equal in " << ties
                         << " of 200 trials. That should happen in fewer than 20.";
}

}  // namespace
}  // namespace raft
