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

#include "raftd/tls/certificate_dates.h"
#include "raftd/tls/tls_context.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

/// Reads the files of one side every second, on its own thread. The key pair, the trusted CAs and
/// each revocation list are validated separately, so a bad file does not delay a revocation. If one
/// is invalid, its last good version stays in use, and the reason is logged once. Thread-safe.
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
  using Result = std::expected<void, std::string>;

  TlsPolicy(TlsFiles files, TlsSide side);

  Result load();
  void reload();
  Result reload_key_pair();
  Result reload_trusted();
  Result replace(TlsPem pem, bool trusted_changed);
  Result check_dates() const;

  const TlsFiles files_;
  const TlsSide side_;
  const std::shared_ptr<CallerRules> rules_;
  std::atomic<bool> failed_ = false;
  mutable std::mutex mutex_;  // guards `context_`
  TlsContext context_;
  // After the first load, these three belong to the thread.
  TlsPem pem_;
  CertificateDates dates_;
  std::string error_;
  std::jthread thread_;
};

/// Logs why a connection from `address` failed in TLS: for each side, one warning every ten
/// seconds, or every failure at the debug level. Thread-safe.
void log_tls_failure(TlsSide side, std::string_view address, std::string_view reason);

}  // namespace raft::service
