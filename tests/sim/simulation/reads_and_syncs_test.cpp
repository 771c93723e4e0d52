/// @file
/// The messages of a read may overtake a sync of the log, but not a sync of the term.

#include <gtest/gtest.h>

#include <string>

#include "sim/scenario/scenario_run.h"

namespace raft::reads_and_syncs_test {
namespace {

void expect_passes(const std::string& text) {
  const auto scenario = parse_scenario("servers 3\nnode availability\n" + text, "test");
  ASSERT_TRUE(scenario) << scenario.error().front().text();
  const ScenarioRun run = run_scenario(*scenario, {.record = false});
  EXPECT_TRUE(run.passed()) << run.failures().front().text();
}

TEST(VerifyLeaderReply, waits_until_the_term_is_durable) {
  expect_passes(
      "isolate S3\ntimeout S1\ndeliver all\nheal\nisolate S2\ndisk S3 stuck\n"
      "read S1 x\ndeliver all\nexpect term S3 = 1\nexpect not read S1 x = nothing\n"
      "disk S3 well\ndeliver all\nexpect read S1 x = nothing\n");
}

TEST(ReadIndexRead, waits_for_the_local_sync_of_an_entry_that_it_must_see) {
  expect_passes(
      "timeout S1\ndeliver all\ndisk S1 stuck\npropose S1 x=1\ndeliver all\n"
      "expect S2 value x = 1\nread S1 x\ndeliver all\nexpect not read S1 x = nothing\n"
      "disk S1 well\nexpect read S1 x = 1\n");
}

}  // namespace
}  // namespace raft::reads_and_syncs_test
