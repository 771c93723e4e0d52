// A snapshot on a disk: whole and found, or not there; never half of one.

#include "raft/storage/snapshot_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/checksum.h"
#include "raft/storage/simulated_disk.h"
#include "raft/storage/snapshot_recovery.h"

namespace raft::storage::snapshot_file_test {
namespace {

using testing::HasSubstr;

constexpr LogOwner me{.cluster = 7, .member = 3};

std::string state_of(std::uint64_t index) {
  return std::string(700, static_cast<char>('a' + index % 26));
}

Snapshot snapshot_at(std::uint64_t index) {
  const std::string state = state_of(index);
  return {.last = {{2}, {index}},
          .members_since = {1},
          .members = Command("members"),
          .size = state.size(),
          .checksum = crc32c(state)};
}

// What must be done to write the snapshot.
std::vector<DiskWork> works_of(std::uint64_t index, const LogOwner& owner = me) {
  const std::string state = state_of(index);
  SnapshotWriter writer(owner, snapshot_at(index), unfinished_snapshot);
  std::vector<DiskWork> works;
  writer.begin(works);
  for (std::size_t at = 0; at < state.size(); at += 300) writer.add(state.substr(at, 300), works);
  writer.finish(works);
  return works;
}

void perform(SimulatedDisk& disk, const DiskWork& work) {
  const DiskOperation operation{.number = 1, .work = work};
  disk.ask({&operation, 1});
  ASSERT_FALSE(disk.perform_next()->error);
}

SimulatedDisk disk_with(std::uint64_t index, const LogOwner& owner = me) {
  SimulatedDisk disk;
  for (const DiskWork& work : works_of(index, owner)) perform(disk, work);
  return disk;
}

struct ReadBack {
  FoundSnapshot found;
  std::string state;
};

std::optional<ReadBack> read_back(const SimulatedDisk& disk, std::string* refusal = nullptr) {
  ReadBack read;
  const SimulatedDisk before = disk;
  auto found = recover_snapshot(disk, me, [&](std::string_view piece) { read.state += piece; });
  EXPECT_EQ(disk, before) << "recovery changes nothing";
  if (!found && refusal) *refusal = to_string(found.error());
  if (!found) return std::nullopt;
  read.found = *found;
  return read;
}

std::string refusal(const SimulatedDisk& disk) {
  std::string text;
  EXPECT_FALSE(read_back(disk, &text));
  return text;
}

TEST(ASnapshotFile, is_found_again_with_all_that_it_says) {
  const auto found = read_back(disk_with(10));
  ASSERT_TRUE(found);
  EXPECT_EQ(found->found.snapshot, snapshot_at(10));
  EXPECT_EQ(found->state, state_of(10));
  EXPECT_TRUE(found->found.first.empty());
}

TEST(ASnapshotFile, has_room_for_any_number_of_members) {
  for (const std::size_t size : {440u, 441u, 5000u}) {
    Snapshot snapshot{.last = {{2}, {9}}, .members = Command(std::string(size, 'm')), .size = 5};
    SnapshotWriter writer(me, snapshot, unfinished_snapshot);
    std::vector<DiskWork> works;
    writer.begin(works);
    writer.add("state", works);
    writer.finish(works);
    SimulatedDisk disk;
    for (const DiskWork& work : works) perform(disk, work);
    const auto found = read_back(disk);
    ASSERT_TRUE(found);
    EXPECT_EQ(found->found.snapshot.members, snapshot.members);
    EXPECT_EQ(found->state, "state");
  }
}

TEST(ADirectoryWithoutSnapshot, is_that_of_a_server_which_begins) {
  const auto found = read_back(SimulatedDisk());
  ASSERT_TRUE(found);
  EXPECT_EQ(found->found.snapshot, Snapshot{});
}

// The power fails after each number of operations, ever in another way.
TEST(ASnapshotFile, is_there_whole_or_not_at_all_when_the_power_fails) {
  const std::vector<DiskWork> works = works_of(20);
  unsigned old = 0, next = 0;
  for (std::size_t done = 0; done <= works.size(); ++done) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
      SimulatedDisk disk = disk_with(10);
      for (std::size_t i = 0; i < done; ++i) perform(disk, works[i]);
      Random random(seed);
      disk.crash(random);
      auto found = read_back(disk);
      ASSERT_TRUE(found);
      const std::uint64_t index = found->found.snapshot.last.index.value;
      ASSERT_EQ(found->state, state_of(index));
      ASSERT_TRUE(done < works.size() || index == 20) << "it was durable";
      ++(index == 20 ? next : old);
      // What is left over is removed, and then there is one file.
      for (const DiskWork& work : found->found.first) perform(disk, work);
      ASSERT_EQ(disk.list()->size(), 1u);
    }
  }
  EXPECT_GT(old, 200u);
  EXPECT_GT(next, 30u);
}

