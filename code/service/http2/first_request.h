#pragma once
/// @file
/// Keeps plaintext HTTP/2 clients that are not gRPC clients away from gRPC (see request_scanner.h).
/// gRPC reads and writes such a socket itself, so only the first request can be checked.

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <string>

namespace raft::service {

/// Takes a non-blocking socket, and the bytes that gRPC must be given before it reads from it.
using GrpcHandler = std::function<void(boost::asio::ip::tcp::socket, std::string received)>;

/// Reads an HTTP/2 connection up to its first request. Responds with status 415 and closes it,
/// unless that is a gRPC call. Otherwise calls `handler` on the socket's thread, and also if the
/// client pings or stays idle for five seconds.
/// @param max_streams  the limit that gRPC will announce
void check_first_request(boost::asio::ip::tcp::socket socket, std::uint32_t max_streams,
                         GrpcHandler handler);

}  // namespace raft::service
