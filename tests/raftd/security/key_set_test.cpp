#include "raftd/security/key_set.h"

#include <gtest/gtest.h>

namespace raft::security {
namespace {

using store::KeyRange;
constexpr std::string_view to_the_last{"\0", 1};

TEST(AKeySet, CoversAKeyThatWasAdded) {
  KeySet keys;
  keys.add({"b", ""});
  EXPECT_TRUE(keys.covers({"b", ""}));
  EXPECT_FALSE(keys.covers({"a", ""}));
  EXPECT_FALSE(keys.covers({"ba", ""}));
  EXPECT_FALSE(keys.covers({"b", "c"})) << "one key is not all that begin with it";
  EXPECT_FALSE(keys.covers({"b", to_the_last}));
}

TEST(AKeySet, CoversWhatSeveralRangesCoverTogether) {
  KeySet keys;
  keys.add({"a", "c"});
  keys.add({"d", "f"});
  EXPECT_FALSE(keys.covers({"a", "f"}));
  keys.add({"c", "d"});
  EXPECT_TRUE(keys.covers({"a", "f"}));
  EXPECT_TRUE(keys.covers({"bx", "e"}));
  EXPECT_FALSE(keys.covers({"a", "fa"}));
}

TEST(AKeySet, MayReachBeyondEveryKey) {
  KeySet keys;
  keys.add({"m", to_the_last});
  EXPECT_TRUE(keys.covers({"m", to_the_last}));
  EXPECT_TRUE(keys.covers({"\xff\xff", ""}));
  EXPECT_FALSE(keys.covers({"l", to_the_last}));
}

TEST(AKeySet, HasNothingOfARangeWithoutAKey) {
  KeySet keys;
  keys.add({"c", "b"});
  keys.add({"c", "c"});
  EXPECT_EQ(keys, KeySet{});
  keys.add({"a", ""});
  EXPECT_TRUE(keys.covers({"a", "A"})) << "its first key decides";
  EXPECT_FALSE(keys.covers({"c", "b"}));
}

}  // namespace
}  // namespace raft::security
