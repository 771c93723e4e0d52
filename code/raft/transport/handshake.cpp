#include "raft/transport/handshake.h"

#include <algorithm>

#include "raft/storage/encoding.h"

namespace raft::net {
namespace {

constexpr std::string_view handshake_magic = "RAFTPEER";

std::string describe(VersionRange range) {
  if (range.min == range.max) return "version " + std::to_string(range.min);
  return "versions " + std::to_string(range.min) + " to " + std::to_string(range.max);
}

}  // namespace

std::string encode(const Hello& hello) {
  std::string frame(handshake_magic);
  storage::Encoder out(frame);
  out.u32(hello.versions.min);
  out.u32(hello.versions.max);
  out.u64(hello.cluster);
  out.u64(hello.sender);
  out.u64(hello.receiver);
  out.u64(hello.instance);
  out.bytes(hello.payload);
  return frame;
}

std::string encode(const HelloReply& reply) {
  std::string frame(handshake_magic);
  storage::Encoder out(frame);
  out.u32(reply.version);
  out.u64(reply.instance);
  out.bytes(reply.reason);
  return frame;
}

std::optional<Hello> decode_hello(std::string_view frame) {
  storage::Decoder in(frame);
  if (in.bytes(handshake_magic.size()) != handshake_magic) return std::nullopt;
  Hello hello{.versions = {.min = in.u32(), .max = in.u32()},
              .cluster = in.u64(),
              .sender = in.u64(),
              .receiver = in.u64(),
              .instance = in.u64(),
              .payload = std::string(in.rest())};
  if (in.failed() || hello.versions.min == 0 || hello.versions.min > hello.versions.max) {
    return std::nullopt;
  }
  return hello;
}

std::optional<HelloReply> decode_hello_reply(std::string_view frame) {
  storage::Decoder in(frame);
  if (in.bytes(handshake_magic.size()) != handshake_magic) return std::nullopt;
  HelloReply reply{.version = in.u32(), .instance = in.u64(), .reason = std::string(in.rest())};
  if (in.failed()) return std::nullopt;
  return reply;
}

std::expected<std::uint32_t, std::string> negotiate(VersionRange dialer, VersionRange listener) {
  const std::uint32_t version = std::min(dialer.max, listener.max);
  if (version >= std::max(dialer.min, listener.min)) return version;
  return std::unexpected("incompatible peer protocols: the dialer supports " + describe(dialer) +
                         " and the listener supports " + describe(listener) +
                         "; upgrade the older one");
}

Failure diagnose_protocol(std::string_view first_bytes) {
  using namespace std::string_view_literals;
  // An HTTP/2 client starts with a fixed preface, and a server with a short SETTINGS frame.
  const bool is_settings =
      first_bytes.size() >= 4 && first_bytes.starts_with("\0\0"sv) && first_bytes[3] == 4;
  if (first_bytes.starts_with("PRI ") || is_settings) {
    return {Failure::Kind::http2, "the other side uses HTTP/2, not the peer protocol"};
  }
  if (first_bytes.starts_with("\x16\x03") || first_bytes.starts_with("\x15\x03")) {
    return {Failure::Kind::protocol, "the other side uses TLS, and this side does not"};
  }
  return {Failure::Kind::protocol, "the other side does not use the peer protocol"};
}

}  // namespace raft::net
