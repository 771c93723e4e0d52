/// @file
/// What a scenario says of reads that take no entry in the log.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "sim/scenario/running.h"

namespace raft::scenario_reads_test {
namespace {

using testing::HasSubstr;

// S1 leads, and x is 1.
const std::string written =
    "servers 3\nnode clients\ntimeout S1\ndeliver all\npropose S1 x=1\ndeliver all\n";

TEST(ScenarioReads, AVerifiedReadIsAnsweredWhenOthersHaveConfirmedTheLeader) {
  expect_passes(written +
                "read S1 x\nexpect not read S1 x = 1\ndeliver all\nexpect read S1 x = 1\n"
                "expect S1 log = [1:-, 1:x=1]\n");
}

TEST(ScenarioReads, ALocalReadIsAnsweredAtOnce) {
  expect_passes(written + "isolate S1\nread S1 x locally\nexpect read S1 x = 1\n");
}

TEST(ScenarioReads, TheLatestAnswerCounts) {
  expect_passes(written +
                "read S1 x locally\npropose S1 x=2\ndeliver all\nexpect read S1 x = 1\n"
                "read S1 x locally\nexpect read S1 x = 2\n"
                "read S1 y locally\nexpect read S1 y = nothing\nexpect read S1 x = 2\n");
}

TEST(ScenarioReads, CanBeWaitedFor) {
  expect_passes(written + "read S3 x\nrun until read S3 x = 1 within 100ms\nexpect accepted\n");
}

TEST(ScenarioReads, ARefusalMayComeAtOnceOrLate) {
  expect_passes(written + "read S2 x by lease\nexpect refused not leader\n");
  EXPECT_THAT(failure(written + "read S2 x by lease\n").message, HasSubstr("not leader"));
  expect_passes(written +
                "isolate S1\ntimeout S2\ndeliver all\nread S1 x\nexpect not read S1 x = 1\n"
                "heal\nheartbeat S1\ndeliver all\nexpect refused not leader\n");
}

TEST(ScenarioReads, WhoseExpectationFailsSaysWhatWasAnswered) {
  const auto found = [](const std::string& text) { return failure(written + text).message; };
  EXPECT_THAT(found("expect read S1 x = 1\n"), HasSubstr("no read of x was sent to S1"));
  EXPECT_THAT(found("read S1 x\nexpect read S1 x = 1\n"), HasSubstr("S1 has not responded"));
  EXPECT_THAT(found("read S1 x locally\nexpect read S1 x = 2\n"), HasSubstr("S1 returned 1"));
  EXPECT_THAT(found("read S2 x by lease\nexpect refused\nexpect read S2 x = 1\n"),
              HasSubstr("S2 rejected the read"));
}

TEST(ScenarioReads, NeedANodeThatAnswersThem) {
  EXPECT_THAT(failure("servers 3\nread S1 x\n").hint, HasSubstr("node clients"));
  EXPECT_THAT(failure("servers 3\nclients 2 reads 40% verified\n").hint, HasSubstr("node clients"));
}

// What a follower knows may be old. The judge of histories sees it, and sees that no verified read
// is.
TEST(ScenarioReads, OfClientsAreJudged) {
  const std::string at_work = "servers 3\nnode clients\nnetwork delay 1..20ms\nclients 3 keys 1 ";
  expect_passes(at_work + "reads 60% locally\nrun 5s\nexpect not linearizable\n");
  expect_passes(at_work + "reads 60% verified\nrun 1s\nexpect linearizable\n");
  expect_passes(at_work + "reads 60% by lease\nrun 1s\nexpect linearizable\n");
}

}  // namespace
}  // namespace raft::scenario_reads_test
