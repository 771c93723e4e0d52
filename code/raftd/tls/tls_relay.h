#pragma once
/// @file
/// Copies bytes between a client's TLS connection and a Unix socket that gRPC serves as plaintext.
/// gRPC's own TLS cannot validate a reload, check a whole chain or report a rejected client.
/// A plaintext connection can use a relay too, for its check of each request (status_rewriter.h).

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <list>
#include <memory>
#include <string>
#include <string_view>

#include "raftd/tls/tls_stream.h"

namespace raft::service {

/// What gRPC cannot see of a client behind a relay.
struct RelayedClient {
  std::string name = {};  ///< as gRPC would name the TCP connection: "ipv4:10.0.0.7:41234"
  boost::asio::ip::tcp::endpoint address = {};
  std::uint16_t server_port = 0;
  std::string common_name = {};  ///< from its verified certificate; may be empty
  bool has_certificate = false;
};

/// Whether gRPC's name for a connection is that of a relay, which may have closed.
bool is_relay(std::string_view grpc_peer);
/// The client of an open relay, or null. Names are never reused. Thread-safe.
std::shared_ptr<const RelayedClient> relayed_client(std::string_view grpc_peer);
/// The same for gRPC's socket.
std::shared_ptr<const RelayedClient> relayed_client_at(int socket);

/// The threads that run the relays. Use it from one thread at a time.
class TlsRelays {
 public:
  TlsRelays();
  /// Gives the relays a moment to deliver what gRPC has written, and closes them.
  ~TlsRelays();
  TlsRelays(const TlsRelays&) = delete;
  TlsRelays& operator=(const TlsRelays&) = delete;

  /// Takes ownership of both sockets. A relay buffers at most 64 KiB in each direction. It ends
  /// when the client fails, or at most five seconds after either side has closed.
  /// @param socket    the client's, on which `tls` has completed its handshake or is null
  /// @param local     one end of a new, non-blocking socket pair. Give the other to gRPC afterward
  /// @param received  the bytes that have already been read from `socket`
  /// @return false if the system has no resources for it
  bool start(int socket, std::unique_ptr<TlsStream> tls, int local, RelayedClient client,
             std::string received = {});

 private:
  struct Worker;

  std::list<Worker> workers_;  // the first takes the next relay
};

}  // namespace raft::service
