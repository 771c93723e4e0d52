#include "raft/transport/grpc_refusal.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace raft::net {
namespace {

constexpr std::size_t http2_preface_size = 24;
constexpr std::size_t http2_header_size = 9;  // length:3 type:1 flags:1 stream:4, big-endian
constexpr char headers_type = 1;
constexpr char settings_type = 4;
constexpr char ack_flag = 1;
constexpr char end_stream_and_headers = 1 | 4;
constexpr std::string_view connection_stream("\0\0\0\0", 4);

// An HPACK string without Huffman coding (RFC 7541, sections 5.1 and 5.2).
void append_hpack_string(std::string_view text, std::string& block) {
  block += static_cast<char>(std::min<std::size_t>(text.size(), 127));
  if (text.size() >= 127) {
    std::size_t rest = text.size() - 127;
    for (; rest >= 128; rest /= 128) block += static_cast<char>(rest % 128 + 128);
    block += static_cast<char>(rest);
  }
  block += text;
}

void append_hpack_field(std::string_view name, std::string_view value, std::string& block) {
  block += '\0';  // a literal that is not indexed
  append_hpack_string(name, block);
  append_hpack_string(value, block);
}

void append_http2_frame(char type, char flags, std::string_view stream, std::string_view payload,
                        std::string& out) {
  for (const int shift : {16, 8, 0}) out += static_cast<char>(payload.size() >> shift & 0xff);
  out += type;
  out += flags;
  out += stream;
  out += payload;
}

}  // namespace

GrpcRefusal::GrpcRefusal(std::string_view message) : skip_(http2_preface_size) {
  // gRPC clients prefer grpc-status to this one, and other clients must not see a success.
  append_hpack_field(":status", "404", trailers_);
  append_hpack_field("content-type", "application/grpc", trailers_);
  append_hpack_field("grpc-status", "12", trailers_);  // UNIMPLEMENTED
  append_hpack_field("grpc-message", message, trailers_);
}

std::string GrpcRefusal::respond(std::string_view received) {
  std::string out;
  if (!std::exchange(sent_settings_, true)) {
    append_http2_frame(settings_type, 0, connection_stream, "", out);
  }
  bytes_ += received.size();
  while (!received.empty() && frames_ < max_frames) {
    const std::size_t skipped = std::min(skip_, received.size());
    skip_ -= skipped;
    received.remove_prefix(skipped);
    const std::string_view part = received.substr(0, http2_header_size - frame_header_.size());
    frame_header_ += part;
    received.remove_prefix(part.size());
    if (frame_header_.size() < http2_header_size) break;

    ++frames_;
    const std::string header = std::exchange(frame_header_, {});
    for (std::size_t i = 0; i < 3; ++i) skip_ = skip_ << 8 | static_cast<std::uint8_t>(header[i]);
    if (header[3] == settings_type && (header[4] & ack_flag) == 0) {
      append_http2_frame(settings_type, ack_flag, connection_stream, "", out);
    } else if (header[3] == headers_type) {
      append_http2_frame(headers_type, end_stream_and_headers, header.substr(5), trailers_, out);
    }
  }
  return out;
}

}  // namespace raft::net
