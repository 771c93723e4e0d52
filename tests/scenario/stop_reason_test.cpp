// `expect stopped` accepts the storage errors of release 8a6770fb.

#include "scenario/stop_reason.h"

#include <gtest/gtest.h>

#include <string>

#include "scenario/running.h"
#include "storage/log_reader.h"

namespace raft::stop_reason_test {
namespace {

TEST(StopReason, AScenarioMayQuoteAnyPartOfTheReleasedWording) {
  const std::string crashed =
      "servers 3\nnode compaction\ntimeout S1\ndeliver all\npropose S1 x=1\ndeliver all\n"
      "crash S2\n";
  expect_passes(crashed + "disk S2 fails read\nrestart S2\nexpect stopped S2 \"Mend the disk\"\n");
  expect_passes(crashed + "disk S2 loses segments\nrestart S2\n" +
                "expect stopped S2 \"forgotten what it promised\"\n" +
                "expect stopped S2 \"lost votes\"\n");
}

TEST(StopReason, TheRemediesMatchInTheirReleasedWording) {
  EXPECT_TRUE(stop_reason_contains(to_string(storage::foreign("1.wal", {}, {})),
                                   "Nothing was changed. Give each member the directory"));
  EXPECT_TRUE(stop_reason_contains(to_string(storage::of_another_version("1.wal", "version 9")),
                                   "Start this member with a program of that version."));
}

TEST(StopReason, TheWordingOfAnotherErrorDoesNotMatch) {
  const std::string reason = "1.wal: its header is corrupt";
  EXPECT_TRUE(stop_reason_contains(reason, "1.wal: its header is damaged"));
  EXPECT_FALSE(stop_reason_contains(reason, "its state is damaged"));
  EXPECT_FALSE(stop_reason_contains(reason, "written otherwise"));
}

}  // namespace
}  // namespace raft::stop_reason_test
