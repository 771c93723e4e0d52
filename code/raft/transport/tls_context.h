#pragma once
/// @file
/// Builds an OpenSSL context from files that have been read.

#include <expected>
#include <string>

#include "raft/net/tls.h"
#include "raft/transport/pem.h"

namespace raft::net {

/// Does the work of load_tls_context(), and skips each file that has no path. It fails, naming the
/// file, if one is empty, truncated or too weak, or if the key does not match.
std::expected<TlsContext, std::string> make_tls_context(const TlsCertificates& files,
                                                        const TlsPem& pem);

/// Empties this thread's queue of OpenSSL errors, and returns the reason for the first one.
std::string take_tls_error();

}  // namespace raft::net
