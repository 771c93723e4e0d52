#pragma once
/// @file
/// Tells gRPC from HTTP/1.x by the first bytes of a connection, after any decryption.

#include <cstddef>
#include <optional>
#include <string_view>

namespace raft::service {

enum class ClientProtocol { grpc, http };

/// `detect_protocol` always decides when it is given this many bytes.
inline constexpr std::size_t max_detection_bytes = 16;

/// Returns the protocol of a connection that starts with `bytes`, or nothing if more are needed.
/// The HTTP/2 preface means gRPC. Everything else, including malformed input, goes to the HTTP
/// server, which rejects it.
std::optional<ClientProtocol> detect_protocol(std::string_view bytes);

}  // namespace raft::service
