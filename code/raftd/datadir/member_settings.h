#pragma once
/// @file
/// The options of raftd that configure its member.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/node/setup.h"
#include "raftd/auth/tokens.h"
#include "raftd/base/addresses.h"
#include "raftd/base/tasks.h"
#include "raftd/member/settings.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

struct MemberSettings {
  std::string directory = {};  ///< the data directory
  // These three matter only at the first start (raftd/datadir/identity.h).
  AddressBook book = {};
  ServerId me = {};
  bool joins = false;  ///< it was added to a running cluster, some of whose members are in `book`

  std::string trace = {};  ///< the directory for trace files; empty for none
  std::vector<std::string> client_urls = {};
  TlsFiles peer_tls = {};
  std::string http_url = {};  ///< where browsers reach this member; may be empty
  Clock::duration tick = {};
  Timing timing = {};          ///< in ticks
  std::uint64_t quota = 0;     ///< the store's maximum size, in bytes
  std::uint64_t patience = 0;  ///< the request timeout, in ticks
  LoginSettings logins = {};
  std::size_t most_bytes_per_request = std::size_t{3} << 19;
  std::uint64_t entries_per_snapshot = 0;  ///< 0: no snapshots
  std::uint64_t ticks_between_hashes = 0;  ///< 0: no corruption checks
  member::AutoCompaction auto_compaction = {};
  std::uint64_t progress_interval = 0;  ///< ticks between progress notifications; 0: ten minutes
  std::size_t max_txn_ops = 128;
};

}  // namespace raft::service
