#pragma once
/// @file
/// Establishes a member's identity when it starts.

#include <expected>
#include <string>
#include <vector>

#include "raft/storage/file_disk.h"
#include "raftd/datadir/identity.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

/// Returns the identity stored on `disk`, and stores one on the first start. A member that was
/// added to a running cluster gets its identity from the others, which blocks for up to several
/// seconds. The cluster records that first start, so the member cannot join again with an empty
/// directory.
/// @param configured   the identity from the options; only its name matters after the first start
/// @param client_urls  where clients will reach the member
/// @return the identity, or an error with a remedy
std::expected<Identity, std::string> load_or_join(const Identity& configured,
                                                  const std::vector<std::string>& client_urls,
                                                  const TlsFiles& tls, storage::FileDisk& disk);

}  // namespace raft::service
