#include "raftd/peer/peer_network.h"

#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <limits>
#include <set>
#include <variant>

#include "raft/wire/datagram.h"
#include "raftd/member/member_change.h"
#include "raftd/metrics/peer_metrics.h"
#include "raftd/peer/peer_access.h"
#include "raftd/peer/peer_tls.h"

namespace raft::service {
namespace {

constexpr const char* wrong_port_hint =
    "this is raftd's peer port. Connect clients to the client port (--listen-client-urls, 2379 by "
    "default)";

// The number in a ping for the metrics is this mark plus the time at which it was sent. The
// member's own pings have smaller numbers (coordination/peer_probe.h).
constexpr std::uint64_t timed_ping = std::uint64_t{3} << 62;

std::uint64_t timed_ping_number() {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return timed_ping + static_cast<std::uint64_t>(now / std::chrono::microseconds(1));
}

// More than a request, and more than a leader sends in one message (node/setup.h).
std::uint32_t max_peer_frame_bytes(std::size_t max_request_bytes) {
  return static_cast<std::uint32_t>(std::clamp<std::size_t>(
      2 * max_request_bytes, std::size_t{4} << 20, std::numeric_limits<std::uint32_t>::max()));
}

// Clients get a smaller share (raftd/listener/acceptor.h). The last eighth is for the log.
int max_peer_descriptor() {
  rlimit files = {};
  ::getrlimit(RLIMIT_NOFILE, &files);
  return static_cast<int>(std::min<rlim_t>(files.rlim_cur, std::numeric_limits<int>::max()) / 8 *
                          7);
}

}  // namespace

std::expected<std::unique_ptr<PeerNetwork>, std::string> PeerNetwork::start(
    const Settings& settings, net::EventLoop& loop, member::Member& self, Recorder& recorder) {
  auto tls = make_peer_tls(settings.tls);
  if (!tls) return std::unexpected(tls.error());
  net::TransportOptions options{.cluster = self.status().cluster,
                                .self = self.status().member,
                                .versions = {.max = coordination::starts_version},
                                .tls = *std::move(tls),
                                .max_frame_bytes = max_peer_frame_bytes(settings.max_request_bytes),
                                .max_descriptor = max_peer_descriptor(),
                                .grpc_refusal = wrong_port_hint,
                                .accepts_plaintext = settings.tls.allows_plaintext};
  std::unique_ptr<PeerNetwork> network(
      new PeerNetwork(loop, std::move(options), self, recorder, settings));
  for (const std::string& address : settings.listen_addresses) {
    if (const auto port = network->transport_.listen(address); !port) {
      return std::unexpected(
          fmt::format("cannot listen on {}: {}.\nStop the process that uses this address, or "
                      "change --listen-peer-urls.",
                      address, port.error()));
    }
  }
  network->update_peers();
  return network;
}

PeerNetwork::PeerNetwork(net::EventLoop& loop, net::TransportOptions options, member::Member& self,
                         Recorder& recorder, const Settings& settings)
    : self_(self),
      recorder_(recorder),
      metrics_(settings.metrics),
      tls_(settings.tls),
      owner_{options.cluster, options.self},
      transport_(loop, std::move(options), handlers()),
      joins_(self, transport_) {}

net::PeerTransport::Handlers PeerNetwork::handlers() {
  net::PeerTransport::Handlers handlers;
  handlers.on_hello = [this](const net::Inbound& connection) { return admit(connection); };
  handlers.on_frame = [this](const net::Inbound& connection, std::string_view bytes) {
    receive(connection, bytes);
  };
  handlers.on_partial_frame = [this](const net::Inbound& connection) {
    self_.receiving(connection.hello.sender);
  };
  handlers.on_inbound_failure = [this](const net::Inbound& connection,
                                       const net::Failure& failure) {
    joins_.cancel(connection.id);
    log_.inbound_failed(connection, failure);
  };
  handlers.make_announcement = [this](std::uint64_t id, std::uint32_t version) {
    return encode(self_.announcement_for(id), version);
  };
  handlers.on_connected = [this](std::uint64_t id, std::uint32_t) {
    if (metrics_ != nullptr) metrics_->set_connected(id, true);
    if (const auto* const peer = self_.book().find(id)) log_.connected(*peer);
  };
  handlers.on_reply = [this](std::uint64_t id, std::string_view bytes) {
    receive_reply(id, bytes);
  };
  handlers.on_outbound_failure = [this](std::uint64_t id, const net::Failure& failure) {
    self_.rejected_by(id, failure.reason);
    if (metrics_ != nullptr) {
      metrics_->set_connected(id, false);
      metrics_->send_failed(id);
    }
    // A removed member is expected to be down. After a restart, only the latest configuration shows
    // the removal until a leader has reported the commit index.
    const auto* const peer = self_.book().find(id);
    if (peer == nullptr || member::was_removed(peer->seat, {id}, self_.configuration())) return;
    log_.outbound_failed(*peer, failure);
  };
  return handlers;
}

void PeerNetwork::update_peers() {
  net::PeerTransport::Peers peers;
  for (const member::AddressBook::Entry& entry : self_.book().members()) {
    if (entry.id == owner_.member) {
      transport_.set_hello_payload(encode_greeting(Introduction{entry}));
    } else if (const auto urls = self_.urls_of(entry); !urls.empty()) {
      peers.emplace(entry.id, dial_addresses(urls, tls_));
      if (!tls_.used()) log_.dialing_without_certificate(entry);
    }
  }
  transport_.set_peers(peers);
  log_.retain(self_.book());
  if (metrics_ == nullptr) return;
  // The book also has removed members, whose failures must not keep an alert firing.
  std::set<std::uint64_t> ids;
  for (const member::AddressBook::Entry& entry : self_.book().members()) {
    const bool current = self_.configuration().everyone().contains(entry.seat);
    if (current && entry.id != owner_.member) ids.insert(entry.id);
  }
  metrics_->set_peers(owner_.member, ids);
  // A peer whose address has changed is disconnected without a failure.
  for (const std::uint64_t id : ids) metrics_->set_connected(id, transport_.connected(id));
}

std::expected<net::Access, std::string> PeerNetwork::admit(const net::Inbound& connection) {
  const net::Hello& hello = connection.hello;
  const auto greeting = decode_greeting(hello.payload);
  const auto* const join = greeting ? std::get_if<JoinRequest>(&*greeting) : nullptr;
  if (join != nullptr && hello.sender == 0) {
    if (const auto started = joins_.start(connection, *join); !started) {
      return std::unexpected(started.error());
    }
    return net::Access::guest;
  }
  const auto* const peer = greeting ? std::get_if<Introduction>(&*greeting) : nullptr;
  if (peer == nullptr || hello.sender == 0 || peer->member.id != hello.sender) {
    return std::unexpected("malformed introduction");
  }
  if (hello.cluster != owner_.cluster) {
    return std::unexpected(
        "cluster ID mismatch. A member that was added to a running cluster must start with an "
        "empty directory and --initial-cluster-state existing. Any other needs its own directory, "
        "or an empty one if --initial-cluster or its token was wrong at the first start");
  }
  if (hello.receiver != owner_.member) return std::unexpected("another member has this address");
  const auto access = peer_access(connection, self_);
  if (!access) return std::unexpected(wrong_peer_certificate);
  if (*access == net::Access::guest) {
    // It may never ask: the leader still sends it heartbeats, but ignores its requests for entries.
    queries_.emplace_back(hello.sender, connection.id);
    self_.receive(hello.sender, member::MembershipQuery{peer->member.seat.value});
    return *access;
  }
  // Only a join request still uses version 1.
  if (connection.version < coordination::numbers_version) {
    return std::unexpected("it runs a release that is too new; upgrade this member to 0.9 first");
  }
  const auto announcement =
      coordination::decode_announcement(connection.announcement, connection.version);
  if (!announcement) return std::unexpected("malformed introduction");
  const auto admitted = self_.admit(peer->member, *announcement);
  if (!admitted) return std::unexpected(admitted.error());
  return net::Access::member;
}

void PeerNetwork::receive(const net::Inbound& connection, std::string_view bytes) {
  const std::uint64_t sender = connection.hello.sender;
  if (sender == 0) return close(connection, "unexpected frame after a join request");
  // A connection can outlast a membership. The peer then reconnects with its new rights.
  if (peer_access(connection, self_) != connection.access) return transport_.close(connection.id);
  auto frame = decode_peer_frame(bytes);
  if (!frame) return close(connection, "malformed frame");
  auto* const message = std::get_if<member::PeerMessage>(&*frame);
  if (message != nullptr && std::holds_alternative<member::MembershipQuery>(*message)) {
    queries_.emplace_back(sender, connection.id);
  } else if (connection.access != net::Access::member) {
    return;
  }
  if (metrics_ != nullptr) metrics_->received(sender, bytes.size());
  if (message == nullptr) return receive_datagram(connection, std::get<TracedDatagram>(*frame));
  if (!record_round_trip(sender, *message)) self_.receive(sender, std::move(*message));
}

// Returns whether the message is the reply to a ping from tick().
bool PeerNetwork::record_round_trip(std::uint64_t peer, const member::PeerMessage& message) {
  const auto* const pong = std::get_if<member::Pong>(&message);
  if (pong == nullptr || pong->round < timed_ping) return false;
  const std::uint64_t now = timed_ping_number();
  if (metrics_ != nullptr && pong->round <= now) {
    metrics_->round_trip(peer, std::chrono::microseconds(now - pong->round));
  }
  return true;
}

void PeerNetwork::receive_datagram(const net::Inbound& connection, const TracedDatagram& traced) {
  auto datagram = wire::decode(traced.datagram, owner_);
  if (!datagram) return close(connection, datagram.error());
  if (datagram->sender != connection.hello.sender) {
    return close(connection, "a message's sender ID does not match its connection");
  }
  Message& message = datagram->message;
  message.from_member = {datagram->sender};
  message.to_member = {datagram->receiver};
  recorder_.arrived(message, {traced.trace_id, HybridClock::Time(traced.trace_clock)});
  self_.receive(message);
}

void PeerNetwork::receive_reply(std::uint64_t peer, std::string_view bytes) {
  auto frame = decode_peer_frame(bytes);
  auto* const message = frame ? std::get_if<member::PeerMessage>(&*frame) : nullptr;
  if (message != nullptr && std::holds_alternative<member::MembershipNews>(*message)) {
    self_.receive(peer, std::move(*message));
  }
}

void PeerNetwork::close(const net::Inbound& connection, std::string reason) {
  joins_.cancel(connection.id);
  log_.inbound_failed(connection, {net::Failure::Kind::protocol, std::move(reason)});
  transport_.close(connection.id);
}

void PeerNetwork::send(member::Outputs& outputs) {
  if (std::exchange(outputs.peers_changed, false)) update_peers();
  if (std::exchange(outputs.announce, false)) transport_.update_announcements();
  for (Message& message : outputs.raft_messages) {
    const Stamp stamp = recorder_.sent(message);
    const std::uint64_t receiver = message.to_member.value;
    send_frame(receiver,
               encode_datagram_header(stamp.id, static_cast<std::uint64_t>(stamp.sent.count())),
               wire::encode({.cluster = owner_.cluster,
                             .sender = owner_.member,
                             .receiver = receiver,
                             .message = std::move(message)}));
  }
  for (const member::AddressedMessage& addressed : outputs.peer_messages) send_message(addressed);
  outputs.raft_messages.clear();
  outputs.peer_messages.clear();
  queries_.clear();
  transport_.flush();
}

void PeerNetwork::tick() {
  for (const std::uint64_t peer : transport_.congested_peers()) self_.sending(peer);
  const auto now = std::chrono::steady_clock::now();
  if (metrics_ == nullptr || now < next_ping_) return;
  next_ping_ = now + std::chrono::seconds(1);
  const std::string ping = encode_peer_frame(member::Ping{timed_ping_number()});
  for (const member::AddressBook::Entry& peer : self_.book().members()) {
    if (transport_.connected(peer.id)) send_frame(peer.id, ping);
  }
}

void PeerNetwork::send_frame(std::uint64_t peer, std::string_view head, std::string_view body) {
  const bool queued = transport_.send(peer, head, body);
  if (metrics_ == nullptr) return;
  queued ? metrics_->sent(peer, head.size() + body.size()) : metrics_->send_failed(peer);
}

// This member may have no connection to a removed one, so news returns the way that the query came.
void PeerNetwork::send_message(const member::AddressedMessage& addressed) {
  const std::string frame = encode_peer_frame(addressed.message);
  if (!std::holds_alternative<member::MembershipNews>(addressed.message)) {
    send_frame(addressed.to, frame);
    return;
  }
  const auto query = std::ranges::find_if(
      queries_, [&](const auto& asker) { return asker.first == addressed.to; });
  if (query == queries_.end()) return;
  transport_.reply(query->second, frame);
  queries_.erase(query);
}

}  // namespace raft::service
