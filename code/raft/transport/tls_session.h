#pragma once
/// @file
/// One TLS connection as a filter between byte streams. It performs no I/O.

#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/net/tls.h"

struct ssl_st;  // OpenSSL's SSL

namespace raft::net {

class TlsSession {
 public:
  static TlsSession server(TlsContext context);
  /// If the context verifies certificates, the server's must be valid for `host`.
  static TlsSession client(TlsContext context, const std::string& host);

  /// Takes bytes from the network, advances the handshake, and appends any plaintext. After an
  /// error, take_output() has the alert for the other side.
  std::expected<void, std::string> decrypt(std::string_view received, std::string& plaintext);
  bool handshake_done() const;
  /// Requires handshake_done(). A failure surfaces in the next decrypt().
  void encrypt(std::string_view plaintext);
  /// Appends the bytes that must go to the network.
  void take_output(std::string& output);

  /// The DNS names and IP addresses in the other side's certificate, or nothing if it sent none.
  std::optional<std::vector<std::string>> certificate_names() const;

 private:
  explicit TlsSession(TlsContext context);

  TlsContext context_;  // its owner may attach state that verification needs
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> ssl_;
};

}  // namespace raft::net
