#include "raft/replica/replica_message.h"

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

std::string encode_forward(RequestId id, const Request& request) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(forward_tag);
  out.u64(id);
  out.u8(static_cast<std::uint8_t>(request.kind));
  out.u64(request.member);
  out.bytes(request.bytes);
  return bytes;
}

std::string encode(const ResponseFrame& frame) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(response_tag);
  out.u64(frame.id);
  out.u8(static_cast<std::uint8_t>(frame.outcome));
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

std::optional<ReplicaFrame> decode_replica_frame(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint8_t tag = in.u8();
  if (tag == raft_tag && !in.failed()) return RaftFrame{in.rest()};
  if (tag == forward_tag) {
    ForwardFrame frame{in.u64(), {Request::Kind{in.u8()}, in.u64(), std::string(in.rest())}};
    if (!in.failed() && frame.request.kind <= Request::Kind::read) return frame;
  }
  if (tag == response_tag) {
    const ResponseFrame frame{in.u64(), ResponseFrame::Outcome{in.u8()}, in.rest()};
    if (in.failed() || frame.outcome > ResponseFrame::Outcome::retry) return std::nullopt;
    if (frame.id != 0) return frame;
    return decode_notice(frame);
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
  return std::nullopt;
}

}  // namespace raft::net
