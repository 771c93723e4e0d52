#include "raft/transport/peer_transport.h"

#include <algorithm>
#include <new>
#include <random>
#include <set>
#include <utility>

#include "raft/transport/connection.h"
#include "raft/transport/dialer.h"
#include "raft/transport/resolver.h"
#include "raft/transport/socket.h"

namespace raft::net {
namespace {

constexpr const char* malformed_handshake = "received a malformed handshake";

template <class Handler, class... Arguments>
void call_if_set(const Handler& handler, const Arguments&... arguments) {
  if (handler) handler(arguments...);
}

std::uint64_t random_instance() {
  std::random_device device;
  return std::uint64_t{device()} << 32 | device();
}

}  // namespace

class PeerTransport::Impl {
 public:
  Impl(EventLoop& loop, TransportOptions options, Handlers handlers)
      : loop_(loop),
        options_(std::move(options)),
        handlers_(std::move(handlers)),
        listener_(loop, [this](std::unique_ptr<Socket> socket) { accept(std::move(socket)); }) {}

 private:
  friend class PeerTransport;

  struct Accepted {
    Inbound info;
    std::shared_ptr<Connection> connection;
    bool established = false;
  };

  void dial(std::uint64_t peer, const std::vector<std::string>& addresses);
  void accept(std::unique_ptr<Socket> socket);
  void receive(ConnectionId id, std::string_view frame);
  void receive_partial_frame(ConnectionId id);
  void receive_hello(Accepted& accepted, std::string_view frame);
  void receive_announcement(Accepted& accepted, std::string_view announcement);
  void finish_handshake(Accepted& accepted);
  void send_reply(Accepted& accepted, const HelloReply& reply);
  std::expected<Access, std::string> admit(const Inbound& info) const;
  void member_connected(const Inbound& info);
  void fail(ConnectionId id, const Failure& failure);
  std::shared_ptr<Accepted> remove(ConnectionId id);

