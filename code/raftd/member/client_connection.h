#pragma once
/// @file
/// What the driver knows about the connection on which a request has arrived.

namespace raft::member {

/// The defaults describe a request from the member's own host.
struct ClientConnection {
  bool remote = false;           ///< the client's address is not a loopback address
  bool has_certificate = false;  ///< a verified one, whether or not it names a user
  bool insecure = false;         ///< the operator has opened the port to anonymous remote clients
};

}  // namespace raft::member
