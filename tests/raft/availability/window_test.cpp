/// @file
/// What is on its way to one follower.

#include "raft/availability/window.h"

#include <gtest/gtest.h>

namespace raft {
namespace {

TEST(AWindow, is_as_large_as_what_is_not_confirmed) {
  Window window({2});
  window.sent({3});
  window.sent({5});
  EXPECT_EQ(window.size(), 2u);
  window.confirmed({4});
  EXPECT_EQ(window.size(), 1u) << "the second brings more than that";
  window.confirmed({5});
  EXPECT_EQ(window.size(), 0u);
}

TEST(AWindow, is_lost_if_nothing_of_it_is_confirmed_for_two_heartbeats) {
  Window window({2});
  EXPECT_FALSE(window.lost() || window.lost()) << "it is empty";
  window.sent({3});
  window.sent({4});
  EXPECT_FALSE(window.lost());
  window.confirmed({3});
  EXPECT_FALSE(window.lost()) << "some of it has arrived";
  window.confirmed({3});
  EXPECT_TRUE(window.lost()) << "an old answer confirms nothing";
}

}  // namespace
}  // namespace raft
