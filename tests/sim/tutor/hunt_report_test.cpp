// What the check of a hunt reports: how near a failed one came, and who violated an invariant.

#include <gmock/gmock.h>

#include <string>
#include <string_view>

#include "sim/bugs/bugs.h"
#include "sim/tutor/hunt.h"

namespace raft::tutor::hunt_report_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::string report(std::string_view bug, const std::string& scenario) {
  const std::string node = find_bug(bug).value()->node.name;
  std::string text;
  for (const Remark& remark : hunt({.name = "hunt.raft", .text = scenario}, node, bug).remarks) {
    text += remark.says + "\n";
  }
  return text;
}

// Exercise 15b, in four stages.
const std::string written =
    "servers 3\ntimeout S1\ndeliver all\nisolate S1\n"
    "propose S1 a=1\npropose S1 a=2\npropose S1 a=3\nrun until leader among S2 S3\n";
const std::string overwritten = written + "heal\nrun 200ms\n";
const std::string committed = overwritten +
                              "transfer leader->S1\nrun 100ms\nisolate S3\ndisk S1 stuck\n"
                              "propose S1 x=1\nrun 30ms\n";
const std::string lost = committed +
                         "crash S1\ndisk S1 well\npartition S1 S3 | S2\nrestart S1\n"
                         "run until leader among S1 S3\n";

TEST(NearMiss, SaysThatTheBugMadeNoDifference) {
  EXPECT_THAT(report("written-by-index", written), HasSubstr("The bug never made a difference"));
}

TEST(NearMiss, FindsNoDifferenceBeforeAnythingHappens) {
  for (const Bug& bug : all_bugs()) {
    EXPECT_THAT(report(bug.name, "servers 3\n"), HasSubstr("never made a difference")) << bug.name;
  }
}

TEST(NearMiss, ShowsAWrongVariableOnWhichNoServerHasActed) {
  EXPECT_THAT(report("written-by-index", overwritten),
              AllOf(HasSubstr("first makes a difference at line 10 ('run 200ms')"),
                    HasSubstr("S1's written_index is 4."), HasSubstr("S1's written_index is 1."),
                    HasSubstr("no server acts on that difference")));
}

TEST(NearMiss, ShowsTheFirstWrongEventAndWhatStillDiffers) {
  EXPECT_THAT(report("written-by-index", committed),
              AllOf(HasSubstr("The events first differ at line"), HasSubstr("S1 commits up to #"),
                    HasSubstr("With the bug: S1's commit index is 4.\n"
                              "Without it: S1's commit index is 3.")));
}

TEST(NearMiss, SaysThatTheRunsAgreeAgain) {
  EXPECT_THAT(report("written-by-index", committed + "disk S1 well\nheal\nrun 100ms\n"),
              AllOf(HasSubstr("The events first differ"), HasSubstr("Go back to where")));
}

TEST(NearMiss, DoesNotRecordAVeryLongRun) {
  EXPECT_THAT(report("votes-twice", "servers 5\nrun 100s\n"), HasSubstr("Shorten it to at most"));
}

TEST(NearMiss, ShowsAWrongDisk) {
  EXPECT_THAT(report("vote-synced-later", "servers 3\ntimeout S1\n"),
              HasSubstr("With the bug: S1's disk has term 0 and no vote.\n"
                        "Without it: S1's disk has term 1 and a vote for S1."));
}

TEST(HuntViolation, NamesTheLeaderWhoseCommitNeverBecameDurable) {
  EXPECT_THAT(report("written-by-index", lost),
              HasSubstr("S1 committed \"x=1\" (index 4, term 3) in term 3."));
}

TEST(HuntViolation, DoesNotSayThatAServerDeletedAnEntryThatItNeverStored) {
  EXPECT_THAT(report("keeps-log-under-snapshot",
                     "servers 3\nsnapshots keep 0\ntimeout S1\ndeliver all\nisolate S1\n"
                     "propose S1 a=1\npropose S1 b=1\ntimeout S2\ndeliver all\npropose S2 x=1\n"
                     "deliver all\ncompact S2\nheal\nheartbeat S2\ndeliver all\n"),
              AllOf(HasSubstr("S1 has a snapshot that ends with \"x=1\" (index 3, term 2)."),
                    HasSubstr("S1 has kept a log that conflicts with it, with 1:b=1"),
                    Not(HasSubstr("deleting"))));
}

}  // namespace
}  // namespace raft::tutor::hunt_report_test
