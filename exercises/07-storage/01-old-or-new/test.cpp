#include "frame.h"
#include "save.h"
#include "saving_trials.h"

namespace {

TEST(TheFile, has_the_new_contents_if_nothing_fails) { expect_no(trouble_without_failures(save)); }

TEST(APowerFailureDuringTheSave, leaves_the_old_or_the_new_contents) {
  expect_no(trouble_while_saving(save));
}

TEST(APowerFailureAfterTheSave, loses_nothing) { expect_no(trouble_once_saved(save)); }

TEST(EveryOperation, is_necessary) { expect_no(trouble_with_needless_work(save)); }

TEST(OneSector, is_saved_with_one_sync) { expect_no(trouble_with_one_sector(save)); }

}  // namespace
