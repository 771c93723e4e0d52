#include "frame.h"
#include "lock.h"
#include "lock_trials.h"

namespace {

constexpr LockRules yours{.take = take, .token = token, .admits = admits};

TEST(TheLock, has_one_holder_at_a_time) { expect_no(trouble_with_two(yours)); }

TEST(EachHolder, can_write_repeatedly) { expect_no(trouble_in_turn(yours)); }

TEST(APausedHolder, is_rejected_after_its_successor_writes) {
  expect_no(trouble_with_a_pause(yours));
}

TEST(RandomSchedules, never_accept_a_stale_write) { expect_no(trouble_on_drawn_nights(yours)); }

}  // namespace
