#pragma once
/// @file
/// The state of one HTTP request and its response.

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>

#include "service/http/http_headers.h"
#include "service/http/http_listener.h"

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

}  // namespace raft::service
