// Counters and transactions with thousands of operations.

#include "analysis/linearizability/busy_models.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "analysis/linearizability/counter_model.h"
#include "analysis/linearizability/model_explanation.h"
#include "analysis/linearizability/txn_checker.h"
#include "analysis/linearizability/txn_model.h"
#include "analysis/linearizability/txn_shrink.h"

namespace raft {
namespace {

TEST(LongHistory, OfACounterTakesFewStepsPerOperation) {
  EXPECT_EQ(check_counter(busy_counter(50, 2'000, 1), 20'000).verdict, Verdict::linearizable);
  EXPECT_EQ(check_counter(busy_counter(10, 2'000, 5), 100'000).verdict, Verdict::linearizable);
}

TEST(LongHistory, OfTransactionsIsReducedToAFewThatShowTheViolation) {
  for (const auto update : {TxnStep::Kind::write, TxnStep::Kind::append}) {
    const auto history = busy_transactions(10, 2'000, update);
    EXPECT_EQ(check_transactions(history, 100'000).verdict, Verdict::linearizable);
    const Linearizability found = check_transactions(with_lost_writes(history));
    ASSERT_EQ(found.verdict, Verdict::not_linearizable);
    EXPECT_EQ(found.window->operations.size(), 2u);
    EXPECT_EQ(found.window->omitted, 0u);
    EXPECT_THAT(explanation(found), testing::HasSubstr("=nil, but"));
  }
}

TEST(LongHistory, IsUndecidedAtTheLimit) {
  const auto found = check_transactions(busy_transactions(10, 200, TxnStep::Kind::write), 100);
  EXPECT_EQ(found.verdict, Verdict::unknown);
  EXPECT_EQ(found.steps, 100u);
  ASSERT_EQ(found.undecided.size(), 1u);
  EXPECT_EQ(found.undecided[0].operations, 200u);
  EXPECT_GE(found.undecided[0].most_at_once, 10u);
}

// The search without shortcuts gives up here, so the explanation comes from a dead end.
TEST(LongHistory, IsExplainedEvenIfItIsNotShrunk) {
  const auto bad = with_lost_writes(busy_transactions(10, 2'000, TxnStep::Kind::write));
  const ImpossibleWindow window = explain_violation(
      [&](bool exact) { return std::make_unique<TxnModel>(addresses_of(bad), exact); });
  EXPECT_EQ(window.operations.size(), 12u);
  EXPECT_GT(window.omitted, 1'000u);
  EXPECT_THAT(window.next.at(0).reason, testing::HasSubstr("cannot see 90=nil"));
}

}  // namespace
}  // namespace raft
