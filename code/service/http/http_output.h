#pragma once
/// @file
/// One write of an HTTP response, in three parts so that framing never copies the body.

#include <fmt/format.h>

#include <array>
#include <boost/asio/buffer.hpp>
#include <functional>
#include <string>
#include <string_view>

namespace raft::service {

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
