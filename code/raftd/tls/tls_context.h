#pragma once
/// @file
/// Builds the OpenSSL context that holds all of `raftd`'s TLS rules.

#include <openssl/types.h>

#include <cstdint>
#include <expected>
#include <memory>
#include <string>

#include "raft/transport/certificate_dates.h"
#include "raft/transport/pem.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

class CallerRules;

/// Immutable, so any thread may use it. Keep it for as long as a connection that was made from it.
using TlsContext = std::shared_ptr<SSL_CTX>;

/// The two sets of TLS options. `client` covers gRPC, HTTP and the metrics.
enum class TlsSide : std::uint8_t { client, peer };

/// The files that go into a context.
net::TlsCertificates context_files(const TlsFiles& files);

/// The options of the files whose dates matter.
net::CertificateOptionNames dated_options(const TlsFiles& files, TlsSide side);

/// Adds `raftd`'s rules to the context that net::make_tls_context() builds.
/// @param rules  applied to each certificate of a verified chain; may be null
std::expected<TlsContext, std::string> make_tls_context(const TlsFiles& files,
                                                        const net::TlsPem& pem, TlsSide side,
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

}  // namespace raft::service
