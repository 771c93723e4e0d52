// The `disk` statement's words `backup`, `loses` and `reverts`.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "sim/scenario/running.h"

namespace raft::file_statements_test {
namespace {

using testing::HasSubstr;

// S2 is down. Its backup has neither the second entry nor the second snapshot.
const std::string stopped =
    "servers 3\nnode compaction\ntimeout S1\ndeliver all\npropose S1 x=1\ndeliver all\n"
    "heartbeat S1\ndeliver all\ncompact S2\ndisk S2 backup\n"
    "propose S1 x=2\ndeliver all\nheartbeat S1\ndeliver all\ncompact S2\ncrash S2\n";

void expect_rejected_until_repaired(const std::string& fault, const std::string& reason) {
  expect_passes(stopped + "disk S2 " + fault + "\nrestart S2\nexpect stopped S2 \"" + reason +
                "\"\ndisk S2 well\nrestart S2\nexpect not stopped S2\nexpect durable S2 = 3\n"
                "expect snapshot S2 = 3\nexpect safe\n");
}

TEST(FileStatements, ALostFileKeepsTheServerFromStarting) {
  expect_rejected_until_repaired("loses segment", "1.wal: this segment is missing");
  expect_rejected_until_repaired("loses segments", "1.wal: this segment is missing");
  expect_rejected_until_repaired("loses snapshot", "3.snapshot: this snapshot is missing");
  expect_rejected_until_repaired("loses manifest", "manifest: this file is missing");
}

TEST(FileStatements, AnOlderFileKeepsTheServerFromStarting) {
  expect_rejected_until_repaired("reverts segment", "1.wal: this segment is an older copy");
  expect_rejected_until_repaired("reverts snapshot", "3.snapshot: this snapshot is missing");
}

TEST(FileStatements, AWholeDirectoryThatIsLostOrOlderViolatesStableStorage) {
  for (const char* fault : {"loses all", "reverts all"}) {
    expect_passes(stopped + "disk S2 " + fault +
                  "\nrestart S2\nexpect violation \"Stable Storage\"\n");
  }
}

TEST(FileStatements, WellDoesNotBringBackAFileOnceTheServerHasStarted) {
  expect_passes(stopped +
                "disk S2 reverts manifest\nrestart S2\npropose S1 x=3\ndeliver all\ncrash S2\n"
                "disk S2 backup\nrestart S2\npropose S1 x=4\ndeliver all\ncrash S2\ndisk S2 well\n"
                "disk S2 reverts segment\nrestart S2\nexpect stopped S2 \"older copy\"\n");
}

TEST(FileStatements, ExplainWhyTheyCannotBePerformed) {
  const std::string elected = "servers 3\nnode storage\ntimeout S1\ndeliver all\n";
  EXPECT_EQ(failure(elected + "disk S2 loses segment\n").hint, "'crash S2' first");
  EXPECT_THAT(failure(elected + "crash S2\ndisk S2 loses snapshot\n").message,
              HasSubstr("the disk of S2 has no such file"));
  EXPECT_THAT(failure(elected + "crash S2\ndisk S2 reverts segment\n").hint,
              HasSubstr("'disk S2 backup'"));
  EXPECT_THAT(failure("servers 3\ndisk S1 backup\n").hint, HasSubstr("'node storage'"));
}

}  // namespace
}  // namespace raft::file_statements_test
