/// @file
/// What a scenario says of snapshots and of logs that were cut.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "sim/scenario/running.h"

namespace raft::scenario_snapshots_test {
namespace {

using testing::HasSubstr;

// S1 leads, and x is 1.
const std::string written =
    "servers 3\nnode compaction\nsnapshots keep 0\n"
    "timeout S1\ndeliver all\npropose S1 x=1\ndeliver all\n";

TEST(ScenarioSnapshots, AServerMakesOneWhenItIsToldAndCutsItsLog) {
  expect_passes(written +
                "expect snapshot S1 = 0\nexpect start S1 = 0\ncompact S1\n"
                "expect snapshot S1 = 2\nexpect start S1 = 2\nexpect S1 log = [..2@1]\n"
                "propose S1 y=2\ndeliver all\nexpect S1 log = [..2@1, 1:y=2]\n"
                "expect S2 start = 0\nexpect S1 value x = 1\n");
}

TEST(ScenarioSnapshots, ServersMakeThemByThemselvesAsOftenAsIsSaid) {
  expect_passes(
      "servers 3\nnode compaction\nsnapshots every 3 keep 1 pieces 8\ntimeout S1\ndeliver all\n"
      "propose S1 a=1\ndeliver all\nexpect snapshot S1 = 0\n"
      "propose S1 b=2\ndeliver all\nexpect snapshot S1 = 3\nexpect start S1 = 2\n");
}

TEST(ScenarioSnapshots, ACutLogIsTheSameAsOneThatIsWhole) {
  expect_passes(written + "compact S1\nexpect same logs\nexpect committed x=1 on 3\nagree y=2\n");
  EXPECT_THAT(
      failure(written + "compact S1\nhold S1->S3\npropose S1 y=2\ndeliver all\nexpect same logs\n")
          .message,
      HasSubstr("at #3, the logs of S3 and S1 diverge: S3 has nothing, S1 has [1:y=2]"));
  EXPECT_THAT(failure(written + "hold S1->S3\npropose S1 y=2\ndeliver all\ncompact S1\n"
                                "expect same logs\n")
                  .message,
              HasSubstr("S3 has nothing, S1 has a snapshot"));
}

TEST(ScenarioSnapshots, WhoseConditionFailsSaysWhatThereIs) {
  for (const auto& [wrong, found] : std::initializer_list<std::pair<const char*, const char*>>{
           {"start S1 = 5", "the log of S1 starts after 2"},
           {"snapshot S1 = 5", "S1's snapshot ends at index 2"},
           {"snapshot S2 >= 1", "S2 has no snapshot"},
           {"S1 log = [1:-]", "S1 log = [..2@1]"}}) {
    EXPECT_THAT(failure(written + "compact S1\nexpect " + wrong + "\n").message, HasSubstr(found));
  }
}

TEST(ScenarioSnapshots, WhatCannotBeMadeIsAFailureWithItsReason) {
  EXPECT_THAT(failure("servers 3\ncompact S1\n").hint, HasSubstr("node compaction"));
  EXPECT_THAT(failure(written + "compact S1\ncompact S1\n").message,
              HasSubstr("S1 has applied nothing since its last snapshot"));
  EXPECT_THAT(failure(written + "crash S1\ncompact S1\n").message, HasSubstr("S1 has crashed"));
  EXPECT_THAT(failure(written + "disk S1 stuck\ncompact S1\ncompact S1\n").message,
              HasSubstr("S1 cannot take a snapshot now"));
}

// S4 has the first two entries, and executes them, before it knows the members: they come with the
// entry that adds it.
TEST(ScenarioSnapshots, ANewServerMakesNoneBeforeItKnowsTheMembersAndSoCanStartAgain) {
  expect_passes(
      "servers 3\nnode compaction\nsnapshots every 2\ntimeout S1\ndeliver all\n"
      "crash S3\npropose S1 x=1\ndeliver all\nadd S4\n"
      "deliver ->S4\ndeliver S4->\ndeliver ->S4\ndeliver S4->\ndeliver ->S4\nrun 2ms\n"
      "expect S4 applied = 2\nexpect snapshot S4 = 0\ncrash S4\nrestart S4\nrun 200ms\n"
      "expect snapshot S4 >= 2\ncrash S4\nrestart S4\nexpect S4 value x = 1\n");
}

TEST(ScenarioSnapshots, AreForgedAsAnHonestLeaderWouldSendThem) {
  expect_passes(written +
                "compact S1\nforge S1->S2 InstallSnapshot\nexpect messages InstallSnapshot = 1\n"
                "deliver all\nexpect same stores\nexpect safe\n");
}

}  // namespace
}  // namespace raft::scenario_snapshots_test
