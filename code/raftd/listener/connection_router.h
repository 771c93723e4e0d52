#pragma once
/// @file
/// Waits for the first bytes of a new connection and passes it to the server for its protocol.

#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <functional>
#include <memory>

#include "raftd/listener/client_protocol.h"
#include "raftd/tls/tls_policy.h"
#include "raftd/tls/tls_stream.h"

namespace raft::service {

using RouteHandler = std::function<void(boost::asio::ip::tcp::socket, ClientProtocol)>;

/// Calls `handler` on the socket's thread as soon as the protocol is known. No byte is consumed.
/// If the client disconnects or `timeout` passes first, closes the socket instead.
void route_connection(boost::asio::ip::tcp::socket socket, std::chrono::milliseconds timeout,
                      RouteHandler handler);

using TlsRouteHandler =
    std::function<void(boost::asio::ip::tcp::socket, std::unique_ptr<TlsStream>, ClientProtocol)>;

/// The same after a TLS handshake, by the negotiated protocol or else the first decrypted bytes. A
/// client that is still silent after `timeout` counts as HTTP. `policy` must outlive the socket.
void route_tls_connection(boost::asio::ip::tcp::socket socket, const TlsPolicy& policy, Http2 http2,
                          std::chrono::milliseconds timeout, TlsRouteHandler handler);

}  // namespace raft::service