TEST(ASnapshotFile, SurvivesAKillFollowedByAPowerFailureDuringRecovery) {
  const std::vector<DiskWork> works = works_of(20);
  for (std::size_t before_kill = 0; before_kill <= works.size(); ++before_kill) {
    SimulatedDisk killed = disk_with(10);
    for (std::size_t i = 0; i < before_kill; ++i) perform(killed, works[i]);
    const auto recovered = read_back(killed);
    ASSERT_TRUE(recovered);
    for (const DiskWork& cleanup : recovered->found.first) {
      perform(killed, cleanup);
      for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        SimulatedDisk disk = killed;
        Random random(seed);
        disk.crash(random);
        const auto found = read_back(disk);
        ASSERT_TRUE(found);
        ASSERT_GE(found->found.snapshot.last.index.value, 10u) << "killed after " << before_kill;
      }
    }
  }
}

TEST(ASnapshotFile, that_is_damaged_is_refused_whichever_bit_it_is) {
  const SimulatedDisk sound = disk_with(10);
  const std::string file = snapshot_name({10});
  const std::uint64_t header = 8 + 4 + 16 + 16 + 8 + 4 + 7 + 8 + 4 + 4;  // bytes; zeros follow
  const std::uint64_t state = snapshot_at(10).size;
  for (std::uint64_t bit = 0; bit < 8 * *sound.size(file); ++bit) {
    SimulatedDisk disk = sound;
    disk.flip(file, bit);
    const std::uint64_t byte = bit / 8;
    const bool counts = byte < header || (byte >= sector_size && byte < sector_size + state);
    ASSERT_EQ(read_back(disk).has_value(), !counts) << "bit " << bit;
  }
}

TEST(ASnapshotFile, of_another_member_is_refused_by_name) {
  EXPECT_THAT(refusal(disk_with(10, {.cluster = 7, .member = 4})),
              HasSubstr("000000000000000a.snapshot: this file belongs to member 4 of cluster 7, "
                        "and this is member 3 of cluster 7"));
}

TEST(ASnapshotFile, of_a_later_version_is_no_damage) {
  SimulatedDisk disk = disk_with(10);
  disk.flip(snapshot_name({10}), 8 * 8 + 1);
  EXPECT_THAT(refusal(disk),
              testing::AllOf(HasSubstr("version 3"), HasSubstr("with a release that supports")));
}

TEST(ASnapshotFile, that_bears_the_name_of_another_is_refused) {
  SimulatedDisk disk = disk_with(10);
  perform(disk, Rename{.file = snapshot_name({10}), .to = snapshot_name({11})});
  EXPECT_THAT(refusal(disk), HasSubstr("its index does not match its file name"));
}

TEST(ASnapshotFile, that_lost_its_end_is_refused) {
  SimulatedDisk disk;
  const std::string file = snapshot_name({10});
  perform(disk, Create{.file = file, .size = 2 * sector_size});
  perform(disk, Write{.file = file, .bytes = encode(SnapshotHeader{me, snapshot_at(10)})});
  EXPECT_THAT(refusal(disk), HasSubstr("it is too short"));
}

TEST(ASnapshotFile, that_cannot_be_read_is_refused) {
  SimulatedDisk disk = disk_with(10);
  disk.make_unreadable(snapshot_name({10}), 1);
  EXPECT_THAT(refusal(disk), HasSubstr("Fix the disk"));
}

}  // namespace
}  // namespace raft::storage::snapshot_file_test
