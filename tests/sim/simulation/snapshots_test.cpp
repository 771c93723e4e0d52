/// @file
/// Servers on the stage that make snapshots, cut their logs, and give each other their state.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "analysis/trace/json_lines.h"
#include "analysis/trace/replay.h"
#include "sim/simulation/stage.h"

namespace raft::snapshots_test {
namespace {

using namespace std::chrono_literals;

constexpr ServerId S1{1}, S2{2}, S3{3};

StageSetup setup(const DiskModel& disk = {}) {
  return {.node = *find_node_type("compaction"),
          .seed = 7,
          .disk = disk,
          .entries_per_snapshot = 5,
          .entries_kept = 1,
          .bytes_per_piece = 8};
}

void write(Stage& stage, const std::string& key, int count) {
  for (int i = 1; i <= count; ++i) {
    stage.propose(S1, key + std::to_string(i) + "=" + std::to_string(i));
    stage.run_for(20ms);
  }
}

// S1 leads, and has written so much that all have a snapshot.
Stage led_by_s1() {
  Stage stage(setup());
  stage.time_out(S1);
  stage.deliver_all();
  write(stage, "a", 6);
  return stage;
}

template <class What>
std::size_t count(const Stage& stage, ServerId server) {
  return static_cast<std::size_t>(std::ranges::count_if(stage.trace().events, [&](const auto& e) {
    return e.server == server && std::holds_alternative<What>(e.what);
  }));
}

TEST(AServerThatMakesSnapshots, CutsItsLogAndSaysSoInTheTrace) {
  const Stage stage = led_by_s1();
  for (const ServerId server : {S1, S2, S3}) {
    EXPECT_EQ(stage.view(server).snapshot->last.index, LogIndex{5});
    EXPECT_EQ(stage.view(server).log->start(), LogIndex{4}) << "one entry is kept";
    EXPECT_EQ(count<trace::SnapshotTaken>(stage, server), 1u);
  }
  EXPECT_FALSE(stage.violation());
}

TEST(AServerThatMakesSnapshots, HasExecutedWhatIsInItBeforeTheTraceSaysSo) {
  const Stage stage = led_by_s1();
  LogIndex executed;
  for (const TraceEvent& event : stage.trace().events) {
    if (event.server != S1) continue;
    if (const auto* applied = std::get_if<trace::Applied>(&event.what)) executed = applied->index;
    if (const auto* taken = std::get_if<trace::SnapshotTaken>(&event.what)) {
      EXPECT_EQ(executed, taken->snapshot.last.index);
    }
  }
}

TEST(AServerThatMakesSnapshots, BeginsAgainWithTheLatestAndTheRestOfItsLog) {
  Stage stage = led_by_s1();
  stage.crash(S3);
  stage.restart(S3);
  EXPECT_EQ(stage.store(S3).get("a4"), "4") << "the no-op and four commands are in the snapshot";
  EXPECT_EQ(stage.store(S3).get("a5"), "nothing") << "that is only in the log";
  EXPECT_EQ(stage.driver(S3).on_disk()->snapshot.last.index, LogIndex{5});
  stage.run_for(200ms);
  EXPECT_EQ(stage.store(S3), stage.store(S1));
  EXPECT_FALSE(stage.violation());
}

TEST(AServerThatWasAwayTooLong, IsGivenTheSnapshotOfTheLeader) {
  Stage stage = led_by_s1();
  stage.crash(S3);
  write(stage, "b", 12);
  ASSERT_GT(stage.view(S1).log->start(), stage.view(S3).log->last_index());
  stage.restart(S3);
  stage.run_for(500ms);
  EXPECT_EQ(count<trace::SnapshotInstalled>(stage, S3), 1u);
  EXPECT_EQ(stage.store(S3), stage.store(S1));
  EXPECT_FALSE(stage.violation());
  EXPECT_GT(
      stage.sent().amount({.from = S1, .to = S3, .kind = kind_of<InstallSnapshot>()}).messages, 3u);
}

// What an onlooker adds up from the trace is what there is, from the first entry that is left on.
TEST(TheTrace, KnowsWhereEachLogStarts) {
  Stage stage = led_by_s1();
  stage.crash(S3);
  write(stage, "b", 12);
  stage.restart(S3);
  stage.run_for(500ms);
  stage.crash(S2);
  stage.restart(S2);
  Replay replay;
  for (const TraceEvent& event : stage.trace().events) replay.step(event);
  for (const ServerId server : {S1, S2, S3}) {
    const View view = stage.view(server);
    const Look& look = replay.of(server);
    EXPECT_EQ(look.log.start(), view.log->start());
    EXPECT_TRUE(std::ranges::equal(look.log.entries(), view.log->entries()));
    EXPECT_EQ(look.commit_index, view.commit_index);
    const Log disk = stage.driver(server).on_disk()->log;
    EXPECT_EQ(look.disk.start(), disk.start()) << to_string(server);
    EXPECT_TRUE(std::ranges::equal(look.disk.entries(), disk.entries())) << to_string(server);
  }
}

// Clients, slow disks that tear, crashes: whatever comes, the same from the same seed, and no
// invariant breaks.
TEST(ServersThatMakeSnapshots, KeepTheirPromisesWhateverHappens) {
  const auto run = [](std::uint64_t seed) {
    StageSetup troubled = setup({.sync_min = 1ms, .sync_max = 20ms, .tears = true});
    troubled.seed = seed;
    Stage stage(troubled);
    stage.add_clients(3, {});
    for (const ServerId server : {S1, S2, S3, S1, S3, S2}) {
      stage.run_for(300ms);
      stage.crash(server);
      stage.run_for(400ms);
      stage.restart(server);
    }
    stage.stop_clients();
    stage.run_for(2s);
    return stage;
  };
  std::size_t installed = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    const Stage stage = run(seed);
    EXPECT_FALSE(stage.violation()) << "seed " << seed << ": " << stage.violation()->invariant;
    EXPECT_EQ(stage.store(S1), stage.store(S2)) << "seed " << seed;
    EXPECT_EQ(stage.store(S2), stage.store(S3)) << "seed " << seed;
    for (const ServerId s : {S1, S2, S3}) installed += count<trace::SnapshotInstalled>(stage, s);
  }
  EXPECT_GT(installed, 5u);
  EXPECT_EQ(to_json_lines(run(3).trace()), to_json_lines(run(3).trace()));
}

}  // namespace
}  // namespace raft::snapshots_test
