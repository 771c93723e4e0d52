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

/// The longest CallOptions::request_id, in bytes.
inline constexpr std::size_t max_request_id_bytes = 255;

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
  /// Created if missing, but not its parent. Holds the log and the snapshots. A replica stops if
  /// its peers have met it with another directory, or with a later state of this one.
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
  /// The deadline of transfer_leadership(), and the default for propose() and read().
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

  /// A request ID is remembered for at least this long after its first call, if that call is made
  /// here. The minimum is 30 seconds.
  std::chrono::milliseconds request_id_lifetime = std::chrono::minutes(10);
  /// While this replica leads, new request IDs are rejected if the remembered ones take this much
  /// memory. Each takes about 90 bytes, plus its own size and that of its result.
  std::uint64_t request_id_table_bytes = std::uint64_t{256} << 20;
};

/// The settings of one call of Replica::propose() or Replica::read().
struct CallOptions {
  /// A command is applied at most once for each ID, and a repeat returns the first result. Use a
  /// new ID for each operation, and the same one for its retries at any replica. Empty: no ID.
  /// A read ignores it.
  std::string request_id = {};
  /// Replaces ReplicaOptions::request_timeout. A command that has not left for the log by then is
  /// rejected. It is cut to 24 hours, and with a request ID to half of `request_id_lifetime`.
  std::optional<std::chrono::milliseconds> timeout = {};
};

/// Why a request failed.
struct Error {
  /// Whether the request can have taken effect.
  enum class Kind : std::uint8_t {
    rejected,  ///< The request had no effect and never will. It cannot be applied twice.
    unknown,   ///< The request may have taken effect, or may still. A retry can apply it twice.
  };

  /// What went wrong, for a front end to map to a status code.
  enum class Cause : std::uint8_t {
    invalid,     ///< The request is too large, reuses a request ID, or is wrong in another way.
    overloaded,  ///< A limit on requests, results or request IDs was reached.
    no_leader,   ///< There was no leader to reach, or it changed.
    timed_out,   ///< The deadline passed.
    stopped,     ///< This replica has stopped, or was removed. Another one may serve the request.
    not_ready,   ///< A member that the request needs is down, behind or not upgraded.
  };

  Kind kind = Kind::rejected;  ///< Tells you whether a retry is safe.
  std::string message = {};    ///< The cause, for people to read.
  /// The request was rejected, and repeating it at this replica is pointless: the replica has
  /// stopped or was removed, or the request is invalid.
  bool permanent = false;
  Cause cause = Cause::no_leader;  ///< Says nothing about the effect, so check `kind` too.

  /// Compares all fields.
  friend bool operator==(const Error&, const Error&) = default;
};

/// The state machine's result, or an error.
using Result = std::expected<std::string, Error>;

/// What a leader knows about a follower.
struct FollowerStatus {
  ReplicaId id = 0;               ///< A member, or a replica that is being added.
  std::uint64_t match_index = 0;  ///< It is known to have stored the log up to here.
  /// The time since its last reply, or nothing if it has not replied to this leader.
  std::optional<std::chrono::milliseconds> last_contact = {};
};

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

  std::uint64_t commit_index = 0;    ///< The last entry that it knows to be committed.
  std::uint64_t snapshot_index = 0;  ///< The last entry in its latest snapshot, or 0.
  /// How many of the entries that its leader has committed it has yet to apply. Nothing while it
  /// does not know, as without a leader.
  std::optional<std::uint64_t> entries_behind = {};
  std::vector<FollowerStatus> followers = {};  ///< Empty unless it leads.

  std::uint32_t version = 0;  ///< The state machine's version in effect at `applied_index`.
  /// If its machine declares a higher version: the members that are down, or declare a lower one.
  std::vector<ReplicaId> version_held_back_by = {};
  /// The running peers whose results differ from its own, each with the first such entry found.
  std::map<ReplicaId, std::uint64_t> differs_from = {};
};

}  // namespace raft::net
