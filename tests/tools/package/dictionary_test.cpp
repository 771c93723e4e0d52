// The manual's example of a StreamingStateMachine.

#include "dictionary/dictionary.h"

#include <gtest/gtest.h>

#include <sstream>

namespace {

TEST(Dictionary, a_view_writes_the_state_of_the_moment_when_it_was_taken) {
  Dictionary live;
  live.apply("7A=Ada");
  auto view = live.snapshot_view();
  live.apply("7A=Bob");
  live.apply("7B=Cleo");
  EXPECT_EQ(live.query("7A"), "Bob");
  ASSERT_TRUE(live.restore("7C=Dan\n"));

  std::ostringstream out;
  view(out);
  EXPECT_EQ(out.str(), "7A=Ada\n");
}

TEST(Dictionary, restoring_a_snapshot_replaces_the_whole_state) {
  Dictionary source;
  source.apply("7A=Ada");
  source.apply("sum=1+1=2");
  Dictionary target;
  target.apply("7B=Bob");

  ASSERT_TRUE(target.restore(source.snapshot()));
  EXPECT_EQ(target.query("7A"), "Ada");
  EXPECT_EQ(target.query("sum"), "1+1=2");
  EXPECT_EQ(target.query("7B"), "");
}

TEST(Dictionary, rejects_invalid_commands_and_snapshots) {
  Dictionary dictionary;
  EXPECT_NE(dictionary.apply("7A"), "ok");
  EXPECT_NE(dictionary.apply("7A=Ada\n7B=Bob"), "ok");
  EXPECT_EQ(dictionary.snapshot(), "");
  EXPECT_FALSE(dictionary.restore("7A\n"));
}

}  // namespace
