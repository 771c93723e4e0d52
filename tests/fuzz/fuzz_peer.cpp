// Any bytes on a peer connection: framing, the handshake, announcements, the gRPC refusal, and the
// frames of Replica and of raftd. Whatever decodes must encode to the same bytes, and a stream must
// give the same result wherever it is split.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/coordination/announcement.h"
#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raft/replica/address.h"
#include "raft/replica/replica_message.h"
#include "raft/storage/encoding.h"
#include "raft/transport/grpc_refusal.h"
#include "raft/transport/handshake.h"
#include "raft/wire/framing.h"
#include "raftd/member/peer_message.h"
#include "raftd/peer/peer_protocol.h"

namespace {

using namespace raft;

void check_greeting(std::string_view bytes) {
  const auto greeting = service::decode_greeting(bytes);
  ensure(!greeting || service::encode_greeting(*greeting) == bytes, "one encoding of a greeting");
}

void check_handshake(std::string_view bytes) {
  if (const auto hello = net::decode_hello(bytes)) {
    ensure(net::encode(*hello) == bytes, "one encoding of a hello");
    const auto version = net::negotiate(hello->versions, {2, 3});
    ensure(!version || (*version >= hello->versions.min && *version <= hello->versions.max &&
                        *version >= 2 && *version <= 3),
           "a version that both sides support");
    check_greeting(hello->payload);
  }
  const auto reply = net::decode_hello_reply(bytes);
  ensure(!reply || net::encode(*reply) == bytes, "one encoding of a reply");
}

// Entries may come in any order, or twice, so only the second encoding is stable.
void check_announcement(std::string_view bytes, std::uint32_t version) {
  const auto read = coordination::decode_announcement(bytes, version);
  if (!read) return;
  const std::string again = encode(*read, version);
  ensure(again.size() <= bytes.size() && coordination::decode_announcement(again, version) == read,
         "an announcement that survives encoding");
}

// The fuzzer cannot guess a checksum, so it also gets bytes that start with valid ones.
void check_announcements(std::string_view bytes) {
  using coordination::numbers_version;
  using coordination::starts_version;
  check_announcement(bytes, numbers_version);
  check_announcement(bytes, starts_version);

  std::string numbers;
  storage::Encoder(numbers).u32(crc32c(bytes));
  check_announcement(numbers.append(bytes), numbers_version);

  constexpr std::size_t bytes_after_numbers = 11;  // no starts and no removals
  std::string starts = encode(coordination::Announcement{}, starts_version);
  starts.resize(starts.size() - bytes_after_numbers);
  check_announcement(starts.append(bytes), starts_version);
}

void check_raftd_frame(std::string_view bytes) {
  const auto response = service::decode_join_response(bytes);
  ensure(!response || service::encode_join_response(*response) == bytes,
         "one encoding of a join response");
  const auto frame = service::decode_peer_frame(bytes);
  if (!frame) return;
  if (const auto* const traced = std::get_if<service::TracedDatagram>(&*frame)) {
    const std::string header =
        service::encode_datagram_header(traced->trace_id, traced->trace_clock);
    return ensure(header + std::string(traced->datagram) == bytes, "one encoding of a datagram");
  }
  // Narrow integers travel as 64 bits and are truncated, so only the second encoding is stable.
  const std::string again = service::encode_peer_frame(*std::get_if<member::PeerMessage>(&*frame));
  const auto message = member::decode_peer_message(std::string_view(again).substr(1));
  ensure(message && again.size() == bytes.size() && service::encode_peer_frame(*message) == again,
         "a peer message that survives encoding");
}

void check_frame(std::string_view bytes) {
  check_handshake(bytes);
  check_greeting(bytes);
  check_announcements(bytes);
  check_raftd_frame(bytes);
  if (const auto frame = net::decode_replica_frame(bytes)) {
    const auto encode = []<class Frame>(const Frame& alternative) {
      if constexpr (std::is_same_v<Frame, net::ForwardFrame>) {
        return net::encode_forward(alternative.id, alternative.request);
      } else {
        return net::encode(alternative);
      }
    };
    ensure(std::visit(encode, *frame) == bytes, "one encoding of a replica's frame");
  }
  if (const auto address = net::parse_address(bytes); address && !address->host.contains('[')) {
    ensure(net::parse_address(to_string(*address)) == address, "an address that survives printing");
  }
}

// The frames of a stream that arrives in two chunks, then the diagnosis of an oversized one.
std::vector<std::string> read_stream(std::string_view stream, std::size_t split) {
  std::vector<std::string> frames;
  wire::FrameReader reader(net::max_handshake_bytes);
  for (const std::string_view chunk : {stream.substr(0, split), stream.substr(split)}) {
    reader.add(chunk);
    auto next = reader.next();
    for (; next && *next; next = reader.next()) frames.emplace_back(**next);
    if (next) continue;
    frames.push_back(net::diagnose_protocol(reader.unread()).reason);
    break;
  }
  return frames;
}

std::string refuse(std::string_view stream, std::size_t split) {
  net::GrpcRefusal refusal("upgrade");
  const std::string first = refusal.respond(stream.substr(0, split));
  return first + refusal.respond(stream.substr(split));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  check_frame(input);
  check_handshake("RAFTPEER" + std::string(input));
  const std::vector<std::string> frames = read_stream(input, 0);
  for (const std::string& frame : frames) check_frame(frame);
  ensure(read_stream(input, size / 2) == frames, "the same frames wherever a stream is split");
  ensure(refuse(input, size / 2) == refuse(input, 0), "the same refusal wherever it is split");
  return 0;
}
