/// @file
/// The encodings of coordination/announcement.h.

#include "raft/coordination/announcement.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "raft/replica/replica_membership.h"
#include "raft/transport/handshake.h"

namespace raft::net::announcement_test {
namespace {

using coordination::Announcement;
using coordination::decode_announcement;
using coordination::Incarnations;
using coordination::numbers_version;
using coordination::StartHistory;
using coordination::starts_version;

Announcement with_every_field() {
  Announcement announcement{.stage = Announcement::Stage::active,
                            .own_starts = StartHistory{20, {7, 8}},
                            .removals = {{ServerId{3}, 67}},
                            .acknowledged = {Term{4}, LogIndex{900}},
                            .progress = {Term{5}, LogIndex{901}}};
  announcement.numbers.set(Incarnations::origin, 5);
  announcement.numbers.set(member_of(1), 10);
  announcement.founders_met.set(member_of(2), 20);
  announcement.peer_starts.merge(member_of(66), StartHistory{1, {9}});
  return announcement;
}

TEST(Announcement, keeps_every_field_in_version_3) {
  const Announcement sent = with_every_field();
  EXPECT_EQ(decode_announcement(encode(sent, starts_version), starts_version), sent);
}

TEST(Announcement, is_only_the_numbers_of_an_established_directory_in_version_2) {
  const Announcement sent = with_every_field();
  const std::string bytes = encode(sent, numbers_version);
  EXPECT_EQ(bytes, sent.numbers.encode());
  EXPECT_EQ(decode_announcement(bytes, numbers_version),
            (Announcement{.stage = Announcement::Stage::established, .numbers = sent.numbers}));
}

TEST(Announcement, is_rejected_if_it_is_truncated_or_too_long) {
  for (const std::uint32_t version : {numbers_version, starts_version}) {
    const std::string bytes = encode(with_every_field(), version);
    for (std::size_t size = 0; size < bytes.size(); ++size) {
      EXPECT_EQ(decode_announcement(bytes.substr(0, size), version), std::nullopt)
          << size << " bytes in version " << version;
    }
    EXPECT_EQ(decode_announcement(bytes + '\0', version), std::nullopt) << version;
  }
}

TEST(Announcement, is_rejected_with_an_unknown_stage) {
  std::string bytes = encode(with_every_field(), starts_version);
  ++bytes.front();
  EXPECT_EQ(decode_announcement(bytes, starts_version), std::nullopt);
}

TEST(Announcement, is_rejected_with_a_removal_in_a_slot_that_does_not_exist) {
  for (const ServerId slot : {ServerId{0}, ServerId{ServerId::highest + 1}}) {
    const std::string bytes = encode(Announcement{.removals = {{slot, 1}}}, starts_version);
    EXPECT_EQ(decode_announcement(bytes, starts_version), std::nullopt);
  }
}

TEST(Announcement, fits_in_a_handshake_after_any_number_of_members_and_starts) {
  const Incarnations::Member self = member_of(70);  // it is kept in addition to its slot's latest
  StartHistory starts;
  for (std::uint32_t start = 0; start < 100; ++start) starts = starts.with(start);
  Announcement largest{.own_starts = starts};
  Incarnations numbers;
  numbers.set(Incarnations::origin, 5);
  for (ReplicaId id = 1; id <= 3000; ++id) {
    numbers.set(member_of(id), id);
    if (id <= ServerId::highest) largest.founders_met.set(member_of(id), id);
    largest.peer_starts.merge(member_of(id), starts);
    largest.removals[slot_of(id)] = id;
  }
  largest.numbers.merge(numbers, self);

  const std::string bytes = encode(largest, starts_version);
  EXPECT_LE(announcement_prefix.size() + bytes.size(), max_handshake_bytes);
  EXPECT_EQ(decode_announcement(bytes, starts_version), largest);
}

}  // namespace
}  // namespace raft::net::announcement_test
