// Recovery rejects a directory with a missing or outdated file, and never one left by a crash.

#include "raft/storage/manifest.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "raft/storage/driver.h"
#include "raft/storage/snapshot_file.h"

namespace raft::storage::manifest_test {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

const LogSettings settings = small_segments(6);

void perform(SimulatedDisk& disk, const std::vector<DiskWork>& works) {
  for (const DiskWork& work : works) {
    const DiskOperation operation{.number = 1, .work = work};
    disk.ask({&operation, 1});
    ASSERT_EQ(disk.perform_next(), DiskCompletion{.number = 1});
  }
}

std::vector<std::string> names_on(const SimulatedDisk& disk) { return disk.list().value(); }

std::string rejection(const SimulatedDisk& disk) {
  const auto found = recover(disk, settings);
  return found ? "" : to_string(found.error());
}

void append(Server& server, int batches) {
  for (int i = 0; i < batches; ++i) {
    server.save(server.memory.append({entry(1)}));
    server.settle();
  }
}

// A segment has room for five batches.
Server server_after(int batches) {
  Server server(settings);
  server.settle();
  append(server, batches);
  return server;
}

void write_snapshot(SimulatedDisk& disk, LogIndex last) {
  SnapshotWriter writer(me, {.last = {.term = {1}, .index = last}}, unfinished_snapshot);
  std::vector<DiskWork> works;
  writer.begin(works);
  writer.finish(works);
  perform(disk, works);
}

void convert_to_format_1(SimulatedDisk& disk) {
  perform(disk, {Remove{manifest_file}, SyncDirectory{}});
  for (const std::string& name : names_on(disk)) {
    if (!segment_number(name)) continue;
    SegmentHeader header = decode_header(disk.read(name, 0, sector_size).value()).value();
    header.version = format_version;
    perform(disk, {Write{.file = name, .offset = 0, .bytes = encode(header)}, Sync{name}});
  }
}

TEST(Manifest, DetectsTheLossOfTheNewestSegment) {
  Server server = server_after(7);
  server.disk.lose_file(segment_name(2));
  EXPECT_THAT(rejection(server.disk), StartsWith(segment_name(2) + ": this segment is missing"));
  EXPECT_THAT(rejection(server.disk), HasSubstr(remedy_of_damage()));
}

TEST(Manifest, DetectsTheLossOfAllSegments) {
  Server server = server_after(1);
  server.disk.lose_file(segment_name(1));
  ASSERT_EQ(names_on(server.disk), std::vector<std::string>{manifest_file});
  EXPECT_THAT(rejection(server.disk), StartsWith(segment_name(1) + ": this segment is missing"));
}

TEST(Manifest, DetectsALostSegmentAfterAPowerFailureThatFollowsItsFirstResponse) {
  Server server = server_after(5);
  server.save(server.memory.append({entry(1)}));
  while (server.log().durable() < 6) ASSERT_TRUE(server.step());
  server.disk.crash();
  server.disk.lose_file(segment_name(2));
  EXPECT_THAT(rejection(server.disk), StartsWith(segment_name(2) + ": this segment is missing"));
}

TEST(Manifest, DetectsASegmentThatIsOneBatchOld) {
  Server server = server_after(2);
  server.disk.back_up();
  append(server, 1);
  server.disk.roll_back(segment_name(1));
  EXPECT_THAT(rejection(server.disk),
              StartsWith(segment_name(1) + ": this segment is an older copy"));
}

TEST(Manifest, DetectsASegmentOfTheSameLengthWithAnotherHistory) {
  Server server = server_after(1);
  Server other = server;
  append(server, 1);
  other.save(other.memory.vote(2, ServerId{1}));
  other.settle();
  const std::string bytes = other.disk.read(segment_name(1), 0, settings.segment_size).value();
  perform(server.disk, {Write{.file = segment_name(1), .offset = 0, .bytes = bytes}});
  EXPECT_THAT(rejection(server.disk), StartsWith(segment_name(1)));
}

TEST(Manifest, DetectsAMissingOrOlderSnapshot) {
  Server server = server_after(4);
  write_snapshot(server.disk, {2});
  server.disk.back_up();
  write_snapshot(server.disk, {3});
  server.log().record_snapshot({3});
  server.flush();
  server.settle();
  ASSERT_TRUE(server.kill());
  server.settle();  // a restart must not forget the snapshot
  server.disk.lose_file(snapshot_name({3}));
  EXPECT_THAT(rejection(server.disk), StartsWith(snapshot_name({3}) + ": this snapshot is miss"));
}

TEST(Manifest, IsItselfMissed) {
  Server server = server_after(1);
  server.disk.lose_file(manifest_file);
  EXPECT_THAT(rejection(server.disk), StartsWith("manifest: this file is missing"));
}

TEST(Manifest, IsRejectedIfItIsFromAnEarlierSegment) {
  Server server = server_after(3);
  server.disk.back_up();
  append(server, 4);
  server.disk.roll_back(manifest_file);
  EXPECT_THAT(rejection(server.disk),
              StartsWith("manifest: this file is older than " + segment_name(2)));
}

TEST(Manifest, IsRejectedWithAnyBitFlipped) {
  Server server = server_after(1);
  for (std::uint64_t bit = 0; bit < 8 * server.disk.size(manifest_file).value(); ++bit) {
    server.disk.flip(manifest_file, bit);
    ASSERT_THAT(rejection(server.disk), StartsWith("manifest: ")) << bit;
    server.disk.flip(manifest_file, bit);
  }
}

TEST(Manifest, IsRejectedIfItBelongsToAnotherMember) {
  Server server = server_after(0);
  perform(server.disk, {overwrite_manifest({.owner = {.cluster = 7, .member = 4}})});
  EXPECT_THAT(rejection(server.disk), StartsWith("manifest: this file belongs to member 4"));
}

TEST(Manifest, AddsNoSyncToABatchWithinASegment) {
  Server server(small_segments(64));
  append(server, 1);
  int syncs = 0;
  server.skip = [&](const DiskOperation& operation) {
    syncs += static_cast<int>(std::holds_alternative<Sync>(operation.work) ||
                              std::holds_alternative<SyncDirectory>(operation.work));
    return false;
  };
  append(server, 20);
  EXPECT_EQ(syncs, 20);
}

TEST(ASnapshotWithoutOtherFiles, StartsARestoredClusterOnlyAtIndexOne) {
  SimulatedDisk disk;
  write_snapshot(disk, {1});
  EXPECT_EQ(rejection(disk), "");
  write_snapshot(disk, {2});
  EXPECT_THAT(rejection(disk), StartsWith(snapshot_name({2}) + ": the segments"));
}

// ---- any single file, compared with what the server had saved

// Returns whether the damaged disk was rejected. Otherwise it must yield the same state.
bool rejected_or_complete(const SimulatedDisk& disk, const Saved& saved) {
  const auto found = recover(disk, settings);
  EXPECT_TRUE(!found || found->saved == saved);
  return !found;
}

void change_randomly(Server& server, Random& random) {
  Memory& memory = server.memory;
  const Log& log = memory.state.log;
  const std::uint64_t choice = random.between(0, 5);
  if (choice == 0) {
    server.save(memory.vote(memory.state.term_and_vote.current_term.value + 1, ServerId{1}));
  } else if (choice == 1) {
    server.save(memory.compact({random.between(log.start().value, log.last_index().value)}));
  } else {
    server.save(memory.append({entry(1, std::string(random.between(0, 900), 'x'))}));
  }
  server.settle();
}

TEST(AnySingleFile, ThatIsLostEmptiedOrRolledBackIsRejectedOrWasNotNeeded) {
  int rejected = 0;
  for (std::uint64_t seed = 1; seed <= 300 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    Server server = server_after(1);
    for (auto left = random.between(0, 30); left > 0; --left) change_randomly(server, random);
    server.disk.back_up();
    for (auto left = random.between(1, 10); left > 0; --left) change_randomly(server, random);
    for (const std::string& name : names_on(server.disk)) {
      SCOPED_TRACE(name);
      std::vector<SimulatedDisk> damaged(3, server.disk);
      damaged[0].roll_back(name);
      damaged[1].lose_file(name);
      perform(damaged[2], {Remove{name}, Create{.file = name, .size = 0}});
      for (const SimulatedDisk& disk : damaged) {
        rejected += static_cast<int>(rejected_or_complete(disk, server.memory.state));
      }
    }
  }
  EXPECT_GT(rejected, 2000);
}

// ---- crashes

// Runs at most `operations` disk operations of a startup and twelve batches, which cross two
// segment switches. Returns false if the work was finished before that.
bool run_for(Server& server, int operations) {
  int batches = 0;
  for (int i = 0; i < operations; ++i) {
    while (!server.step()) {
      if (++batches > 12) return false;
      server.save(server.memory.append({entry(1)}));
    }
  }
  return true;
}

void expect_recovery_after_a_crash(Server server, std::uint64_t seed) {
  Random random(seed);
  ASSERT_TRUE(server.crash(random)) << rejection(server.disk);
  ASSERT_TRUE(server.goes_on());
  append(server, 1);
  ASSERT_FALSE(server.log().stopped());
  server.disk.crash();
  for (const std::string& name :
       {std::string(manifest_file), segment_name(server.log().segments().back().number)}) {
    SimulatedDisk disk = server.disk;
    disk.lose_file(name);
    ASSERT_THAT(rejection(disk), StartsWith(name));
  }
}

// The power fails after each operation. Or the process is killed there, and the power fails after
// each operation of the next startup, which has read unsynced data.
void crash_at_every_operation(const Server& beginning) {
  for (int operations = 0; !testing::Test::HasFailure(); ++operations) {
    SCOPED_TRACE(operations);
    Server server = beginning;
    if (!run_for(server, operations)) break;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) expect_recovery_after_a_crash(server, seed);
    ASSERT_TRUE(server.kill()) << rejection(server.disk);
    ASSERT_TRUE(server.goes_on());
    Random random(static_cast<std::uint64_t>(operations));
    do {
      for (int i = 0; i < 3; ++i) expect_recovery_after_a_crash(server, random.next());
    } while (server.step());
  }
}

