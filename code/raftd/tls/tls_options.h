#pragma once
/// @file
/// The options about certificates and TLS. All are etcd's.

#include <cstdint>
#include <expected>
#include <string>

#include "raftd/tls/tls_files.h"
#include "raftd/tls/tls_versions.h"

namespace raft::service {

struct TlsOptions {
  TlsFiles clients = {};  ///< over HTTP too, if that is encrypted
  TlsFiles peers = {};    ///< of the members among each other
  TlsVersions versions = {};
  std::uint32_t years = 1;  ///< that a certificate is good for which the member makes itself

  bool certificate_users = false;  ///< a client certificate's common name counts as a user

  // As they are typed.
  bool self_signed_for_clients = false;
  bool self_signed_for_peers = false;
  std::string client_names = {};
  std::string client_hosts = {};
  std::string peer_names = {};
  std::string peer_hosts = {};
};

/// Says the same in all fields, once the options are typed, and limits what this process speaks.
/// @param directory  of the member: its own certificates are kept there
/// @return or what is missing or wrong, and what to do about it
std::expected<void, std::string> settle(TlsOptions& options, const std::string& directory);

}  // namespace raft::service
