#include "raft/replica/replica_message.h"

#include <utility>

#include "raft/core/roster.h"
#include "raft/replica/replica_membership.h"
#include "raft/storage/encoding.h"

namespace raft::net {
namespace {

constexpr std::uint8_t raft_tag = 0;
constexpr std::uint8_t forward_tag = 1;
constexpr std::uint8_t response_tag = 2;
constexpr std::uint8_t members_tag = 3;
constexpr std::uint8_t snapshot_request_tag = 4;
constexpr std::uint8_t snapshot_offer_tag = 5;
constexpr std::uint8_t forward_with_options_tag = 6;
constexpr std::uint8_t version_tag = 7;
constexpr std::uint8_t checksum_request_tag = 8;
constexpr std::uint8_t checksum_response_tag = 9;

constexpr unsigned cause_shift = 4;

std::optional<ForwardFrame> decode_forward(storage::Decoder& in, bool has_options) {
  ForwardFrame frame{in.u64(), {Request::Kind{in.u8()}, in.u64()}};
  Request& request = frame.request;
  if (has_options) {
    request.timeout_ms = in.u32();
    request.id_lifetime_ms = in.u32();
    request.is_repeat = in.u8() != 0;
    request.request_id = in.bytes(in.u8());
  }
  request.bytes = in.rest();
  if (in.failed() || request.kind > Request::Kind::transfer_from) return std::nullopt;
  return frame;
}

std::optional<ResponseFrame> decode_response(storage::Decoder& in) {
  ResponseFrame frame{.id = in.u64()};
  const unsigned both = in.u8();
  frame.outcome = static_cast<ResponseFrame::Outcome>(both % (1U << cause_shift));
  if (const unsigned cause = both >> cause_shift)
    frame.cause = static_cast<Error::Cause>(cause - 1);
  frame.bytes = in.rest();
  const bool is_known =
      frame.outcome <= ResponseFrame::Outcome::retry && frame.cause <= Error::Cause::not_ready;
  return !in.failed() && is_known ? std::optional(frame) : std::nullopt;
}

std::optional<ChecksumResponse> decode_checksums(storage::Decoder& in) {
  ChecksumResponse response{ServerSet::from_bits(in.u64()), {in.u64()}};
  constexpr std::size_t size = sizeof(std::uint32_t);
  const std::string_view bytes = in.rest();
  if (in.failed() || bytes.size() % size != 0) return std::nullopt;
  response.checksums.resize(bytes.size() / size);
  // With a decoder for each, the compiler drops the checks of the length.
  for (std::size_t i = 0; i < response.checksums.size(); ++i) {
    response.checksums[i] = storage::Decoder({bytes.data() + i * size, size}).u32();
  }
  return response;
}

std::optional<BacklogNotice> decode_notice(const ResponseFrame& frame) {
  using enum ResponseFrame::Outcome;
  if (frame.outcome != retry && frame.outcome != applied) return std::nullopt;
  if (frame.bytes.size() != sizeof(std::uint64_t)) return std::nullopt;
  return BacklogNotice{.applied = {storage::Decoder(frame.bytes).u64()},
                       .far_behind = frame.outcome == retry};
}

std::optional<MembersFrame> decode_members(std::string_view bytes) {
  const auto roster = decode_roster(bytes);
  if (!roster) return std::nullopt;
  MembersFrame frame;
  for (const auto& [slot, member, address] : roster->places()) {
    if (member.value == 0 || slot != slot_of(member.value)) return std::nullopt;
    frame.members.emplace(member.value, address);
  }
  return frame;
}

}  // namespace

std::string encode(const RaftFrame& frame) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(raft_tag);
  out.bytes(frame.datagram);
  return bytes;
}

std::string encode_forward(RequestId id, const Request& request,
                           std::optional<std::uint32_t> timeout_ms) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(timeout_ms ? forward_with_options_tag : forward_tag);
  out.u64(id);
  out.u8(static_cast<std::uint8_t>(request.kind));
  out.u64(request.member);
  if (timeout_ms) {
    out.u32(*timeout_ms);
    out.u32(request.id_lifetime_ms);
    out.u8(request.is_repeat ? 1 : 0);
    out.u8(static_cast<std::uint8_t>(request.request_id.size()));
    out.bytes(request.request_id);
  }
  out.bytes(request.bytes);
  return bytes;
}

std::string encode(const ResponseFrame& frame) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(response_tag);
  out.u64(frame.id);
  const unsigned cause = frame.cause ? 1U + std::to_underlying(*frame.cause) : 0U;
  out.u8(static_cast<std::uint8_t>(std::to_underlying(frame.outcome) | cause << cause_shift));
  out.bytes(frame.bytes);
  return bytes;
}

std::string encode(const BacklogNotice& notice) {
  std::string index;
  storage::Encoder(index).u64(notice.applied.value);
  using enum ResponseFrame::Outcome;
  return encode(ResponseFrame{0, notice.far_behind ? retry : applied, index});
}

std::string encode(const MembersFrame& frame) {
  Roster roster;
  for (const auto& [id, address] : frame.members) roster.give({slot_of(id), {id}, address});
  return static_cast<char>(members_tag) + raft::encode(roster);
}

std::string encode(const SnapshotRequest& request) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(snapshot_request_tag);
  out.u64(request.min_index.value);
  out.u64(request.max_index.value);
  out.u64(request.offset);
  return bytes;
}

std::string encode(const SnapshotOffer& offer) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(snapshot_offer_tag);
  out.u64(offer.index.value);
  return bytes;
}

std::string encode(const VersionFrame& frame) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(version_tag);
  out.u32(frame.version);
  return bytes;
}

std::string encode(const ChecksumRequest& request) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(checksum_request_tag);
  out.u64(request.first.value);
  out.u32(request.count);
  return bytes;
}

std::string encode(const ChecksumResponse& response) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(checksum_response_tag);
  out.u64(response.agrees_with.bits());
  out.u64(response.first.value);
  for (const std::uint32_t checksum : response.checksums) out.u32(checksum);
  return bytes;
}

std::optional<ReplicaFrame> decode_replica_frame(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint8_t tag = in.u8();
  if (tag == raft_tag && !in.failed()) return RaftFrame{in.rest()};
  if (tag == forward_tag || tag == forward_with_options_tag) {
    return decode_forward(in, tag == forward_with_options_tag);
  }
  if (tag == response_tag) {
    const auto frame = decode_response(in);
    if (!frame || frame->id != 0) return frame;
    return decode_notice(*frame);
  }
  if (tag == members_tag) return decode_members(in.rest());
  if (tag == snapshot_request_tag) {
    const SnapshotRequest request{{in.u64()}, {in.u64()}, in.u64()};
    if (!in.failed() && in.rest().empty()) return request;
  }
  if (tag == snapshot_offer_tag) {
    const SnapshotOffer offer{{in.u64()}};
    if (!in.failed() && in.rest().empty()) return offer;
  }
  if (tag == version_tag) {
    const VersionFrame frame{in.u32()};
    if (!in.failed() && in.rest().empty()) return frame;
  }
  if (tag == checksum_request_tag) {
    const ChecksumRequest request{{in.u64()}, in.u32()};
    if (!in.failed() && in.rest().empty()) return request;
  }
  if (tag == checksum_response_tag) return decode_checksums(in);
  return std::nullopt;
}

}  // namespace raft::net
