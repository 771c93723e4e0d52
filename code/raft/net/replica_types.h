#pragma once
/// @file
/// The options, results and status of a Replica (net/replica.h).

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/net/tls.h"

namespace raft::net {

/// Number the replicas 1, 2, 3 and so on, and never reuse a number. A cluster has at most 64
/// members, whose IDs must differ modulo 64.
using ReplicaId = std::uint64_t;

/// Each replica's ID and its address as HOST:PORT.
using Members = std::map<ReplicaId, std::string>;

/// The largest command, query or forwarded result, in bytes.
inline constexpr std::size_t max_command_bytes = std::size_t{16} << 20;

/// Writes a line to standard error. It is the default of ReplicaOptions::log.
void log_to_stderr(std::string_view message);

/// The settings for Replica::start(). Only `id`, `members` and `directory` are required.
struct ReplicaOptions {
  /// This replica's ID, which must be in `members`.
  ReplicaId id = 0;
  /// The initial members, including this replica. All of them must use the same list, and the
  /// cluster forms once all have started. After that, only this replica's own address must be
  /// right. If that changes, the replica rejects requests until add_member() confirms the move.
  Members members = {};
  /// Created if missing. Holds the log and the snapshots. A replica stops if its peers have met it
  /// with another directory, or with a later state of this one.
  std::string directory = {};
  /// Wait for add_member() instead of forming a new cluster. Matters only on the first start.
  bool join = false;
  /// Replicas with different cluster names reject each other.
  std::string cluster_name = {};
  /// Empty: this replica's address in `members`.
  std::string listen_address = {};
  /// Required, with a trusted CA, unless the replica listens only on loopback or is `insecure`.
  std::optional<TlsCertificates> tls = {};

  /// The time between a leader's heartbeats.
  std::chrono::milliseconds heartbeat_interval{100};
  /// A follower starts an election after one to two of these without a heartbeat. It must be at
  /// least three times `heartbeat_interval`.
  std::chrono::milliseconds election_timeout{1000};
  /// The deadline of propose() and read().
  std::chrono::milliseconds request_timeout{5000};
  /// The deadline of add_member() and remove_member().
  std::chrono::milliseconds membership_timeout{60'000};
  /// A replica takes a snapshot after 1 to 1.5 times this many entries, at random. It waits longer
  /// if the state is much larger than they are, and less if they are large. 0 turns snapshots off.
  std::uint64_t entries_per_snapshot = 10'000;

  /// Receives leader changes and connection errors, one line at a time, on any of the replica's
  /// threads. The replica waits for it, so it must not block. Each line starts with the replica's
  /// ID. Empty: discard them.
  std::function<void(std::string_view)> log = log_to_stderr;

  /// Listen beyond loopback without checking certificates. Any process that can reach the port can
  /// then act as a replica, and read or change the state.
  bool insecure = false;
};

/// Why a request failed.
struct Error {
  /// Whether the request can have taken effect.
  enum class Kind : std::uint8_t {
    rejected,  ///< The request had no effect and never will. It cannot be applied twice.
    unknown,   ///< The request may have taken effect, or may still. A retry can apply it twice.
  };

  Kind kind = Kind::rejected;  ///< Tells you whether a retry is safe.
  std::string message = {};    ///< The cause, for people to read.
  /// The request was rejected, and repeating it at this replica is pointless: the replica has
  /// stopped or was removed, or the request is invalid.
  bool permanent = false;

  /// Compares all three fields.
  friend bool operator==(const Error&, const Error&) = default;
};

/// The state machine's result, or an error.
using Result = std::expected<std::string, Error>;

/// One replica's view of the cluster, which can be out of date.
struct ReplicaStatus {
  std::optional<ReplicaId> leader = {};  ///< The current leader, if known.
  std::uint64_t term = 0;                ///< This replica's current term.
  std::uint64_t applied_index = 0;       ///< The index of the last entry that it has applied.
  Members members = {};                  ///< The voters in its latest configuration.
  /// Why the replica has stopped, such as a disk error. It then rejects every request.
  std::optional<std::string> stopped = {};
  /// Until a new cluster has formed: the initial members that have not met all others yet.
  std::vector<ReplicaId> waiting_for = {};
};

}  // namespace raft::net
