#pragma once
/// @file
/// Certificates for a cluster in a lab: an authority of its own, one certificate for all members,
/// and one for an administrator. A company has its own authority, and needs none of this.

#include <cstdint>
#include <expected>
#include <string>
#include <vector>

#include "raftd/tls/tls_files.h"

namespace raft::service {

/// Writes ca.crt, ca.key, member.crt, member.key, root.crt and root.key into the directory, which
/// is made if it is not there. An authority that is there already is used again. It replaces
/// only certificates that this CA signed, and their keys.
/// @param hosts  where the members are reached besides this machine: names or numbers
/// @return or why not
std::expected<void, std::string> make_certificates(const std::string& directory,
                                                   const std::vector<std::string>& hosts);

/// Makes the certificate that a member signs itself, if there is none in its place, or none that is
/// still good. An existing key is used again.
/// @param hosts  where the member is reached besides this machine
/// @return or why not
std::expected<void, std::string> make_self_signed(const TlsFiles& files,
                                                  const std::vector<std::string>& hosts,
                                                  std::uint32_t years);

/// `raftd certs DIRECTORY [HOST...]`; returns the program's exit code.
int certs_command(int count, char** words);

}  // namespace raft::service
