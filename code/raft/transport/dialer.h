#pragma once
/// @file
/// The outbound connection to one peer, which is reopened whenever it fails.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/transport/connection.h"
#include "raft/transport/handshake.h"
#include "raft/transport/resolver.h"
#include "raft/transport/socket.h"
#include "raft/transport/transport_options.h"

namespace raft::net {

/// Each attempt resolves the peer's names again and tries every IP address in order. Belongs to the
/// loop's thread.
class Dialer {
 public:
  /// None of these may destroy the dialer.
  struct Handlers {
    std::function<Hello()> make_hello = {};
    std::function<std::string(std::uint32_t version)> make_announcement = {};
    std::function<void(std::uint32_t version)> on_connected = {};
    std::function<void(std::string_view)> on_frame = {};
    std::function<void(const Failure&)> on_failure = {};
  };

  /// Starts the first attempt. `options` must outlive the dialer.
  Dialer(EventLoop& loop, const TransportOptions& options, std::vector<std::string> addresses,
         Handlers handlers);

  const std::vector<std::string>& addresses() const { return addresses_; }
  bool connected() const { return state_ == State::connected; }

  /// Queues a frame, also during an attempt. Returns false between attempts or if the queue is
  /// full.
  bool send(std::string_view head, std::string_view body);
  /// Like send(), even if the queue is full.
  bool send_reliably(std::string_view frame);
  bool congested() const { return connected() && connection_->congested(); }
  void flush();
  /// Queues the announcement if it has changed, even if the queue is full.
  void update_announcement();
  /// The peer has connected to us, so it is up. Skips the backoff, and replaces a connection to an
  /// earlier instance of the peer.
  void peer_seen(std::uint64_t instance);

 private:
  enum class State : std::uint8_t { waiting, resolving, connecting, handshaking, connected };

  void start_attempt();
  void try_next();
  void resolve_next_name();
  void connect_next_ip();
  void start_handshake();
  void receive_reply(std::string_view frame);
  void send_announcement(std::string announcement);
  void address_failed(const Failure& failure);
  void back_off(const Failure& failure);
  void disconnect();

  EventLoop& loop_;
  const TransportOptions& options_;
  std::vector<std::string> addresses_;
  Handlers handlers_;
  State state_ = State::waiting;
  Timer timer_;  // the backoff or the connect timeout
  std::chrono::milliseconds backoff_;

  // The current attempt.
  std::size_t next_name_ = 0;
  std::string host_;
  bool plaintext_ = false;
  std::deque<Address> ips_;
  std::optional<Failure> failure_;  // the most informative one so far
  std::string pending_;             // frames to send once connected
  std::unique_ptr<Lookup> lookup_;
  std::unique_ptr<Socket> socket_;
  std::shared_ptr<Connection> connection_;
  std::optional<std::string> sent_announcement_;  // the latest on this connection
  std::uint32_t version_ = 0;
  std::uint64_t peer_instance_ = 0;
};

}  // namespace raft::net
