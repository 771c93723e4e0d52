#pragma once
/// @file
/// Gives the HTTP server the TLS policy's context, as Asio's type.

#include <boost/asio/ssl/context.hpp>
#include <memory>
#include <utility>

#include "raftd/tls/tls_files.h"
#include "raftd/tls/tls_policy.h"

namespace raft::service {

/// Belongs to the listener's thread.
class HttpTls {
 public:
  explicit HttpTls(TlsFiles files) : files_(std::move(files)) { now(); }

  /// For the next connection; null without certificates.
  std::shared_ptr<boost::asio::ssl::context> now();

 private:
  TlsFiles files_;
  std::shared_ptr<TlsPolicy> policy_;
};

}  // namespace raft::service
