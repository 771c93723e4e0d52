#pragma once
/// @file
/// HTTP/1.0 and HTTP/1.1 on accepted sockets: reading requests, writing responses, and the limits
/// on both.

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <set>
#include <utility>

#include "raftd/base/throttled_warning.h"
#include "raftd/http/http_listener.h"
#include "raftd/http/http_stream.h"

namespace raft::service {

/// The connections of one listener. Belongs to the thread that runs their sockets, and must outlive
/// its `io_context`.
class HttpConnections {
 public:
  HttpConnections(HttpListener::Handler handler, const HttpLimits& limits)
      : handler_(std::move(handler)), limits_(limits) {}

  /// A connection that is `over_limit` gets one response, which is an error unless it reads a page.
  void serve(HttpStream stream, bool over_limit);
  void serve(boost::asio::ip::tcp::socket socket, const HttpStream::Tls& tls, bool over_limit) {
    serve(HttpStream(std::move(socket), tls), over_limit);
  }
  /// From now on, each connection closes after its next response.
  void end_keep_alive() { keep_alive_ = false; }
  /// Whether a request is arriving or being served. Those that can wait forever do not count.
  bool has_requests() const;
  /// Whether a response is still to be completed, even that of a watch or lock request.
  bool owes_responses() const;
  void close_all();

 private:
  class Connection;

  HttpListener::Handler handler_;
  HttpLimits limits_;
  std::set<Connection*> open_;
  bool keep_alive_ = true;
  std::uint64_t body_bytes_ = 0;  // of requests that are still arriving
  ThrottledWarning size_warning_;
  ThrottledWarning memory_warning_;
  ThrottledWarning stall_warning_;
};

}  // namespace raft::service
