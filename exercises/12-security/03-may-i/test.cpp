#include "check.h"
#include "frame.h"
#include "guard_trials.h"

namespace {

bool yours(const Rights& mine, const raft::store::Txn& txn) { return may(mine, txn); }

TEST(EachOperation, needs_permission_for_its_keys) { expect_no(trouble_with_deeds(yours)); }

TEST(ComparisonsAndPreviousValues, need_read_permission) { expect_no(trouble_with_answers(yours)); }

TEST(BothBranchesAndNestedTransactions, are_checked) {
  expect_no(trouble_with_what_is_inside(yours));
}

TEST(RandomTransactions, get_the_correct_decision) {
  expect_no(trouble_with_drawn_transactions(yours));
}

}  // namespace
