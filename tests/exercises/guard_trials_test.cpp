// The counter of the cloakroom, on whom a reader's check is tried.

#include "guard_trials.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using namespace raft::store;
using testing::HasSubstr;

bool always(const Rights&, const Txn&) { return true; }
bool never(const Rights&, const Txn&) { return false; }

TEST(GuardTrials, FindAGuardThatLetsEverybodyIn) {
  EXPECT_THAT(trouble_with_deeds(always),
              HasSubstr("Request: put safe/code\nYou allowed it, but it should be denied."));
  EXPECT_THAT(trouble_with_answers(always), HasSubstr("return its previous value"));
  EXPECT_THAT(trouble_with_what_is_inside(always), HasSubstr("You allowed it"));
  EXPECT_THAT(trouble_with_drawn_transactions(always), HasSubstr("You allowed it"));
}

TEST(GuardTrials, FindAGuardThatLetsNobodyIn) {
  EXPECT_THAT(trouble_with_deeds(never), HasSubstr("You denied it, but it should be allowed."));
  EXPECT_THAT(trouble_with_answers(never), HasSubstr("put lost/hat\n"));
  EXPECT_THAT(trouble_with_what_is_inside(never), HasSubstr("get coats/7"));
  EXPECT_THAT(trouble_with_drawn_transactions(never), HasSubstr("You denied it"));
}

TEST(GuardTrials, KnowWhoGetsAtTheCode) {
  const Txn plain{.success = {{Range{.key = "safe/code"}}}};
  EXPECT_EQ(passed_by_the_guard(plain), "");
  EXPECT_THAT(code_kept_by_the_hasty_guard(plain), HasSubstr("also denies"));

  const Txn wrapped{.success = {Operation{plain}}};
  EXPECT_EQ(passed_by_the_guard(wrapped), "");
  EXPECT_EQ(code_kept_by_the_hasty_guard(wrapped), "");

  const Txn harmless{.success = {Operation{Txn{.success = {{Range{.key = "coats/7"}}}}}}};
  EXPECT_THAT(passed_by_the_guard(harmless), HasSubstr("allows this request"));
  EXPECT_THAT(code_kept_by_the_hasty_guard(harmless), HasSubstr("neither reveals nor changes"));
}

}  // namespace
