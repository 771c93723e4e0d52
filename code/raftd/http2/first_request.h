#pragma once
/// @file
/// Finds out whether a plaintext HTTP/2 client is one of gRPC's own libraries, which send nothing
/// but gRPC calls. Any other connection needs a relay that checks each request (status_rewriter.h).

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <string>

namespace raft::service {

/// Takes a non-blocking socket, and the bytes that gRPC must be given before any others.
using Http2Handler =
    std::function<void(boost::asio::ip::tcp::socket, std::string received, bool is_grpc_library)>;

/// Reads an HTTP/2 connection up to its first request at most, and calls `handler` on the socket's
/// thread. A client that first pings, or stays idle for five seconds, may go unrecognized.
/// @param max_streams  the limit that gRPC will announce
void check_first_request(boost::asio::ip::tcp::socket socket, std::uint32_t max_streams,
                         Http2Handler handler);

}  // namespace raft::service
