#include "raft/core/shared.h"

#include <gtest/gtest.h>

#include <string>

namespace raft {
namespace {

using Text = Shared<std::string>;

TEST(ASharedValue, IsTheSameOneInEachCopy) {
  const Text one = "a long text that nobody wants to have twice";
  const Text copy = one;
  EXPECT_EQ(&*copy, &*one);
}

TEST(ASharedValue, IsEqualToAnotherOfTheSameContent) {
  EXPECT_EQ(Text("x"), Text("x"));
  EXPECT_NE(Text("x"), Text("y"));
}

TEST(ASharedValue, IsAtFirstWhatItsTypeIsAtFirst) {
  EXPECT_TRUE(Text()->empty());
  EXPECT_EQ(Text(), Text(""));
}

}  // namespace
}  // namespace raft
