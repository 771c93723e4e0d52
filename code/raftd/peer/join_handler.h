#pragma once
/// @file
/// Serves the join requests of members that start for the first time (raftd/peer/join.h).

#include <expected>
#include <map>
#include <memory>
#include <string>

#include "raft/transport/peer_transport.h"
#include "raftd/member/member.h"
#include "raftd/peer/peer_protocol.h"

namespace raft::service {

/// Belongs to the loop's thread.
class JoinHandler {
 public:
  JoinHandler(member::Member& self, net::PeerTransport& transport)
      : self_(self), transport_(transport) {}

  /// Starts the join, whose response follows on the connection. Or returns why it cannot start.
  std::expected<void, std::string> start(const net::Inbound& connection,
                                         const JoinRequest& request);
  /// The connection has closed.
  void cancel(net::ConnectionId connection);

 private:
  using Step = void (JoinHandler::*)(net::ConnectionId);

  struct Join {
    member::AddressBook::Entry member;
    member::RequestId request = 0;
  };

  const member::AddressBook::Entry* find_added(const member::AddressBook::Entry& joiner) const;
  void submit(net::ConnectionId connection, member::Request request, Step next);
  void record_start(net::ConnectionId connection);
  void send_identity(net::ConnectionId connection);
  void respond(net::ConnectionId connection, const JoinResponse& response);

  member::Member& self_;
  net::PeerTransport& transport_;
  // Shared, so that a callback that outlives this object can tell.
  std::shared_ptr<std::map<net::ConnectionId, Join>> joins_ =
      std::make_shared<std::map<net::ConnectionId, Join>>();
};

}  // namespace raft::service
