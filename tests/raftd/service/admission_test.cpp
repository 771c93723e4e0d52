#include "raftd/listener/admission.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>

namespace raft::service {
namespace {

std::size_t take_all(Admission& admission, const std::string& connection) {
  constexpr std::size_t piece = 1 << 20;
  std::size_t taken = 0;
  while (taken <= Admission::most_bytes && admission.take(connection, piece)) taken += piece;
  return taken;
}

TEST(Admission, LeavesAsMuchToOthersAsOneConnectionTakes) {
  Admission admission;
  EXPECT_EQ(take_all(admission, "first"), Admission::most_bytes / 2);
  EXPECT_EQ(take_all(admission, "second"), Admission::most_bytes / 4);
  admission.give_back("first", Admission::most_bytes / 2);
  admission.give_back("second", Admission::most_bytes / 4);
  EXPECT_EQ(take_all(admission, "second"), Admission::most_bytes / 2);
}

TEST(Admission, HearsASmallCallWhenACrowdHasTakenEverything) {
  Admission admission;
  std::size_t taken = 0;
  for (int i = 0; i < 100; ++i) taken += take_all(admission, std::to_string(i));
  EXPECT_LE(taken, Admission::most_bytes);
  for (int i = 100; i < 200; ++i) {
    EXPECT_TRUE(admission.take(std::to_string(i), Admission::always_granted));
  }
  EXPECT_FALSE(admission.take("199", 1));
}

TEST(Admission, AdmitsTheLargestMessageBesideSmallCalls) {
  constexpr std::size_t largest = copies_of_a_message * (std::size_t{2} << 30);
  Admission admission;
  EXPECT_GT(take_all(admission, "busy"), 0U);
  Admission::Holding first;
  Admission::Holding second;
  ASSERT_TRUE(admission.resize("a", first, 1000));
  EXPECT_FALSE(admission.resize("a", first, 2 * largest));
  ASSERT_TRUE(admission.resize("a", first, 1000 + largest));
  EXPECT_FALSE(admission.resize("b", second, largest));
  EXPECT_TRUE(admission.take("a", 1 << 20)) << "the connection's other calls continue";
  ASSERT_TRUE(admission.resize("a", first, 1000));
  EXPECT_TRUE(admission.resize("b", second, largest));
}

TEST(Admission, KeepsGradualGrowthOutOfTheLargeBudget) {
  Admission admission;
  Admission::Holding holding;
  std::size_t bytes = 0;
  while (admission.resize("a", holding, bytes + (1 << 20))) bytes += 1 << 20;
  EXPECT_EQ(bytes, Admission::most_bytes / 2);
  admission.resize("a", holding, 0);
  EXPECT_EQ(take_all(admission, "b"), Admission::most_bytes / 2);
}

}  // namespace
}  // namespace raft::service
