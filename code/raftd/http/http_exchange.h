#pragma once
/// @file
/// The state of one HTTP request and its response.

#include <fmt/format.h>

#include <array>
#include <boost/asio/buffer.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "raftd/http/http_headers.h"
#include "raftd/http/http_listener.h"

namespace raft::service {

struct HttpExchange {
  HttpRequest request = {};
  std::size_t header_bytes = 0;
  ResponseHeader response = {};
  bool head_only = false;
  bool streaming = false;  ///< the header of a response in pieces is queued
  bool events = false;
  /// An end of input from this time on means that the client has left.
  std::optional<std::chrono::steady_clock::time_point> leaves_from = {};
  std::function<void()> left = {};

  const char* stream_type() const { return events ? "text/event-stream" : "application/json"; }
};

/// One write of the response, in three parts so that framing never copies the body.
struct HttpOutput {
  std::string head = {};
  std::string body = {};
  std::string_view tail = {};
  /// Called after the write, with false if the connection has closed.
  std::function<void(bool)> written = {};

  void frame_as_chunk() {
    if (body.empty()) return;  // an empty chunk would end the response
    head += fmt::format("{:x}\r\n", body.size());
    tail = "\r\n";
  }

  /// They point into this object.
  std::array<boost::asio::const_buffer, 3> buffers() const {
    return {boost::asio::buffer(head), boost::asio::buffer(body),
            boost::asio::const_buffer(tail.data(), tail.size())};
  }
};

}  // namespace raft::service
