#pragma once
/// @file
/// A replica's TLS context, which its own thread keeps current.

#include <chrono>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/net/tls.h"

namespace raft::net {

class TlsReloader;

/// After load(), only the replica's thread may use this object and its provider.
class ReplicaTls {
 public:
  /// Without files, the provider is empty and poll() does nothing.
  static std::expected<ReplicaTls, std::string> load(std::optional<TlsCertificates> files);

  TlsProvider provider() const;

  /// Call it at each tick. It reloads the files when that is due, and returns the lines to log.
  std::vector<std::string> poll();

 private:
  std::shared_ptr<TlsReloader> reloader_;
  std::chrono::steady_clock::time_point next_reload_;
};

}  // namespace raft::net
