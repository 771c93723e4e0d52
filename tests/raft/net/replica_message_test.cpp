/// @file
/// The bytes of the frames that are not Raft's.

#include "raft/replica/replica_message.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace raft::net::replica_message_test {
namespace {

using enum ResponseFrame::Outcome;

std::optional<BacklogNotice> decode_notice(const std::string& bytes) {
  return decode_replica_frame(bytes).transform(
      [](const ReplicaFrame& frame) { return std::get<BacklogNotice>(frame); });
}

TEST(ABacklogNotice, survives_encoding) {
  for (const bool far_behind : {false, true}) {
    const auto notice = decode_notice(encode(BacklogNotice{{7}, far_behind}));
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->applied.value, 7U);
    EXPECT_EQ(notice->far_behind, far_behind);
  }
}

TEST(ABacklogNotice, is_malformed_with_another_length_or_outcome) {
  constexpr std::string_view index = "8 bytes.";
  EXPECT_FALSE(decode_notice(encode(ResponseFrame{0, retry, "short"})));
  EXPECT_FALSE(decode_notice(encode(ResponseFrame{0, retry, "more than 8 bytes"})));
  EXPECT_FALSE(decode_notice(encode(ResponseFrame{0, applied})));
  EXPECT_FALSE(decode_notice(encode(ResponseFrame{0, retry})));
  EXPECT_FALSE(decode_notice(encode(ResponseFrame{0, rejected, index})));
  EXPECT_FALSE(decode_notice(encode(ResponseFrame{0, unknown, index})));
}

TEST(AMembersFrame, survives_encoding) {
  const Members members{{1, "a:1"}, {66, "b:2"}};
  const std::string bytes = encode(MembersFrame{members});
  EXPECT_EQ(std::get<MembersFrame>(decode_replica_frame(bytes).value()).members, members);
  EXPECT_FALSE(decode_replica_frame(bytes.substr(0, bytes.size() - 1)));
}

TEST(TheFramesForFetchingASnapshot, survive_encoding_and_have_a_fixed_length) {
  const std::string request = encode(SnapshotRequest{{1}, {2}, 3});
  const auto decoded = std::get<SnapshotRequest>(decode_replica_frame(request).value());
  EXPECT_EQ(decoded.min_index.value, 1U);
  EXPECT_EQ(decoded.max_index.value, 2U);
  EXPECT_EQ(decoded.offset, 3U);
  const std::string offer = encode(SnapshotOffer{{4}});
  EXPECT_EQ(std::get<SnapshotOffer>(decode_replica_frame(offer).value()).index.value, 4U);
  for (const std::string& bytes : {request, offer}) {
    EXPECT_FALSE(decode_replica_frame(bytes.substr(0, bytes.size() - 1)));
    EXPECT_FALSE(decode_replica_frame(bytes + "x"));
  }
}

TEST(AForwardedRequest, has_its_options_only_with_a_timeout) {
  const Request request{.bytes = "add", .request_id = "id", .id_lifetime_ms = 9};
  const auto decode = [](const std::string& bytes) {
    return std::get<ForwardFrame>(decode_replica_frame(bytes).value()).request;
  };
  const Request whole = decode(encode_forward(1, request, 7));
  EXPECT_EQ(whole.bytes, "add");
  EXPECT_EQ(whole.request_id, "id");
  EXPECT_EQ(whole.timeout_ms, 7U);
  EXPECT_EQ(whole.id_lifetime_ms, 9U);
  EXPECT_EQ(encode_forward(1, request), encode_forward(1, {.bytes = "add"}));
}

TEST(AResponse, has_a_known_cause_or_none) {
  std::string bytes = encode(ResponseFrame{1, unknown, "why", Error::Cause::not_ready});
  const auto decoded = std::get<ResponseFrame>(decode_replica_frame(bytes).value());
  EXPECT_EQ(decoded.outcome, unknown);
  EXPECT_EQ(decoded.cause, Error::Cause::not_ready);
  bytes[9] = 0x72;
  EXPECT_FALSE(decode_replica_frame(bytes));
}

TEST(TheFramesForVersionsAndChecksums, are_malformed_with_a_byte_more_or_less) {
  for (const std::string& bytes : {encode(VersionFrame{1}), encode(ChecksumRequest{{1}, 2}),
                                   encode(ChecksumResponse{{}, {1}, {2, 3}})}) {
    EXPECT_TRUE(decode_replica_frame(bytes));
    EXPECT_FALSE(decode_replica_frame(bytes.substr(0, bytes.size() - 1)));
    EXPECT_FALSE(decode_replica_frame(bytes + "x"));
  }
}

}  // namespace
}  // namespace raft::net::replica_message_test
