#pragma once
/// @file
/// Tells gRPC calls from other HTTP/2 requests by their content type.
///
/// gRPC's library responds to every request with HTTP status 200, and reports errors in a header
/// that other clients do not read. It has no public hook for requests that are not gRPC.

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/http2/frames.h"

namespace raft::service::http2 {

/// Whether the payload of a client's first SETTINGS frame comes from one of gRPC's libraries for C
/// or Go. Returns nothing if that depends on its first request. A proxy forwards the headers of
/// such a library, but sends settings of its own.
std::optional<bool> are_settings_of_grpc_library(std::string_view payload);

/// Reads the client's side of one connection. Performs no I/O, and buffers one header block.
class RequestScanner {
 public:
  struct Request {
    std::uint32_t stream = 0;
    bool is_grpc = false;
    /// Its user agent starts with "grpc", and is not that of Node, which needs the relay's GOAWAY
    /// code (status_rewriter.h). This is reliable only for a connection's first request.
    bool has_grpc_agent = false;

    friend bool operator==(const Request&, const Request&) = default;
  };

  /// Takes the client's next bytes, starting with its preface, and returns the requests whose
  /// headers they complete. After a malformed or oversized header block, no request is gRPC.
  std::vector<Request> scan(std::string_view bytes);

 private:
  /// What this class needs to know of a header field.
  struct Field {
    bool is_content_type = false;
    bool is_grpc = false;
    bool is_grpc_agent = false;
  };

  static constexpr std::size_t max_block_bytes = std::size_t{64} << 10;
  /// HPACK's table has 4,096 bytes, and an entry takes at least 32.
  static constexpr std::size_t max_table_entries = 128;

  void add_fragment(const FrameHeader& frame, std::size_t offset, std::string_view part);
  Request decode_block(std::uint32_t stream);
  std::optional<Field> take_field(std::string_view& block);
  std::optional<Field> field_at(std::size_t index) const;

  FrameReader frames_{preface_bytes};
  std::string block_;
  std::size_t padding_ = 0;  // of the current HEADERS frame
  std::uint32_t last_stream_ = 0;
  bool failed_ = false;
  // HPACK's dynamic table, newest first. Clients never refer to evicted entries, so those can stay.
  std::bitset<max_table_entries> content_types_;
  std::bitset<max_table_entries> grpc_content_types_;
};

}  // namespace raft::service::http2
