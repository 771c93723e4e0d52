#pragma once
/// @file
/// Just enough HTTP/2 (RFC 9113) to fail every call of a gRPC client with a readable message.
/// A client that connects to the peer port by mistake shows it to its user.

#include <cstddef>
#include <string>
#include <string_view>

namespace raft::net {

/// The server side of one connection. Performs no I/O, and buffers at most one frame header.
class GrpcRefusal {
 public:
  /// @param message  printable ASCII without '%', at most 16,000 bytes
  explicit GrpcRefusal(std::string_view message);

  /// Takes the client's next bytes, starting with its preface, and returns the bytes to send.
  std::string respond(std::string_view received);
  /// Whether the client has sent enough to have seen the message. Close the connection then.
  bool finished() const { return frames_ >= max_frames || bytes_ >= max_bytes; }

 private:
  static constexpr std::size_t max_frames = 64;
  static constexpr std::size_t max_bytes = std::size_t{256} << 10;

  std::size_t frames_ = 0;
  std::size_t bytes_ = 0;
  std::string trailers_;  // an HPACK block
  bool sent_settings_ = false;
  std::size_t skip_;  // bytes left of the preface or of a frame's payload
  std::string frame_header_;
};

}  // namespace raft::net
