#pragma once
/// @file
/// HTTP/2's framing (RFC 9113, section 4), for looking at a connection that gRPC serves.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace raft::service::http2 {

inline constexpr std::size_t preface_bytes = 24;
inline constexpr std::size_t frame_header_bytes = 9;

enum class FrameType : std::uint8_t {
  data = 0,
  headers = 1,
  priority = 2,
  rst_stream = 3,
  settings = 4,
  goaway = 7,
  window_update = 8,
  continuation = 9,
};

inline constexpr std::uint8_t ack_flag = 0x01;
inline constexpr std::uint8_t end_headers_flag = 0x04;
inline constexpr std::uint8_t padded_flag = 0x08;
inline constexpr std::uint8_t priority_flag = 0x20;

struct FrameHeader {
  std::uint32_t length = 0;
  FrameType type = FrameType::data;
  std::uint8_t flags = 0;
  std::uint32_t stream = 0;

  bool has(std::uint8_t flag) const { return (flags & flag) != 0; }
};

inline std::string big_endian(std::uint32_t number) {
  std::string bytes;
  for (const unsigned shift : {24U, 16U, 8U, 0U}) bytes += static_cast<char>(number >> shift);
  return bytes;
}

inline std::string encode_frame(FrameType type, std::uint8_t flags, std::uint32_t stream,
                                std::string_view payload = {}) {
  std::string frame = big_endian(static_cast<std::uint32_t>(payload.size())).substr(1);
  frame += static_cast<char>(type);
  frame += static_cast<char>(flags);
  return frame.append(big_endian(stream)).append(payload);
}

/// Finds the frames in one direction of a connection. It buffers no payload.
class FrameReader {
 public:
  /// @param skip  the number of bytes before the first frame
  explicit FrameReader(std::size_t skip = 0) : skip_(skip) {}

  /// Takes the next bytes, and calls `visit(header, offset, part)` for each frame that they touch.
  /// `part` points into `bytes`, and starts at `offset` in the frame's payload. It is empty only if
  /// the payload is.
  void read(std::string_view bytes, auto visit) {
    skip_ -= take(bytes, skip_).size();
    while (!bytes.empty()) {
      header_ += take(bytes, frame_header_bytes - header_.size());
      if (header_.size() < frame_header_bytes) return;
      const FrameHeader header{number_at(0, 3), static_cast<FrameType>(number_at(3, 1)),
                               static_cast<std::uint8_t>(number_at(4, 1)),
                               number_at(5, 4) & 0x7fffffffU};
      const std::string_view part = take(bytes, header.length - offset_);
      if (!part.empty() || header.length == 0) visit(header, offset_, part);
      offset_ += part.size();
      if (offset_ < header.length) return;
      header_.clear();
      offset_ = 0;
    }
  }

 private:
  static std::string_view take(std::string_view& bytes, std::size_t count) {
    const std::string_view taken = bytes.substr(0, count);
    bytes.remove_prefix(taken.size());
    return taken;
  }
  std::uint32_t number_at(std::size_t first, std::size_t count) const {
    std::uint32_t number = 0;
    for (const char byte : std::string_view(header_).substr(first, count)) {
      number = number << 8U | static_cast<std::uint8_t>(byte);
    }
    return number;
  }

  std::size_t skip_;
  std::string header_;      // of the current frame
  std::size_t offset_ = 0;  // in its payload
};

}  // namespace raft::service::http2
