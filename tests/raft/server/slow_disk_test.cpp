// A large snapshot must not fill the queue of a disk that is slower than the network.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/node/snapshot_transfer.h"
#include "raft/server/core_driver.h"

namespace raft::slow_disk_test {
namespace {

constexpr std::uint64_t chunk_bytes = std::uint64_t{64} << 10;
constexpr std::uint64_t state_bytes = std::uint64_t{10} << 20;

std::uint64_t queued_bytes(const storage::SimulatedDisk& disk) {
  std::uint64_t bytes = 0;
  for (const storage::DiskOperation& operation : disk.waiting()) {
    const auto* write = std::get_if<storage::Write>(&operation.work);
    if (write != nullptr && write->file == storage::arriving_snapshot) bytes += write->bytes.size();
  }
  return bytes;
}

// A follower that has saved the leader's term, so that only the snapshot needs its disk.
struct Receiver {
  Receiver() {
    server->handle(heartbeat);
    server.settle();
    server.out.messages.clear();
  }
  void receive(std::uint64_t offset) {
    server->handle(chunk_of(snapshot, state, offset, chunk_bytes));
    server.proceed();
  }
  std::vector<Message> take_replies() { return std::exchange(server.out.messages, {}); }

  std::string state = state_of_size(state_bytes);
  Snapshot snapshot = leaders_snapshot(state);
  Message heartbeat{.from = {1}, .to = {2}, .term = snapshot.last.term, .body = AppendEntries{}};
  CoreDriver server = CoreDriver::follower();
};

// The network takes no time, so the disk makes a step only when the leader's window is full.
TEST(SnapshotOnASlowDisk, queues_no_more_than_the_leaders_window) {
  Receiver follower;
  SnapshotTransfer transfer{.size = state_bytes};
  std::uint64_t max_queued = 0;
  while (!follower.server->snapshot_to_restore()) {
    if (const auto offset = transfer.next_chunk(chunk_bytes)) {
      follower.receive(*offset);
    } else {
      ASSERT_TRUE(follower.server.disk_step());
    }
    max_queued = std::max(max_queued, queued_bytes(follower.server.disk));
    for (const Message& message : follower.take_replies()) {
      const auto* reply = std::get_if<InstallSnapshotReply>(&message.body);
      if (reply != nullptr) transfer.acknowledge(reply->kept);
    }
  }
  const std::uint64_t header = storage::sector_size;
  EXPECT_EQ(max_queued, max_chunks_in_flight * chunk_bytes + header);
  follower.server.disk.crash();
  EXPECT_TRUE(follower.server.recovered_state() == follower.state);
}

TEST(SnapshotOnASlowDisk, delays_only_the_replies_to_its_chunks) {
  Receiver follower;
  follower.receive(0);
  for (int i = 0; i < 100; ++i) follower.receive(0);  // the leader retransmits
  follower.receive(chunk_bytes);
  follower.server->handle(follower.heartbeat);
  follower.server.proceed();
  const std::vector<Message> prompt = follower.take_replies();
  ASSERT_EQ(prompt.size(), 1U);
  EXPECT_TRUE(prompt.front().is<AppendEntriesReply>());

  for (const std::uint64_t written : {chunk_bytes, 2 * chunk_bytes}) {
    while (follower.server.out.messages.empty()) ASSERT_TRUE(follower.server.disk_step());
    EXPECT_EQ(queued_bytes(follower.server.disk), 2 * chunk_bytes - written);
    const std::vector<Message> held = follower.take_replies();
    ASSERT_EQ(held.size(), written == chunk_bytes ? 2U : 1U) << "one duplicate is kept";
    EXPECT_EQ(std::get<InstallSnapshotReply>(held.front().body).kept, written);
  }
}

// The state is synced after 4 MiB, 8 MiB and its end. The header and the log each have a sync too.
TEST(SnapshotOnASlowDisk, is_synced_every_few_mebibytes) {
  Receiver follower;
  follower.server.syncs = 0;
  for (std::uint64_t offset = 0; offset < state_bytes; offset += chunk_bytes) {
    follower.receive(offset);
    follower.server.settle();
  }
  EXPECT_EQ(follower.server.syncs, 5U);

  CoreDriver leader = CoreDriver::leader({.entries_kept = 0});
  const LogIndex last = leader.commit(1);
  leader.syncs = 0;
  leader.snapshot(last, follower.state, state_bytes, chunk_bytes);
  EXPECT_EQ(leader.syncs, 5U);
}

}  // namespace
}  // namespace raft::slow_disk_test