TEST(ACrash, AtAnyOperationOfANewLogIsRecovered) { crash_at_every_operation(Server(settings)); }

TEST(ACrash, AtAnyOperationOfTheUpgradeFromFormat1IsRecovered) {
  for (const int batches : {0, 1, 8}) {
    Server server = server_after(batches);
    convert_to_format_1(server.disk);
    ASSERT_TRUE(server.kill());
    ASSERT_EQ(server.found(), server.memory.state);
    ASSERT_TRUE(server.goes_on());
    crash_at_every_operation(server);
  }
}

TEST(Format1, RequiresTheManifestAsSoonAsTheLogIsReady) {
  Server server = server_after(2);
  convert_to_format_1(server.disk);
  ASSERT_TRUE(server.kill());
  while (!server.log().ready()) ASSERT_TRUE(server.step());
  server.disk.crash();
  server.disk.lose_file(manifest_file);
  EXPECT_THAT(rejection(server.disk), StartsWith("manifest: this file is missing"));
}

TEST(LostFiles, ReturnWhenTheDiskIsMended) {
  Server server = server_after(2);
  server.disk.back_up();
  append(server, 5);
  for (const std::string& name : names_on(server.disk)) server.disk.roll_back(name);
  server.disk.lose_file(manifest_file);
  server.disk.mend();
  ASSERT_TRUE(server.kill());
  EXPECT_EQ(server.found(), server.memory.state);
}

}  // namespace
}  // namespace raft::storage::manifest_test
