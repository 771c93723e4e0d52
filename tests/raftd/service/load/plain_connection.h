#pragma once
/// @file
/// A client of the plain database, with the same interface as the gRPC client in connection.h.

#include <string>
#include <string_view>

namespace raft::load {

/// Has one request in flight at a time. Every failure throws std::runtime_error. Not thread-safe.
class PlainConnection {
 public:
  /// @param address  such as "127.0.0.1:7001"
  explicit PlainConnection(const std::string& address);
  PlainConnection(const PlainConnection&) = delete;
  PlainConnection& operator=(const PlainConnection&) = delete;
  ~PlainConnection();

  /// Sends a request, given without its newline.
  /// @param expected  the start of a successful response
  void call(const std::string& request, std::string_view expected);
  /// Reads from the socket, which must be readable.
  void hear();

  int socket() const { return socket_; }
  /// Whether the whole response has arrived.
  bool ended() const { return response_.ends_with('\n'); }

 private:
  int socket_;
  std::string expected_;
  std::string response_;
};

}  // namespace raft::load
