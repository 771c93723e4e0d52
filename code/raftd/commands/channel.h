#pragma once
/// @file
/// A way to another member.

#include <grpcpp/channel.h>
#include <grpcpp/support/status.h>

#include <memory>
#include <string>

#include "raftd/tls/tls_files.h"

namespace raft::service {

/// @param address  "host:port"
/// @param tls      with certificates, both sides show theirs
std::shared_ptr<grpc::Channel> channel_to(const std::string& address, const TlsFiles& tls);

/// Why a call has failed, in one sentence.
std::string reason_of(const grpc::Status& status);

}  // namespace raft::service
