// `expect stopped` accepts the storage errors of release 8a6770fb.

#include "scenario/stop_reason.h"

#include <gtest/gtest.h>

#include <string>

#include "scenario/running.h"

namespace raft::stop_reason_test {
namespace {

TEST(StopReason, AScenarioMayQuoteAnyPartOfTheReleasedWording) {
  expect_passes(
      "servers 3\nnode storage\ntimeout S1\ndeliver all\npropose S1 x=1\ndeliver all\n"
      "crash S2\ndisk S2 rots\nrestart S2\n"
      "expect stopped S2 \"otherwise (the last whole batch ends at byte\"\n"
      "expect stopped S2 \"checksum mismatch\"\n");
}

TEST(StopReason, TheWordingOfAnotherErrorDoesNotMatch) {
  const std::string reason = "1.wal: its header is corrupt";
  EXPECT_TRUE(stop_reason_contains(reason, "1.wal: its header is damaged"));
  EXPECT_FALSE(stop_reason_contains(reason, "its state is damaged"));
  EXPECT_FALSE(stop_reason_contains(reason, "written otherwise"));
}

}  // namespace
}  // namespace raft::stop_reason_test
