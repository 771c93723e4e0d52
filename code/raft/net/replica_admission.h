#pragma once
/// @file
/// Which peers a replica accepts, and what it tells the others.
///
///     hello payload := initial_roster_checksum:u32 address

#include <cstdint>
#include <expected>
#include <optional>
#include <string>

#include "raft/membership/configuration.h"
#include "raft/net/incarnations_file.h"
#include "raft/net/peer_transport.h"
#include "raft/net/replica_types.h"

namespace raft::net {

/// Belongs to the replica's thread.
class ReplicaAdmission {
 public:
  /// Takes over the lock of the replica's directory.
  /// @param initial  from that directory; empty if the replica joined
  static std::expected<ReplicaAdmission, std::string> open(const ReplicaOptions& options,
                                                           const Configuration& initial,
                                                           storage::FileDisk root);

  std::string hello_payload() const;
  IncarnationsFile& incarnations() { return incarnations_; }

  /// Returns the peer's address, or the reason to send to it.
  std::expected<std::string, std::string> admit(const Inbound& inbound);
  /// A connection to the peer has failed.
  void dial_failed(ReplicaId peer, const Failure& failure);
  /// Set once a peer turns out to know this replica with another directory. It must then stop.
  const std::optional<std::string>& stop_reason() const { return stop_reason_; }

 private:
  ReplicaAdmission(const ReplicaOptions& options, std::uint32_t initial_checksum,
                   IncarnationsFile incarnations);
  std::expected<void, std::string> check_incarnations(const Inbound& inbound);
  void note_replaced(ReplicaId witness);

  storage::LogOwner owner_;
  std::string address_;
  std::string directory_;
  std::uint32_t initial_checksum_;  // 0 if the replica joined
  IncarnationsFile incarnations_;
  std::optional<std::string> stop_reason_;
};

}  // namespace raft::net
