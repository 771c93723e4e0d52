#pragma once
/// @file
/// Checks at startup whether the gRPC library is exposed to endless headers (CVE-2023-33953).
///
/// `header_guard.cpp` depends on how the library was linked, so only a test at run time can tell
/// whether it is in effect.

#include <grpcpp/server.h>

#include <string_view>

namespace raft::service {

/// Whether this gRPC version, such as "1.51.1", lacks a limit on the total size of a header.
bool allows_endless_headers(std::string_view grpc_version);

/// Sends the running `server` a header in two frames over a socket pair, and returns whether it
/// closes the connection, as the header guard does. Blocks for a few milliseconds.
bool header_guard_is_active(grpc::Server& server);

}  // namespace raft::service
