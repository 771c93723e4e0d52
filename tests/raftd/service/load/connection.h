#pragma once
/// @file
/// As much of a gRPC client as it takes to measure a server, made of libnghttp2 and a socket. A
/// real one takes more of the processor than the members do, and hides what they can.

#include <nghttp2/nghttp2.h>
#include <openssl/ssl.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace raft::load {

/// Returns a blocking socket that is connected to IP:PORT, or throws std::runtime_error.
int connected(const std::string& address);

/// A field of protobuf: a number that is not negative, or bytes.
std::string field(unsigned number, std::uint64_t value);
std::string field(unsigned number, std::string_view bytes);

/// A connection, and one call at a time on it. Whatever goes wrong is a std::runtime_error: there
/// is nothing to be measured then.
class Connection {
 public:
  /// @param address  "127.0.0.1:2379"
  /// @param tls      whether to use TLS. The server's certificate is not verified
  explicit Connection(const std::string& address, bool tls = false);
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection();

  /// Calls a method with this one message.
  /// @param goes_on  more may be said later, so the call ends when the server wants
  void call(const std::string& path, std::string_view message, bool goes_on = false);
  /// Takes what has come. To be called when there is something.
  void hear();

  int socket() const { return socket_; }
  /// The server has ended the latest call.
  bool ended() const { return ended_; }
  /// How many messages have come since it was asked last.
  std::size_t take_messages() { return std::exchange(messages_, 0); }

 private:
  struct Callbacks;
  struct Free {
    void operator()(nghttp2_session* session) const { nghttp2_session_del(session); }
    void operator()(SSL* tls) const { SSL_free(tls); }
  };

  void start_tls();
  std::size_t receive(std::span<char> buffer);
  void send();
  void take(std::string_view data);

  std::string address_;
  int socket_;
  std::unique_ptr<SSL, Free> tls_;  // null without TLS
  std::unique_ptr<nghttp2_session, Free> session_;
  std::string asks_;  // what of the message is not sent yet
  bool goes_on_ = false;
  std::string heard_;  // of a message that is not there whole
  std::size_t messages_ = 0;
  bool ended_ = true;
  std::string status_;  // of gRPC; "0": well
  std::string complaint_;
};

}  // namespace raft::load
