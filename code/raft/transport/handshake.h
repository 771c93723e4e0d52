#pragma once
/// @file
/// The first frame in each direction of a peer connection (wire/framing.h). Numbers are
/// little-endian.
///
///     hello := "RAFTPEER" min_version:u32 max_version:u32
///              cluster:u64 sender:u64 receiver:u64 instance:u64 payload:byte*
///     reply := "RAFTPEER" version:u32 instance:u64 reason:byte*
///
/// The dialer sends a hello and waits. The reply has the highest version that both sides support,
/// or version 0 and the reason for a rejection. These two layouts are the same in every version, so
/// a cluster can be upgraded one member at a time. After the handshake, empty frames are
/// keepalives.
///
///     announcement := 255:u8 byte*              (coordination/announcement.h)
///
/// From version 2, the first reply only settles the version. The dialer then sends its
/// announcement, and a second reply accepts or rejects it. Whenever that changes, it sends it again
/// before any other frame.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace raft::net {

/// The largest frame accepted from an unauthenticated connection, in bytes.
inline constexpr std::uint32_t max_handshake_bytes = 16 << 10;

/// The first version in which the dialer sends an announcement.
inline constexpr std::uint32_t announcement_version = 2;
/// In those versions, only a frame with an announcement starts with this.
inline constexpr std::string_view announcement_prefix = "\xff";

/// The protocol versions that a program supports, inclusive. Versions start at 1.
struct VersionRange {
  std::uint32_t min = 1;
  std::uint32_t max = 1;

  friend bool operator==(const VersionRange&, const VersionRange&) = default;
};

struct Hello {
  VersionRange versions = {};
  std::uint64_t cluster = 0;
  std::uint64_t sender = 0;
  std::uint64_t receiver = 0;
  std::uint64_t instance = 0;  ///< random, and different after each restart of the sender
  std::string payload = {};    ///< defined by the application

  friend bool operator==(const Hello&, const Hello&) = default;
};

struct HelloReply {
  std::uint32_t version = 0;  ///< 0: rejected
  std::uint64_t instance = 0;
  std::string reason = {};  ///< why it was rejected

  friend bool operator==(const HelloReply&, const HelloReply&) = default;
};

std::string encode(const Hello& hello);
std::string encode(const HelloReply& reply);
/// The decoders accept any bytes, and return nothing if they are malformed.
std::optional<Hello> decode_hello(std::string_view frame);
std::optional<HelloReply> decode_hello_reply(std::string_view frame);

/// The highest version in both ranges, or a reason to send to the dialer.
std::expected<std::uint32_t, std::string> negotiate(VersionRange dialer, VersionRange listener);

/// Why a connection attempt failed or a connection ended.
struct Failure {
  enum class Kind : std::uint8_t {
    network,   ///< a timeout, or an error from the resolver, TCP or TLS
    protocol,  ///< the other side sent a malformed or oversized frame
    rejected,  ///< the listener rejected the hello
    http2,     ///< the other side uses HTTP/2
  };

  Kind kind = Kind::network;
  std::string reason = {};  ///< can contain any bytes from the other side: escape it before logging
};

/// Explains a stream that starts with these bytes instead of a handshake.
Failure diagnose_protocol(std::string_view first_bytes);

}  // namespace raft::net
