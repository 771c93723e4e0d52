#include "tools/cli/console/wal_listing.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "raft/storage/driver.h"
#include "raft/storage/snapshot_file.h"

namespace raft::wal_listing_test {
namespace {

using namespace storage;
using testing::HasSubstr;

Server server_with_three_saves() {
  Server server;
  server.save(server.memory.vote(1, ServerId{2}));
  server.settle();
  server.save(server.memory.append({entry(1), {.term = {1}, .kind = EntryKind::no_op}}));
  server.settle();
  server.save(server.memory.replace({2}, {}));
  server.settle();
  return server;
}

TEST(AWriteAheadLog, IsToldRecordByRecord) {
  const Server server = server_with_three_saves();
  std::string text;
  ASSERT_TRUE(list_wal(server.disk, "", text));
  EXPECT_EQ(text,
            "0000000000000001.wal  member 3 of cluster 7, 4,096 bytes\n"
            "     512  a batch of 1 sector\n"
            "          start of segment; the log before it ends at index 0, term 0\n"
            "          term 0, no vote\n"
            "          the log starts after index 0, term 0\n"
            "          term 1, voted for S2\n"
            "    1024  a batch of 1 sector\n"
            "          after index 0, term 0: 2 entries\n"
            "                  1  term 1  command, 3 bytes: x=1\n"
            "                  2  term 1  no-op\n"
            "    1536  a batch of 1 sector\n"
            "          after index 1, term 1: truncate the log\n"
            "    2048  end of data\n");
}

TEST(AWriteAheadLog, IsSummedUp) {
  const Server server = server_with_three_saves();
  EXPECT_EQ(verified_wal(server.disk, ""),
            "member 3 of cluster 7: 1 segment; term 1, voted for S2; entries 1 to 1");
  EXPECT_EQ(verified_wal(server.disk, segment_name(1)), "every batch is complete");
  EXPECT_EQ(verified_wal(SimulatedDisk(), ""),
            "no segments: a member would start with an empty log");
}

TEST(ALogWithoutItsSegments, IsNotSound) {
  Server server = server_with_three_saves();
  server.disk.lose_file(segment_name(1));
  const auto verified = verified_wal(server.disk, "");
  ASSERT_FALSE(verified);
  EXPECT_EQ(verified.error().file, segment_name(1));
}

TEST(ADamagedLog, IsToldUpToTheDamage) {
  Server server = server_with_three_saves();
  server.disk.flip(segment_name(1), 1100 * 8);
  std::string text;
  const auto listed = list_wal(server.disk, segment_name(1), text);
  ASSERT_FALSE(listed);
  EXPECT_EQ(listed.error().offset, 1024u);
  EXPECT_THAT(text, HasSubstr("term 1, voted for S2"));
  EXPECT_FALSE(verified_wal(server.disk, ""));
  EXPECT_FALSE(verified_wal(server.disk, segment_name(1)));
}

TEST(ATornLog, IsSound) {
  Server server = server_with_three_saves();
  server.save(server.memory.append({entry(1, std::string(900, 'x'))}));
  while (!server.before_a_sync()) ASSERT_TRUE(server.step());
  const DiskOperation lost{
      .number = 1, .work = Zero{.file = segment_name(1), .offset = 2048, .size = sector_size}};
  server.disk.ask({&lost, 1});
  server.disk.perform_next();
  std::string text;
  EXPECT_TRUE(list_wal(server.disk, "", text));
  EXPECT_THAT(text, HasSubstr("    2048  a torn batch"));
  EXPECT_THAT(*verified_wal(server.disk, ""), HasSubstr("a torn batch at byte 2048 of 0000000"));
  EXPECT_THAT(*verified_wal(server.disk, segment_name(1)), HasSubstr("the last, which is torn"));
}

void write_snapshot(SimulatedDisk& disk, LogPosition last, const std::string& state) {
  SnapshotWriter writer(me, {.last = last, .size = state.size()}, unfinished_snapshot);
  std::vector<DiskWork> works;
  writer.begin(works);
  writer.add(state, works);
  writer.finish(works);
  for (const DiskWork& work : works) {
    const DiskOperation operation{.number = 1, .work = work};
    disk.ask({&operation, 1});
    ASSERT_FALSE(disk.perform_next()->error);
  }
}

TEST(ALogThatBeginsLater, IsSoundWithTheSnapshotOfWhatWasBefore) {
  Server server = server_with_three_saves();
  server.memory.compact({1});
  server.save(server.memory.vote(2, std::nullopt));
  server.settle();
  const auto alone = verified_wal(server.disk, "");
  ASSERT_FALSE(alone);
  EXPECT_THAT(to_string(alone.error()),
              HasSubstr("the log begins after index 1, and there is no snapshot: the entries "
                        "before it are missing"));
  write_snapshot(server.disk, {{1}, {1}}, "x=1");
  EXPECT_THAT(*verified_wal(server.disk, ""), HasSubstr("; a snapshot up to index 1"));
  std::string text;
  ASSERT_TRUE(list_wal(server.disk, "", text));
  EXPECT_THAT(text, testing::StartsWith(
                        "0000000000000001.snapshot  snapshot up to index 1, term 1, 3 bytes\n"));
}

TEST(ASnapshotThatIsDamaged, MakesTheDirectoryUnsound) {
  Server server = server_with_three_saves();
  write_snapshot(server.disk, {{1}, {1}}, "x=1");
  server.disk.flip("0000000000000001.snapshot", 8 * sector_size);
  const auto found = verified_wal(server.disk, "");
  ASSERT_FALSE(found);
  EXPECT_THAT(to_string(found.error()),
              HasSubstr("0000000000000001.snapshot: its state is corrupt"));
}

}  // namespace
}  // namespace raft::wal_listing_test
