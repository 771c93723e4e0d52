#pragma once
/// @file
/// Lets gRPC's own threads encrypt a connection whose handshake `raftd` has done. Compared with a
/// relay (service/tls/tls_relay.h), this saves two files, and two wake-ups per request.
///
/// gRPC has no public way to do this. Like the header guard, it relies on private names of gRPC
/// 1.51 and on dynamic linking, so the relay remains for other builds.

#include <grpcpp/resource_quota.h>
#include <grpcpp/server_builder.h>

#include <memory>

#include "service/tls/tls_relay.h"
#include "service/tls/tls_stream.h"

namespace raft::service {

/// Tests whether serve_tls_endpoint() works with this library. `grpc` must have started.
bool supports_tls_endpoints(grpc::experimental::ExternalConnectionAcceptor& grpc);

/// Gives gRPC the non-blocking `socket`, on which `tls` has completed its handshake. Afterward,
/// relayed_client() finds `client`. The connection's buffers count toward `quota`. Thread-safe.
void serve_tls_endpoint(grpc::experimental::ExternalConnectionAcceptor& grpc,
                        const grpc::ResourceQuota& quota, int socket,
                        std::unique_ptr<TlsStream> tls, RelayedClient client);

}  // namespace raft::service
