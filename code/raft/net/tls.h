#pragma once
/// @file
/// TLS settings for connections between replicas.

#include <expected>
#include <functional>
#include <memory>
#include <string>

struct ssl_ctx_st;  // OpenSSL's SSL_CTX

namespace raft::net {

/// Paths of PEM files for mutual TLS. A peer's certificate must be from `trusted_ca` and name a
/// member's host. Its holder can pose as any member, so use a CA that signs nothing else.
/// A Replica reloads the files when they change, and warns before a certificate expires.
struct TlsCertificates {
  std::string certificate = {};  ///< names this replica's host as a subject alternative name
  std::string key = {};          ///< the certificate's private key, not encrypted
  std::string trusted_ca = {};   ///< empty: encrypt without authenticating the other side
};

/// An OpenSSL context that connections share.
using TlsContext = std::shared_ptr<ssl_ctx_st>;

/// Returns the context for the next connection, inbound or outbound. Called on the loop's thread.
using TlsProvider = std::function<TlsContext()>;

/// Loads the files into a context for TLS 1.2 or later without session resumption. With a trusted
/// CA, both sides must present a certificate, and the dialer also checks the host name. The caller
/// may customize the context further. Returns an error that names the file it could not use.
std::expected<TlsContext, std::string> load_tls_context(const TlsCertificates& files);

}  // namespace raft::net
