#pragma once
/// @file
/// Which versions of TLS this process speaks, and how it encrypts.

#include <openssl/types.h>

#include <expected>
#include <string>

namespace raft::service {

/// As etcd's options have it.
struct TlsVersions {
  std::string lowest = "TLS1.2";
  std::string highest = {};  ///< empty: the latest one
  /// With commas between them, the best first, in IANA's names; empty: all that are good. Those of
  /// TLS 1.3 cannot be chosen, as in etcd.
  std::string cipher_suites = {};
};

/// Sets the limits for every port of this process. Call it before starting a thread.
/// @return or what is wrong with it, and what to do about it
std::expected<void, std::string> limit_tls(const TlsVersions& versions);

/// Gives a new context those limits. Fails if OpenSSL offers none of the cipher suites.
std::expected<void, std::string> apply_tls_limits(SSL_CTX& context);

}  // namespace raft::service
