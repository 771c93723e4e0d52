#include "frame.h"
#include "guard_trials.h"
#include "request.h"

namespace {

TEST(TheCorrectCheck, denies_your_request) { expect_no(passed_by_the_guard(request())); }

TEST(TheBuggyCheck, exposes_the_alarm_code) { expect_no(code_kept_by_the_hasty_guard(request())); }

}  // namespace
