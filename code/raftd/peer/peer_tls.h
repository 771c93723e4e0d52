#pragma once
/// @file
/// Gives the peer transport the TLS policy's context.

#include <expected>
#include <string>

#include "raft/net/tls.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

/// Returns an empty provider if no certificate is configured, or an error if the files cannot be
/// loaded.
std::expected<net::TlsProvider, std::string> make_peer_tls(const TlsFiles& files);

}  // namespace raft::service
