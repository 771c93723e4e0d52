#pragma once
/// @file
/// Builds the OpenSSL context that holds all of `raftd`'s TLS rules.

#include <openssl/types.h>

#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <vector>

#include "raftd/tls/tls_files.h"

namespace raft::service {

class CallerRules;

/// Immutable, so any thread may use it. Keep it for as long as a connection that was made from it.
using TlsContext = std::shared_ptr<SSL_CTX>;

/// The two sets of TLS options. `client` covers gRPC, HTTP and the metrics.
enum class TlsSide : std::uint8_t { client, peer };

/// The contents of the files in a TlsFiles.
struct TlsPem {
  std::string certificate = {};
  std::string key = {};
  std::string trusted = {};

  friend bool operator==(const TlsPem&, const TlsPem&) = default;
};

/// Each reads its files into `pem`, if they are configured. An error names the file.
std::expected<void, std::string> read_key_pair(const TlsFiles& files, TlsPem& pem);
std::expected<void, std::string> read_trusted(const TlsFiles& files, TlsPem& pem);

using X509Pointer = std::unique_ptr<X509, void (*)(X509*)>;

/// Empty if there is none, or if one is malformed, as in a file that is half written.
std::vector<X509Pointer> parse_certificates(const std::string& pem);

/// Fails, naming the file, if one is empty, truncated or too weak, or the key does not match.
/// @param rules  applied to each certificate of a verified chain; may be null
std::expected<TlsContext, std::string> make_tls_context(const TlsFiles& files, const TlsPem& pem,
                                                        TlsSide side,
                                                        std::shared_ptr<CallerRules> rules);

/// Whether the files can be read and make_tls_context() accepts them.
std::expected<void, std::string> check_loadable(const TlsFiles& files);

/// When a client gets HTTP/2 from ALPN. Only gRPC is served over HTTP/2, and a client that offers
/// both versions may be a gRPC proxy, but also curl or Prometheus.
enum class Http2 : std::uint8_t {
  never,
  for_grpc_clients,  ///< one that offers both gets no protocol, and its first bytes decide
  preferred,         ///< whenever it offers HTTP/2
};

/// Sets the rule for a connection of the client side. The default is `never`.
void set_http2(SSL& connection, Http2 rule);

/// Empties this thread's queue of OpenSSL errors, and returns the reason for the first one.
std::string take_tls_error();

}  // namespace raft::service
