/// @file
/// Holds the plain database to the standard of the library: the own-Raft levels, the fuzzer with
/// disk faults, and the model checker.

#include <string>

#include "plain_checks.h"
#include "sim/campaign/draw.h"
#include "sim/plain_host/database.h"

namespace raft::plain_raft_test {
namespace {

void expect_passes_levels_up_to(const NodeType& node, unsigned last) {
  for (unsigned level = 1; level <= last; ++level) {
    if (level != 10 && level != 16) expect_passes_levels(node, {level});
  }
}

TEST(PlainDatabase, final_version_passes_levels_1_to_24_except_10_and_16) {
  expect_passes_levels_up_to(version("availability"), 24);
}

TEST(PlainDatabaseLevel16, final_version_passes) {
  expect_passes_levels(version("availability"), {16});
}

TEST(PlainDatabaseLong, each_earlier_version_passes_the_levels_up_to_its_chapter) {
  expect_passes_levels_up_to(version("cluster"), 15);
  expect_passes_levels_up_to(version("storage"), 15);
  expect_passes_levels_up_to(version("compaction"), 20);
  expect_passes_levels_up_to(version("clients"), 22);
}

TEST(PlainDatabase, each_version_passes_the_fuzzer) {
  expect_passes_fuzzer(version("cluster"), 3);  // it rewrites its whole file for every entry
  for (const char* name : {"storage", "compaction", "clients"}) {
    expect_passes_fuzzer(version(name), 10);
  }
  expect_passes_fuzzer(version("availability"), 100);
}

// In this run, a second election adds a no-op while the fuzzer waits for the last commit.
TEST(PlainDatabase, the_fuzzer_accepts_a_commit_index_past_the_expected_one) {
  EXPECT_FALSE(draw_run(version("clients"), 32).failure);
}

TEST(PlainDatabaseLong, each_earlier_version_passes_the_fuzzer) {
  expect_passes_fuzzer(version("cluster"), 50);
  for (const char* name : {"storage", "compaction", "clients"}) {
    expect_passes_fuzzer(version(name), 300);
  }
}

TEST(PlainDatabaseLong, final_version_passes_two_thousand_seeds) {
  expect_passes_fuzzer(version("availability"), 2'000);
}

TEST(PlainDatabase, the_model_checker_finds_no_violation) {
  const NodeType& node = version("availability");
  const auto end = [&](unsigned servers, const Bounds& bounds) {
    return explore(node, servers, bounds).end;
  };
  EXPECT_EQ(end(3, {.terms = 1, .heartbeats = 1, .snapshots = 1}), SearchEnd::exhausted);
  EXPECT_EQ(end(3, {.terms = 1, .changes = 1}), SearchEnd::exhausted);
  EXPECT_EQ(end(2, {.terms = 2, .entries = 1, .reads = 1}), SearchEnd::exhausted);
  EXPECT_EQ(end(2, {.terms = 2, .entries = 1, .crashes = 1, .snapshots = 1}), SearchEnd::exhausted);
}

TEST(PlainDatabaseLong, the_model_checker_finds_no_violation) {
  const NodeType& node = version("availability");
  EXPECT_EQ(explore(node, 3, {.terms = 1, .entries = 1, .crashes = 1}).end, SearchEnd::exhausted);
}

TEST(PlainDatabase, the_model_checker_finds_a_missing_sync_and_a_stale_read) {
  EXPECT_EQ(explore(version("availability", "sync-record"), 2, {.terms = 1, .crashes = 1}).end,
            SearchEnd::violated);
  const NodeType& faulty = version("availability", "commit-before-read");
  EXPECT_EQ(explore(faulty, 2, {.terms = 2, .entries = 1, .reads = 1}).end, SearchEnd::violated);
}

TEST(PlainDatabase, a_confirmation_from_before_a_restart_confirms_no_read) {
  for (const char* name : {"clients", "availability"}) {
    const ScenarioRun run =
        run_file("tests/sim/plain_host/confirmation-from-before-a-restart.raft", version(name));
    EXPECT_TRUE(run.passed()) << run.failures().front().text();
  }
}

TEST(PlainDatabase, commands_that_arrive_during_a_sync_share_the_next_one) {
  using namespace std::chrono_literals;
  Stage stage({.node = &version("storage"), .servers = 1});
  const ServerId s1{1};
  stage.time_out(s1);
  stage.set_disk(s1, {.sync_min = 20ms, .sync_max = 20ms}, "slow");
  const std::uint64_t before = plain_host::disk_of(stage.driver(s1)).syncs();
  for (std::uint64_t i = 2; i <= 6; ++i) {
    EXPECT_EQ(stage.propose(s1, "add x 1"), Answer(Accepted{{i}, {i}}));
  }
  EXPECT_EQ(stage.store(s1).get("x"), "nothing");
  stage.run_for(100ms);
  EXPECT_EQ(stage.store(s1).get("x"), "5");
  EXPECT_EQ(plain_host::disk_of(stage.driver(s1)).syncs() - before, 2U);
}

}  // namespace
}  // namespace raft::plain_raft_test
