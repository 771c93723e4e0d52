#pragma once
/// @file
/// Gives an error status to HTTP/2 requests that reach gRPC and are not gRPC calls (see
/// request_scanner.h). The other streams are not disturbed, because a proxy may send both kinds of
/// request on one connection. Also corrects the error code of a graceful stop's last GOAWAY.

#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <string_view>

#include "raftd/http2/frames.h"
#include "raftd/http2/request_scanner.h"

namespace raft::service::http2 {

/// Sees both directions of one connection. Performs no I/O. If a function returns false, close the
/// connection without passing on those bytes.
class StatusRewriter {
 public:
  /// Takes the client's next bytes, before gRPC does.
  [[nodiscard]] bool from_client(std::string_view bytes);
  /// Takes gRPC's next bytes, and replaces the status of such requests in place: with 415, or with
  /// 400 where gRPC has used a single byte.
  [[nodiscard]] bool from_server(std::span<char> bytes);

 private:
  /// A request that its client resets may never get a response.
  static constexpr std::size_t max_waiting = 1000;

  bool rewrite(std::uint32_t stream, std::size_t offset, std::span<char> part);
  void rewrite_goaway(std::size_t offset, std::span<char> part);

  RequestScanner requests_;
  FrameReader responses_;
  std::set<std::uint32_t> waiting_;  // the streams whose status is yet to be replaced
  bool closing_gracefully_ = false;  // gRPC has sent a GOAWAY with NO_ERROR
};

}  // namespace raft::service::http2