  EventLoop& loop_;
  const TransportOptions options_;
  const Handlers handlers_;
  const std::uint64_t instance_ = random_instance();
  std::string hello_payload_;
  std::map<std::uint64_t, std::unique_ptr<Dialer>> dialers_;
  ConnectionId last_id_ = 0;
  // Shared, so that a handler can close the connection that it is called for.
  std::map<ConnectionId, std::shared_ptr<Accepted>> inbound_;
  std::set<ConnectionId> unauthenticated_;
  std::set<ConnectionId> unflushed_;
  Listener listener_;
};

void PeerTransport::Impl::dial(std::uint64_t peer, const std::vector<std::string>& addresses) {
  Dialer::Handlers handlers;
  handlers.make_hello = [this, peer] {
    return Hello{options_.versions, options_.cluster, options_.self, peer,
                 instance_,         hello_payload_};
  };
  handlers.make_announcement = [this, peer](std::uint32_t version) {
    return handlers_.make_announcement ? handlers_.make_announcement(peer, version) : "";
  };
  handlers.on_connected = [this, peer](std::uint32_t version) {
    call_if_set(handlers_.on_connected, peer, version);
  };
  handlers.on_frame = [this, peer](std::string_view frame) {
    call_if_set(handlers_.on_reply, peer, frame);
  };
  handlers.on_failure = [this, peer](const Failure& failure) {
    call_if_set(handlers_.on_outbound_failure, peer, failure);
  };
  dialers_[peer] = std::make_unique<Dialer>(loop_, options_, addresses, std::move(handlers));
}

void PeerTransport::Impl::accept(std::unique_ptr<Socket> socket) {
  // The system assigns the lowest free descriptor, so its number tells how many are in use.
  if (socket->descriptor() >= options_.max_descriptor ||
      unauthenticated_.size() >= options_.max_unauthenticated) {
    if (unauthenticated_.empty()) return;
    fail(*unauthenticated_.begin(), {.reason = "too many unauthenticated connections"});
  }
  std::optional<TlsSession> tls;
  if (options_.tls) {
    TlsContext context = options_.tls();
    if (!context) return;
    try {
      tls = TlsSession::server(std::move(context));
    } catch (const std::bad_alloc&) {
      return;  // the peer dials again
    }
  }
  const ConnectionId id = ++last_id_;
  auto accepted = std::make_shared<Accepted>();
  accepted->info = {.id = id, .remote_address = to_string(socket->remote_address())};
  accepted->connection = std::make_shared<Connection>(
      loop_, options_, std::move(socket), std::move(tls),
      Connection::Handlers{[this, id](std::string_view frame) { receive(id, frame); },
                           [this, id](const Failure& failure) { fail(id, failure); },
                           [this, id] { receive_partial_frame(id); }});
  if (options_.tls && options_.accepts_plaintext) accepted->connection->accept_plaintext();
  inbound_.emplace(id, std::move(accepted));
  unauthenticated_.insert(id);
}

void PeerTransport::Impl::receive(ConnectionId id, std::string_view frame) {
  const std::shared_ptr<Accepted> accepted = inbound_.at(id);
  const std::uint32_t version = accepted->info.version;
  if (version == 0) return receive_hello(*accepted, frame);
  if (version >= announcement_version && frame.starts_with(announcement_prefix)) {
    return receive_announcement(*accepted, frame.substr(announcement_prefix.size()));
  }
  if (!accepted->established) return fail(id, {Failure::Kind::protocol, malformed_handshake});
  call_if_set(handlers_.on_frame, accepted->info, frame);
}

void PeerTransport::Impl::receive_partial_frame(ConnectionId id) {
  const std::shared_ptr<Accepted> accepted = inbound_.at(id);
  if (accepted->info.access != Access::member) return;
  call_if_set(handlers_.on_partial_frame, accepted->info);
}

void PeerTransport::Impl::receive_hello(Accepted& accepted, std::string_view frame) {
  Inbound& info = accepted.info;
  auto hello = decode_hello(frame);
  if (!hello) return fail(info.id, {Failure::Kind::protocol, malformed_handshake});
  info.hello = *std::move(hello);
  info.certificate_names = accepted.connection->certificate_names();
  const auto version = negotiate(info.hello.versions, options_.versions);
  if (!version) return send_reply(accepted, {.reason = version.error()});
  info.version = *version;
  if (info.version < announcement_version) return finish_handshake(accepted);
  send_reply(accepted, {.version = info.version, .instance = instance_});
}

void PeerTransport::Impl::receive_announcement(Accepted& accepted, std::string_view announcement) {
  Inbound& info = accepted.info;
  info.announcement = announcement;
  if (!accepted.established) return finish_handshake(accepted);
  const auto access = admit(info);
  if (!access) return fail(info.id, {Failure::Kind::rejected, access.error()});
  if (*access != info.access) remove(info.id);
}

void PeerTransport::Impl::finish_handshake(Accepted& accepted) {
  Inbound& info = accepted.info;
  const auto access = admit(info);
  if (!inbound_.contains(info.id)) return;
  if (!access) return send_reply(accepted, {.reason = access.error()});
  send_reply(accepted, {.version = info.version, .instance = instance_});
  info.access = *access;
  accepted.established = true;
  if (*access == Access::guest) {
    return accepted.connection->establish(max_handshake_bytes, max_handshake_bytes);
  }
  accepted.connection->establish(options_.max_frame_bytes, options_.max_queued_bytes);
  member_connected(info);
}

// A rejection also closes the connection.
void PeerTransport::Impl::send_reply(Accepted& accepted, const HelloReply& reply) {
  accepted.connection->send(encode(reply));
  accepted.connection->flush();
  if (reply.version == 0) fail(accepted.info.id, {Failure::Kind::rejected, reply.reason});
}

std::expected<Access, std::string> PeerTransport::Impl::admit(const Inbound& info) const {
  if (!handlers_.on_hello) return std::unexpected("this process accepts no peers");
  return handlers_.on_hello(info);
}

void PeerTransport::Impl::member_connected(const Inbound& info) {
  unauthenticated_.erase(info.id);
  const auto previous = std::ranges::find_if(inbound_, [&](const auto& entry) {
    const Inbound& other = entry.second->info;
    return other.id != info.id && other.access == Access::member &&
           other.hello.sender == info.hello.sender;
  });
  if (previous != inbound_.end()) fail(previous->first, {.reason = "replaced by a new connection"});
  if (const auto dialer = dialers_.find(info.hello.sender); dialer != dialers_.end()) {
    dialer->second->peer_seen(info.hello.instance);
  }
}

void PeerTransport::Impl::fail(ConnectionId id, const Failure& failure) {
  if (const auto removed = remove(id)) {
    call_if_set(handlers_.on_inbound_failure, removed->info, failure);
  }
}

auto PeerTransport::Impl::remove(ConnectionId id) -> std::shared_ptr<Accepted> {
  auto node = inbound_.extract(id);
  if (node.empty()) return nullptr;
  unauthenticated_.erase(id);
  node.mapped()->connection->close();
  return std::move(node.mapped());
}

PeerTransport::PeerTransport(EventLoop& loop, TransportOptions options, Handlers handlers)
    : impl_(std::make_unique<Impl>(loop, std::move(options), std::move(handlers))) {}

PeerTransport::~PeerTransport() = default;

std::expected<std::uint16_t, std::string> PeerTransport::listen(std::string_view address) {
  const auto parsed = parse_address(address);
  if (!parsed) return std::unexpected(parsed.error());
  const Resolved ips = impl_->options_.resolver(*parsed);
  if (!ips) return std::unexpected(ips.error());
  return listen(*ips);
}

std::expected<std::uint16_t, std::string> PeerTransport::listen(const std::vector<Address>& ips) {
  return impl_->listener_.listen(ips);
}

void PeerTransport::set_hello_payload(std::string payload) {
  impl_->hello_payload_ = std::move(payload);
}

void PeerTransport::update_announcements() {
  for (const auto& [peer, dialer] : impl_->dialers_) dialer->update_announcement();
}

void PeerTransport::set_peers(const Peers& peers) {
  std::erase_if(impl_->dialers_, [&](const auto& entry) {
    const auto peer = peers.find(entry.first);
    return peer == peers.end() || peer->second != entry.second->addresses();
  });
  for (const auto& [peer, addresses] : peers) {
    if (!impl_->dialers_.contains(peer)) impl_->dial(peer, addresses);
  }
}

bool PeerTransport::connected(std::uint64_t peer) const {
  const auto dialer = impl_->dialers_.find(peer);
  return dialer != impl_->dialers_.end() && dialer->second->connected();
}

bool PeerTransport::send(std::uint64_t peer, std::string_view head, std::string_view body) {
  const auto dialer = impl_->dialers_.find(peer);
  try {
    return dialer != impl_->dialers_.end() && dialer->second->send(head, body);
  } catch (const std::bad_alloc&) {
    return false;
  }
}

bool PeerTransport::send_reliably(std::uint64_t peer, std::string_view frame) {
  const auto dialer = impl_->dialers_.find(peer);
  return dialer != impl_->dialers_.end() && dialer->second->send_reliably(frame);
}

std::vector<std::uint64_t> PeerTransport::congested_peers() const {
  std::vector<std::uint64_t> peers;
  for (const auto& [peer, dialer] : impl_->dialers_) {
    if (dialer->congested()) peers.push_back(peer);
  }
  return peers;
}

bool PeerTransport::reply(ConnectionId connection, std::string_view head, std::string_view body) {
  const auto found = impl_->inbound_.find(connection);
  if (found == impl_->inbound_.end() || !found->second->established) return false;
  impl_->unflushed_.insert(connection);
  return found->second->connection->send(head, body);
}

void PeerTransport::flush() {
  for (const auto& [peer, dialer] : impl_->dialers_) dialer->flush();
  for (const ConnectionId id : impl_->unflushed_) {
    const auto found = impl_->inbound_.find(id);
    if (found != impl_->inbound_.end()) found->second->connection->flush();
  }
  impl_->unflushed_.clear();
}

void PeerTransport::close(ConnectionId connection) { impl_->remove(connection); }

}  // namespace raft::net
