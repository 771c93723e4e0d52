#pragma once
/// @file
/// The one source of TLS contexts for gRPC, HTTP and peers, and the reloading of their files.

#include <atomic>
#include <expected>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

#include "raft/transport/tls_reloader.h"
#include "raftd/tls/tls_context.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

/// Runs a net::TlsReloader for one side on its own thread, and reloads the revocation lists. Each
/// list is validated separately, so a bad file does not delay a revocation. Thread-safe.
class TlsPolicy {
 public:
  /// Returns the policy that all ports with these files share, or why they cannot be loaded. The
  /// first load accepts an expired certificate, because a renewed one will replace it.
  static std::expected<std::shared_ptr<TlsPolicy>, std::string> shared(const TlsFiles& files,
                                                                       TlsSide side);
  /// Whether a policy of this side rejects one of its files, or uses an expired chain.
  static bool reload_failed(TlsSide side);

  /// For the next connection. Never null.
  TlsContext context() const;

 private:
  TlsPolicy(TlsFiles files, TlsSide side, std::shared_ptr<CallerRules> rules,
            net::TlsReloader reloader);

  void reload();

  const TlsFiles files_;
  const TlsSide side_;
  const std::shared_ptr<CallerRules> rules_;
  net::TlsReloader reloader_;  // after the constructor, it belongs to the thread
  std::atomic<bool> failed_ = false;
  mutable std::mutex mutex_;  // guards `context_`
  TlsContext context_;
  std::jthread thread_;
};

/// Logs why a connection from `address` failed in TLS: for each side, one warning every ten
/// seconds, or every failure at the debug level. Thread-safe.
void log_tls_failure(TlsSide side, std::string_view address, std::string_view reason);

}  // namespace raft::service
