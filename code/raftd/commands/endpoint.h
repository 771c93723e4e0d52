#pragma once
/// @file
/// A member that a command of raftd asks for something, as any client would.

#include <grpcpp/channel.h>

#include <expected>
#include <memory>
#include <string>

#include "raftd/tls/tls_files.h"

namespace CLI {
class App;
}

namespace raft::service {

struct Endpoint {
  std::string url = "127.0.0.1:2379";  ///< the scheme may be left out
  TlsFiles tls = {};                   ///< what is shown there, and who is trusted
};

/// The options with which etcdctl is told the same.
void add_endpoint(CLI::App& command, Endpoint& endpoint);
/// @return or what is missing. Whether somebody is there is seen by the first call
std::expected<std::shared_ptr<grpc::Channel>, std::string> channel_to(const Endpoint& endpoint);

}  // namespace raft::service
