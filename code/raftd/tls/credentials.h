#pragma once
/// @file
/// Credentials for gRPC's own TLS, which the commands use as clients. `raftd`'s ports use
/// raftd/tls/tls_policy.h instead.

#include <grpcpp/security/credentials.h>
#include <grpcpp/security/server_credentials.h>

#include <memory>

#include "raftd/tls/tls_files.h"

namespace raft::service {

/// For a port at which others call; without files, nobody is asked anything.
std::shared_ptr<grpc::ServerCredentials> server_credentials(const TlsFiles& files);
/// For calls to others, who must be who their address says.
std::shared_ptr<grpc::ChannelCredentials> channel_credentials(const TlsFiles& files);

}  // namespace raft::service
