#pragma once
/// @file
/// Decides from its certificate what a connection to the peer port may do.

#include <optional>
#include <string>
#include <vector>

#include "raft/transport/peer_transport.h"
#include "raftd/member/member.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

inline constexpr const char* wrong_peer_certificate =
    "the certificate is not that of a member: it must name the host in the member's peer URL";

/// The valid URLs as HOST:PORT. A URL in the log may come from another release.
std::vector<std::string> peer_addresses(const std::vector<std::string>& urls);

/// The same for the transport to dial. A member uses TLS for all of its peers or for none, whatever
/// their URLs say. Only if `tls` allows plaintext does each URL's scheme decide.
std::vector<std::string> dial_addresses(const std::vector<std::string>& urls, const TlsFiles& tls);

/// Whether the connection's certificate names the host of one of these URLs. True if the port does
/// not ask for certificates.
bool certificate_covers(const net::Inbound& connection, const std::vector<std::string>& urls);

/// `member` for a current member. `guest` for a removed one, which may still ask whether it was
/// removed. Nothing for any other certificate.
std::optional<net::Access> peer_access(const net::Inbound& connection, const member::Member& self);

}  // namespace raft::service
