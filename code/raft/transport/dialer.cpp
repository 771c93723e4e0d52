#include "raft/transport/dialer.h"

#include <algorithm>
#include <cstdint>
#include <new>
#include <utility>

namespace raft::net {

Dialer::Dialer(EventLoop& loop, const TransportOptions& options, std::vector<std::string> addresses,
               Handlers handlers)
    : loop_(loop),
      options_(options),
      addresses_(std::move(addresses)),
      handlers_(std::move(handlers)),
      timer_(loop),
      backoff_(options.min_backoff) {
  start_attempt();
}

bool Dialer::send(std::string_view head, std::string_view body) {
  if (connected()) return connection_->send(head, body);
  return state_ != State::waiting && enqueue_frame(head, body, options_.max_queued_bytes, pending_);
}

bool Dialer::send_reliably(std::string_view frame) {
  const std::size_t limit = options_.max_reliable_bytes;
  if (connected()) return connection_->send_up_to(limit, frame, {});
  return state_ != State::waiting && enqueue_frame(frame, {}, limit, pending_);
}

void Dialer::flush() {
  if (connected()) connection_->flush();
}

void Dialer::update_announcement() {
  if (!connected() || !sent_announcement_) return;
  std::string latest = handlers_.make_announcement(version_);
  if (latest != *sent_announcement_) send_announcement(std::move(latest));
}

void Dialer::send_announcement(std::string announcement) {
  connection_->send_up_to(SIZE_MAX, announcement_prefix, announcement);
  sent_announcement_ = std::move(announcement);
}

// A handshake is never restarted, or two peers could keep interrupting each other.
void Dialer::peer_seen(std::uint64_t instance) {
  backoff_ = options_.min_backoff;
  if (connected() && instance != peer_instance_) {
    back_off({.reason = "the peer has restarted"});
  }
  // With several addresses, starting over could keep returning to one that does not respond.
  const bool is_last_address = ips_.empty() && next_name_ == addresses_.size();
  if (state_ == State::waiting || (state_ == State::connecting && is_last_address)) start_attempt();
}

// Continues from the timer, so that the caller never sees a handler run.
void Dialer::start_attempt() {
  disconnect();
  state_ = State::resolving;
  next_name_ = 0;
  ips_.clear();
  failure_.reset();
  timer_.start({}, [this] { try_next(); });
}

void Dialer::try_next() {
  if (!ips_.empty()) return connect_next_ip();
  if (next_name_ < addresses_.size()) return resolve_next_name();
  back_off(failure_.value_or(Failure{.reason = "the peer has no address"}));
}

void Dialer::resolve_next_name() {
  state_ = State::resolving;
  std::string_view name = addresses_[next_name_++];
  plaintext_ = name.starts_with(plaintext_prefix);
  if (plaintext_) name.remove_prefix(plaintext_prefix.size());
  const auto address = parse_address(name);
  if (!address) return address_failed({.reason = address.error()});
  host_ = address->host;
  lookup_ = std::make_unique<Lookup>(loop_, options_.resolver, *address,
                                     [this](const Resolved& resolved) {
                                       if (!resolved)
                                         return address_failed({.reason = resolved.error()});
                                       ips_.assign(resolved->begin(), resolved->end());
                                       try_next();
                                     });
}

void Dialer::connect_next_ip() {
  state_ = State::connecting;
  socket_ = std::make_unique<Socket>(loop_);
  socket_->connect(ips_.front(), [this](const std::optional<std::string>& error) {
    if (error) return address_failed({.reason = *error});
    start_handshake();
  });
  ips_.pop_front();
  timer_.start(options_.connect_timeout,
               [this] { address_failed({.reason = "connection timed out"}); });
}

void Dialer::start_handshake() {
  state_ = State::handshaking;
  timer_.cancel();
  failure_.reset();  // an address that accepts connections has the more informative error
  std::optional<TlsSession> tls;
  if (options_.tls && !plaintext_) {
    TlsContext context = options_.tls();
    if (!context) return address_failed({.reason = "no TLS certificate is available"});
    try {
      tls = TlsSession::client(std::move(context), host_);
    } catch (const std::bad_alloc&) {
      return address_failed({.reason = "not enough memory for a TLS session"});
    }
  }
  Connection::Handlers handlers;
  handlers.on_frame = [this](std::string_view frame) {
    connected() ? handlers_.on_frame(frame) : receive_reply(frame);
  };
  handlers.on_failure = [this](const Failure& failure) {
    connected() ? back_off(failure) : address_failed(failure);
  };
  connection_ = std::make_shared<Connection>(loop_, options_, std::move(socket_), std::move(tls),
                                             std::move(handlers));
  connection_->send(encode(handlers_.make_hello()));
  connection_->flush();
}

void Dialer::receive_reply(std::string_view frame) {
  const auto reply = decode_hello_reply(frame);
  if (reply && reply->version == 0) return address_failed({Failure::Kind::rejected, reply->reason});
  if (!reply || reply->version < options_.versions.min || reply->version > options_.versions.max) {
    return address_failed({Failure::Kind::protocol, "received a malformed handshake"});
  }
  version_ = reply->version;
  if (version_ >= announcement_version && !sent_announcement_) {
    send_announcement(handlers_.make_announcement(version_));
    return connection_->flush();
  }
  state_ = State::connected;
  peer_instance_ = reply->instance;
  backoff_ = options_.min_backoff;
  connection_->establish(options_.max_frame_bytes, options_.max_queued_bytes);
  update_announcement();  // the pending frames may depend on a newer one
  connection_->send_framed(std::exchange(pending_, {}));
  connection_->flush();
  handlers_.on_connected(reply->version);
}

void Dialer::address_failed(const Failure& failure) {
  if (!failure_) failure_ = failure;
  disconnect();
  try_next();
}

void Dialer::back_off(const Failure& failure) {
  disconnect();
  state_ = State::waiting;
  std::string().swap(pending_);
  timer_.start(backoff_, [this] { start_attempt(); });
  backoff_ = std::min(2 * backoff_, options_.max_backoff);
  handlers_.on_failure(failure);
}

void Dialer::disconnect() {
  timer_.cancel();
  lookup_.reset();
  socket_.reset();
  sent_announcement_.reset();
  if (connection_) std::exchange(connection_, nullptr)->close();
}

}  // namespace raft::net
