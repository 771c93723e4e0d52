// RAFT_FIRST_SEED and RAFT_SEEDS choose the seeds.

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "raft/replica_sim/recovery_run.h"
#include "raft/replica_sim/seeds.h"
#include "raft/storage/saved_state.h"
#include "raft/storage/simulated_disk.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/write_ahead_log.h"

namespace raft::replica_sim {
namespace {

TEST(ARecoveredCluster, HasTheSurvivorsWholeLogAndNoFormerPeer) {
  constexpr std::uint64_t default_seeds = 100;
  const std::uint64_t first = from_environment("RAFT_FIRST_SEED", 1);
  const std::uint64_t seeds = from_environment("RAFT_SEEDS", default_seeds);
  RecoveryCoverage coverage;
  for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
    const member_sim::Plan plan = member_sim::generate_plan(seed);
    const member_sim::Report report = run_recovery(plan, coverage);
    ASSERT_FALSE(report.failure) << fmt::format(
        "{}\nseed {} violates '{}': {}", fmt::join(run_recovery(plan, coverage, true).steps, "\n"),
        seed, name_of(report.failure->guarantee), report.failure->detail);
  }
  if (seeds < default_seeds) return;
  EXPECT_GT(coverage["recoveries"], seeds / 2);
  EXPECT_GT(coverage["unfinished directories rejected"], seeds / 2);
  if (seeds < 10 * default_seeds) return;  // some situations are rare
  for (const auto& [situation, count] : coverage) {
    fmt::print("{:>10}  {}\n", count, situation);
    EXPECT_GT(count, 0U) << situation;
  }
}

// Random runs rarely stop a replica between saving a leader's snapshot and discarding its own log.
TEST(ASurvivorsLog, IsDiscardedIfItConflictsWithTheSnapshot) {
  const storage::LogOwner owner{1, 1};
  Log log;
  for (const char* const command : {"a", "b", "c"}) {
    log.append(Entry{.term = {1}, .command = Command(command)});
  }
  const auto entries_after = [&](LogPosition snapshot) {
    storage::SimulatedDisk disk;
    storage::WriteAheadLog writer({.owner = owner, .segment_size = 2048}, {}, {});
    writer.write({.term_and_vote = TermAndVote{{2}}, .log_from = LogIndex{1}}, log);
    while (writer.durable() == 0) {
      storage::DiskOperations operations;
      writer.flush(operations);
      disk.ask(operations);
      while (const auto done = disk.perform_next()) writer.completed(*done);
    }
    storage::SnapshotWriter file(owner, {.last = snapshot}, storage::arriving_snapshot);
    std::vector<storage::DiskWork> works;
    file.begin(works);
    file.finish(works);
    for (const storage::DiskWork& work : works) {
      disk.ask(storage::DiskOperations{{.work = work}});
      disk.perform_next();
    }
    return storage::read_saved_state(disk, owner, {}).value().log.entries().size();
  };
  EXPECT_EQ(entries_after({.term = {1}, .index = {2}}), 1U);
  EXPECT_EQ(entries_after({.term = {2}, .index = {2}}), 0U);
}

}  // namespace
}  // namespace raft::replica_sim
