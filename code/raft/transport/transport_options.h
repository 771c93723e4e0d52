#pragma once
/// @file
/// The settings of a PeerTransport.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

#include "raft/net/tls.h"
#include "raft/transport/handshake.h"
#include "raft/transport/resolver.h"

namespace raft::net {

/// A peer's address that starts with this is dialed without TLS, even if the transport has it.
inline constexpr std::string_view plaintext_prefix = "tcp://";

struct TransportOptions {
  std::uint64_t cluster = 0;  ///< sent in each hello
  std::uint64_t self = 0;     ///< sent in each hello
  VersionRange versions = {};
  TlsProvider tls = {};  ///< empty: plain TCP
  Resolver resolver = resolve;

  /// A larger incoming frame closes its connection.
  std::uint32_t max_frame_bytes = 64 << 20;
  /// Frames for a connection are dropped while it has this many unsent bytes.
  std::size_t max_queued_bytes = std::size_t{128} << 20;
  /// The same limit for send_reliably().
  std::size_t max_reliable_bytes = std::size_t{512} << 20;
  /// Inbound connections that are in the handshake or are guests. The oldest makes room for a new
  /// one, so idle strangers cannot lock out a member.
  std::size_t max_unauthenticated = 256;
  /// An inbound socket with this descriptor or a higher one must replace an unauthenticated
  /// connection, or it is closed. This reserves descriptors for the log.
  int max_descriptor = std::numeric_limits<int>::max();

  std::chrono::milliseconds connect_timeout{2000};    ///< for each IP address
  std::chrono::milliseconds handshake_timeout{5000};  ///< including TLS
  std::chrono::milliseconds idle_timeout{5000};       ///< without data or keepalives
  std::chrono::milliseconds min_backoff{50};          ///< doubles after each failed attempt
  std::chrono::milliseconds max_backoff{500};

  /// The error that a gRPC client receives (transport/grpc_refusal.h). Empty: close its connection.
  std::string grpc_refusal = {};
  /// With `tls`, also accept plain TCP, which is not authenticated. For moving a cluster to TLS.
  bool accepts_plaintext = false;
};

}  // namespace raft::net
