#pragma once
/// @file
/// Connects a member to its peers through raft::net's transport.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/transport/event_loop.h"
#include "raft/transport/peer_transport.h"
#include "raftd/member/member.h"
#include "raftd/peer/join_handler.h"
#include "raftd/peer/peer_log.h"
#include "raftd/peer/peer_protocol.h"
#include "raftd/tls/tls_files.h"
#include "raftd/tracing/recorder.h"

namespace raft::service {

class PeerMetrics;

/// Start it before the loop starts, and destroy it after the loop stops. In between, it belongs to
/// the loop's thread. The objects passed to start() must outlive it.
class PeerNetwork {
 public:
  struct Settings {
    std::vector<std::string> listen_addresses = {};  ///< each as HOST:PORT
    TlsFiles tls = {};
    std::size_t max_request_bytes = 0;
    PeerMetrics* metrics = nullptr;  ///< may be null
  };

  /// Returns an error if a port is in use or the certificates cannot be loaded.
  static std::expected<std::unique_ptr<PeerNetwork>, std::string> start(const Settings& settings,
                                                                        net::EventLoop& loop,
                                                                        member::Member& self,
                                                                        Recorder& recorder);

  /// Call it once per turn. Handles and clears `peers_changed`, `announce`, `raft_messages` and
  /// `peer_messages`, and writes the sockets.
  void send(member::Outputs& outputs);
  /// Call it on each tick. With metrics, it pings the peers once a second.
  void tick();

 private:
  PeerNetwork(net::EventLoop& loop, net::TransportOptions options, member::Member& self,
              Recorder& recorder, const Settings& settings);

  net::PeerTransport::Handlers handlers();
  void update_peers();
  std::expected<net::Access, std::string> admit(const net::Inbound& connection);
  void receive(const net::Inbound& connection, std::string_view bytes);
  void receive_datagram(const net::Inbound& connection, const TracedDatagram& traced);
  bool record_round_trip(std::uint64_t peer, const member::PeerMessage& message);
  void receive_reply(std::uint64_t peer, std::string_view bytes);
  void send_frame(std::uint64_t peer, std::string_view head, std::string_view body = {});
  void send_message(const member::AddressedMessage& addressed);
  void close(const net::Inbound& connection, std::string reason);

  member::Member& self_;
  Recorder& recorder_;
  PeerMetrics* metrics_;
  TlsFiles tls_;
  std::chrono::steady_clock::time_point next_ping_;
  storage::LogOwner owner_;
  PeerLog log_;
  net::PeerTransport transport_;
  JoinHandler joins_;
  /// The sender and connection of each MembershipQuery in this turn.
  std::vector<std::pair<std::uint64_t, net::ConnectionId>> queries_;
};

}  // namespace raft::service
