#pragma once
/// @file
/// How the client port passes an HTTP connection to the HTTP server.

#include <functional>
#include <memory>

namespace raft::service {

class TlsStream;

/// Takes ownership of a connected socket from which nothing has been read. `over_limit` is as in
/// `Acceptor::Handler`. Thread-safe.
struct HttpHandoff : std::function<void(int socket, bool over_limit)> {
  using function::function;

  /// The same for a socket on which `tls` has completed its handshake.
  std::function<void(int socket, std::unique_ptr<TlsStream> tls, bool over_limit)> after_handshake;
};

}  // namespace raft::service
