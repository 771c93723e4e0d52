#pragma once
/// @file
/// Length-prefixed frames between replicas, over TCP or mutual TLS (transport/handshake.h).
///
/// Each replica dials every peer and sends on that outbound connection, so a frame only goes to an
/// address that the sender knows, and TLS can verify it. Frames on one connection arrive in order.
/// Frames are lost when a connection fails or its queue is full, which Raft tolerates.

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/transport/event_loop.h"
#include "raft/transport/handshake.h"
#include "raft/transport/transport_options.h"

namespace raft::net {

/// Identifies an inbound connection. IDs start at 1 and are never reused.
using ConnectionId = std::uint64_t;

/// What an accepted inbound connection may do.
enum class Access : std::uint8_t {
  /// Uses the configured limits, and replaces the sender's previous connection.
  member,
  /// Keeps the small limits of the handshake, and counts as unauthenticated.
  guest,
};

/// An inbound connection.
struct Inbound {
  ConnectionId id = 0;
  std::string remote_address = {};
  /// The DNS names and IP addresses in its verified certificate. Nothing if none was requested.
  std::optional<std::vector<std::string>> certificate_names = {};
  Hello hello = {};
  std::uint32_t version = 0;  ///< the negotiated one
  Access access = Access::guest;
  std::string announcement = {};  ///< the dialer's latest; empty in version 1
};

/// Use it on the loop's thread, or while the loop is not running. Destroy it before the loop.
class PeerTransport {
 public:
  /// Called on the loop's thread, never from within a method of the transport. They may call any
  /// method except set_peers(). A frame is valid only during the call. Any handler may be empty.
  struct Handlers {
    /// Accepts a connection, or returns the reason to send to the dialer. It must check the hello's
    /// cluster and receiver. If empty, every connection is rejected. It is called again whenever
    /// the dialer's announcement changes, and the connection closes unless the result is the same.
    std::function<std::expected<Access, std::string>(const Inbound&)> on_hello = {};
    std::function<void(const Inbound&, std::string_view frame)> on_frame = {};
    /// Bytes have arrived from a member, and end within a frame. Called for each such read.
    std::function<void(const Inbound&)> on_partial_frame = {};
    /// An inbound connection has failed or was rejected, possibly before its hello.
    std::function<void(const Inbound&, const Failure&)> on_inbound_failure = {};

    /// Returns the announcement for a peer. Unlike the others, update_announcements() calls it too.
    std::function<std::string(std::uint64_t peer, std::uint32_t version)> make_announcement = {};
    std::function<void(std::uint64_t peer, std::uint32_t version)> on_connected = {};
    /// A frame that the peer sent with reply().
    std::function<void(std::uint64_t peer, std::string_view frame)> on_reply = {};
    /// An outbound connection or attempt has failed. Another attempt follows.
    std::function<void(std::uint64_t peer, const Failure&)> on_outbound_failure = {};
  };

  /// Each peer's ID and its addresses as HOST:PORT, in the order in which they are tried.
  using Peers = std::map<std::uint64_t, std::vector<std::string>>;

  /// Throws if the loop cannot get its file descriptors. Later, a lack of descriptors or threads
  /// only delays connections.
  PeerTransport(EventLoop& loop, TransportOptions options, Handlers handlers);
  /// Closes the ports and connections even if a forked child shares them. In such a child, it
  /// leaves them to the parent.
  ~PeerTransport();

  /// Listens on every local IP address of HOST:PORT. Blocks to resolve the name. Returns the port,
  /// or why it cannot.
  std::expected<std::uint16_t, std::string> listen(std::string_view address);
  /// The same for IP addresses with one port.
  std::expected<std::uint16_t, std::string> listen(const std::vector<Address>& ips);
  /// Sets the payload of later hellos. The whole hello must fit in max_handshake_bytes.
  void set_hello_payload(std::string payload);
  /// Sends a new announcement to each connected peer whose announcement has changed, before any
  /// later frame.
  void update_announcements();
  /// Dials peers that are new or have new addresses, and disconnects from those not listed.
  void set_peers(const Peers& peers);
  bool connected(std::uint64_t peer) const;

  /// Queues `head` and `body` as one frame, which must not be empty. Returns false if the frame was
  /// dropped because the peer is unknown or unreachable, its queue is full, or memory is short.
  bool send(std::uint64_t peer, std::string_view head, std::string_view body = {});
  /// Like send(), but with the much higher limit TransportOptions::max_reliable_bytes. If it throws
  /// std::bad_alloc, nothing is queued.
  bool send_reliably(std::uint64_t peer, std::string_view frame);
  /// The peers for which frames are waiting, because their links take no more for now.
  std::vector<std::uint64_t> congested_peers() const;
  /// Like send(), but on an inbound connection.
  bool reply(ConnectionId connection, std::string_view head, std::string_view body = {});
  /// Writes the queued frames, normally with one system call for each connection that has any.
  void flush();
  /// Closes an inbound connection without calling a handler.
  void close(ConnectionId connection);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace raft::net
