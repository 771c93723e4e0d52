// ServerCore on its own, with a "state machine" that applies and restores only when a test says so.

#include "raft/server/server_core.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/server/core_driver.h"

namespace raft::server_core_test {
namespace {

TEST(ServerCoreProposal, gives_its_position_or_its_refusal_and_no_other_answer) {
  const std::vector commands = {Command("a"), Command("b")};
  CoreDriver leader = CoreDriver::leader();
  const LogPosition next{leader->node().current_term, leader->node().log.last_index().next()};
  EXPECT_EQ(leader->propose(commands), next);
  leader.settle();
  EXPECT_TRUE(leader.out.answers.empty());

  CoreDriver follower = CoreDriver::follower();
  EXPECT_EQ(follower->propose(commands).error().why, Refusal::not_leader);
  follower.settle();
  EXPECT_TRUE(follower.out.answers.empty());
}

TEST(ServerCoreEntries, are_handed_out_once_durable_and_until_applied) {
  CoreDriver server = CoreDriver::leader();
  const LogIndex before = server->applied_index();
  ASSERT_TRUE(server->propose(std::vector{Command("a"), Command("b")}));
  server.proceed();
  EXPECT_TRUE(server->to_apply().empty());
  server.settle();
  EXPECT_EQ(server->applicable_index(), before.after(2));
  EXPECT_EQ(server->to_apply().size(), 2U);
  server.applied(before.next());
  ASSERT_EQ(server->to_apply().size(), 1U);
  EXPECT_EQ(server->to_apply().front().command, Command("b"));
}

TEST(ServerCoreRead, waits_for_the_machine) {
  CoreDriver server = CoreDriver::leader();
  const LogIndex last = server.commit(1);
  server->handle(Read{ReadPolicy::verified, Ticket{7}});
  server.settle();
  EXPECT_TRUE(server.out.answers.empty());
  server.applied(last);
  EXPECT_EQ(server.out.answers, (std::vector{Answered{Ticket{7}, ReadAt{last}}}));
}

TEST(ServerCoreSnapshot, can_cover_entries_that_were_not_applied) {
  for (const std::uint32_t entries_kept : {0U, 100U}) {
    CoreDriver server = CoreDriver::leader({.entries_kept = entries_kept});
    const LogIndex handed_out = server.commit(2);
    const LogIndex last = server.commit(3);
    server.commit(1);
    EXPECT_FALSE(server->can_snapshot(last.after(2)));
    ASSERT_TRUE(server->begin_snapshot(last, 5));
    server.write("state");
    server->write_snapshot("");
    server.proceed();
    EXPECT_FALSE(server->snapshot_to_restore());
    server.settle();

    server.applied(handed_out);
    EXPECT_EQ(server->snapshot_to_restore(), server->latest_snapshot());
    EXPECT_TRUE(server->to_apply().empty());
    server.applied(last);
    EXPECT_FALSE(server->snapshot_to_restore());
    EXPECT_EQ(server->to_apply().size(), 1U);
    EXPECT_EQ(server->bytes_since_snapshot(), 0U);
    EXPECT_EQ(server.recovered_state(), "state");
  }
}

TEST(ServerCoreSnapshot, of_unknown_size_gives_the_same_file) {
  for (const std::size_t size : {0U, 1U, 511U, 512U, 513U, 1024U, 5000U}) {
    CoreDriver known = CoreDriver::leader();
    const LogIndex last = known.commit(1);
    CoreDriver unknown = known;
    const std::string state = state_of_size(size);
    known.snapshot(last, state, size);
    unknown.snapshot(last, state, std::nullopt);
    unknown.disk.crash();
    EXPECT_EQ(unknown.snapshot_file(last), known.snapshot_file(last));
    EXPECT_EQ(unknown->latest_snapshot(), known->latest_snapshot());
    EXPECT_EQ(unknown.recovered_state(), state);
  }
}

TEST(ServerCoreSnapshot, of_unknown_size_stops_the_server_if_the_disk_fills_up) {
  CoreDriver server = CoreDriver::leader();
  ASSERT_TRUE(server->begin_snapshot(server.commit(1), std::nullopt));
  server.write("some");
  server.disk.trouble.full = true;
  server.write("more");
  EXPECT_TRUE(server->stopped());
  EXPECT_EQ(server.recovered_state(), "");
}

TEST(ServerCoreSnapshot, can_be_cancelled_until_it_is_finishing) {
  CoreDriver server = CoreDriver::leader();
  const LogIndex last = server.commit(3);
  server.applied(last);
  const std::uint64_t bytes = server->bytes_since_snapshot();
  ASSERT_TRUE(server->begin_snapshot(last, std::nullopt));
  EXPECT_EQ(server->bytes_since_snapshot(), 0U);
  server->write_snapshot("abandoned");
  server.proceed();
  server->cancel_snapshot();
  EXPECT_FALSE(server->writing_snapshot());
  EXPECT_EQ(server->bytes_since_snapshot(), bytes);

  ASSERT_TRUE(server->begin_snapshot(last, std::nullopt));
  server.write("state");
  server->write_snapshot("");
  server->cancel_snapshot();
  server.settle();
  EXPECT_FALSE(server->stopped());
  EXPECT_EQ(server.recovered_state(), "state");
}

TEST(ServerCoreSnapshot, of_an_earlier_state_leaves_the_later_bytes_counted) {
  CoreDriver server = CoreDriver::leader();
  const LogIndex last = server.commit(2);
  server.applied(server.commit(3));
  server.snapshot(last, "state", std::nullopt);
  EXPECT_EQ(server->bytes_since_snapshot(), 3 * entry_bytes(server->node().log.entries().back()));
  EXPECT_FALSE(server->can_snapshot(last));
  EXPECT_FALSE(server->can_snapshot(last.previous()));
}

TEST(KeptSnapshotFile, outlives_its_successors_until_it_is_released) {
  CoreDriver server = CoreDriver::leader();
  const LogIndex first = server.commit(1);
  server.snapshot(first, "first", 5);
  server->keep_snapshot_file();
  const LogIndex second = server.commit(1);
  server.snapshot(second, "second", 6);
  server->keep_snapshot_file();
  const LogIndex third = server.commit(1);
  server.snapshot(third, "third", 5);
  EXPECT_EQ(server.snapshot_files(), (std::vector{first, third}));
  EXPECT_EQ(server.recovered_state(), "third");
  server->release_snapshot_file();
  server.settle();
  EXPECT_EQ(server.snapshot_files(), std::vector{third});

  server->keep_snapshot_file();
  server->release_snapshot_file();
  server.settle();
  EXPECT_EQ(server.snapshot_files(), std::vector{third});
}

TEST(ArrivingSnapshot, is_offered_for_restoring_once_its_file_is_durable) {
  CoreDriver server = CoreDriver::follower();
  const Snapshot snapshot = leaders_snapshot("state");
  server->handle(chunk_of(snapshot, "state", 0, 5));
  server.proceed();
  while (!server->snapshot_to_restore()) ASSERT_TRUE(server.disk_step());
  EXPECT_EQ(server->snapshot_to_restore(), snapshot);
  EXPECT_EQ(server->applicable_index(), snapshot.last.index);
  server.disk.crash();
  EXPECT_EQ(server.recovered_state(), "state");
}

TEST(RequestedChunk, is_sent_to_the_member_if_it_exists) {
  CoreDriver server = CoreDriver::leader();
  const auto sent = [&](std::uint64_t offset, std::uint64_t max_bytes) {
    server->send_snapshot_chunk(MemberId{9}, ServerId{2}, offset, max_bytes);
    server.settle();
    return std::exchange(server.out.messages, {});
  };
  EXPECT_TRUE(sent(0, 4).empty());
  server.snapshot(server.commit(1), "0123456789", 10);
  const auto chunk = [&](std::uint64_t offset, const std::string& bytes) {
    const InstallSnapshot body{server->latest_snapshot(), offset, bytes};
    return std::vector{Message{{1}, {2}, server->node().current_term, body, {}, {9}}};
  };
  EXPECT_EQ(sent(2, 4), chunk(2, "2345"));
  EXPECT_EQ(sent(8, 4), chunk(8, "89"));
  EXPECT_TRUE(sent(10, 4).empty());
  EXPECT_TRUE(sent(0, 0).empty());

  const storage::Read byte = storage::read_piece(server->latest_snapshot(), 3, 1);
  server.disk.flip(byte.file, 8 * byte.offset);
  sent(0, 10);
  EXPECT_TRUE(server->snapshot_corrupt());
  EXPECT_TRUE(sent(0, 10).empty());
}

TEST(RequestedChunk, is_not_sent_by_a_follower) {
  CoreDriver server = CoreDriver::follower();
  server->handle(chunk_of(leaders_snapshot("state"), "state", 0, 5));
  server.settle();
  server.out.messages.clear();
  server->send_snapshot_chunk({}, ServerId{3}, 0, 5);
  server.settle();
  EXPECT_TRUE(server.out.messages.empty());
}

// Both have the same file name, which must be removed only once.
TEST(CorruptSnapshotsReplacement, can_be_overtaken_by_the_leaders_snapshot) {
  CoreDriver server = CoreDriver::leader();
  const LogIndex last = server.commit(1);
  server.snapshot(last, "state", 5);
  const storage::Read byte = storage::read_piece(server->latest_snapshot(), 0, 1);
  server.disk.flip(byte.file, 8 * byte.offset);
  server->send_snapshot_chunk({}, ServerId{2}, 0, 5);
  server.settle();
  ASSERT_TRUE(server->begin_snapshot(last, 5));
  server.write("state");
  server->write_snapshot("");

  const Snapshot newer = leaders_snapshot("newer");
  Message chunk = chunk_of(newer, "newer", 0, 5);
  std::swap(chunk.from, chunk.to);
  server->handle(chunk);
  server.settle();
  EXPECT_FALSE(server->stopped());
  EXPECT_EQ(server.snapshot_files(), std::vector{newer.last.index});
}

}  // namespace
}  // namespace raft::server_core_test
