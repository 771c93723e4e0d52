#include "raftd/peer/peer_protocol.h"

#include <utility>

#include "raft/node/gate.h"
#include "raft/storage/encoding.h"
#include "raftd/store/fields_as_bytes.h"

namespace raft::service {
namespace {

constexpr std::uint8_t datagram_tag = 0;
constexpr std::uint8_t peer_message_tag = 1;

template <class T>
std::string encode_fields(const T& value) {
  std::string bytes;
  store::FieldWriter(bytes).add(value);
  return bytes;
}

template <class T>
std::optional<T> decode_fields(std::string_view bytes) {
  store::FieldReader reader(bytes);
  T value;
  reader.take(value);
  return reader.at_end() ? std::optional(std::move(value)) : std::nullopt;
}

}  // namespace

std::string encode_greeting(const Greeting& greeting) { return encode_fields(greeting); }

std::string encode_join_response(const JoinResponse& response) { return encode_fields(response); }

std::string encode_datagram_header(std::uint64_t trace_id, std::uint64_t trace_clock) {
  std::string bytes;
  storage::Encoder out(bytes);
  out.u8(datagram_tag);
  out.u64(trace_id);
  out.u64(trace_clock);
  return bytes;
}

std::string encode_peer_frame(const member::PeerMessage& message) {
  std::string bytes(1, static_cast<char>(peer_message_tag));
  member::encode_peer_message(message, bytes);
  return bytes;
}

std::optional<Greeting> decode_greeting(std::string_view bytes) {
  auto greeting = decode_fields<Greeting>(bytes);
  // The reader would silently truncate a slot above 255.
  if (!greeting || encode_greeting(*greeting) != bytes) return std::nullopt;
  const auto* const introduction = std::get_if<Introduction>(&*greeting);
  if (introduction != nullptr && !in_range(introduction->member.seat)) return std::nullopt;
  return greeting;
}

std::optional<JoinResponse> decode_join_response(std::string_view bytes) {
  return decode_fields<JoinResponse>(bytes);
}

std::optional<PeerFrame> decode_peer_frame(std::string_view bytes) {
  storage::Decoder in(bytes);
  const std::uint8_t tag = in.u8();
  if (tag == datagram_tag) {
    const TracedDatagram traced{in.u64(), in.u64(), in.rest()};
    if (!in.failed()) return traced;
  } else if (tag == peer_message_tag) {
    if (auto message = member::decode_peer_message(in.rest())) return *std::move(message);
  }
  return std::nullopt;
}

}  // namespace raft::service
