#pragma once
/// @file
/// Connects a ReplicaCore to its peers.

#include <expected>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "raft/net/replica_types.h"
#include "raft/replica/replica_core.h"
#include "raft/transport/event_loop.h"
#include "raft/transport/peer_transport.h"
#include "raft/transport/replica_tls.h"

namespace raft::net {

/// Use it with the loop's mutex held.
class ReplicaNetwork {
 public:
  using Log = std::function<void(std::string)>;

  /// `options`, `loop` and `core` must outlive this object.
  /// @param initial  the first configuration, as the directory has it
  ReplicaNetwork(const ReplicaOptions& options, Configuration initial, ReplicaTls tls,
                 EventLoop& loop, ReplicaCore& core, Log log);

  std::expected<void, std::string> listen(const std::vector<Address>& ips);
  /// Reloads the certificates when that is due.
  void tick();
  /// Handles and removes the outputs that concern the network.
  void send(ReplicaCore::Outputs& out);
  /// Closes the outbound connections, which frees their queues.
  void disconnect() { transport_.set_peers({}); }

 private:
  PeerTransport::Handlers handlers();
  std::expected<Access, std::string> admit(const Inbound& inbound);

  const ReplicaOptions& options_;
  Configuration initial_;
  ReplicaTls tls_;
  ReplicaCore& core_;
  Log log_;
  std::map<ReplicaId, std::string> logged_failures_;
  PeerTransport transport_;
};

}  // namespace raft::net
