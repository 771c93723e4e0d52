#pragma once
/// @file
/// Keeps a TLS context current while its files are renewed, for the library and for `raftd`.

#include <chrono>
#include <expected>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "raft/net/tls.h"
#include "raft/transport/certificate_dates.h"
#include "raft/transport/pem.h"
#include "raft/transport/tls_context.h"

namespace raft::net {

/// How often the owner of a TlsReloader calls reload().
inline constexpr std::chrono::seconds tls_reload_interval{1};

/// The key pair and the trusted CAs are validated separately, so that a bad file does not delay the
/// other. If one is invalid, its last good version stays in use, and the reason is reported once.
/// Not thread-safe.
class TlsReloader {
 public:
  using Result = std::expected<void, std::string>;
  using Time = CertificateDates::Time;

  struct Options {
    TlsCertificates files = {};
    CertificateOptionNames option_names = {};
    std::string side = "peer";  ///< whose connections these files secure, for messages
    std::function<std::expected<TlsContext, std::string>(const TlsCertificates&, const TlsPem&)>
        make_context = make_tls_context;
    /// Receives the key's path, and can reject a changed key pair. May be empty.
    std::function<Result(const std::string&)> check_key = {};
  };

  struct LogLine {
    std::string text = {};
    bool warning = false;
  };

  /// Accepts an expired certificate, because a renewed one will replace it.
  static std::expected<TlsReloader, std::string> load(Options options);

  /// Reads the files, parses those that changed, and returns the lines to log, which include the
  /// warnings about certificates that expire soon.
  /// @param other_files  the outcome of reloading any further files, to be reported with these
  std::vector<LogLine> reload(Time now, const Result& other_files = {});

  /// For the next connection. Never null.
  const TlsContext& context() const { return current_.context.value(); }
  /// Whether the last reload() rejected a file, or found that an expired chain is in use.
  bool failed() const { return !error_.empty(); }

 private:
  struct Version {
    TlsPem pem;
    std::expected<TlsContext, std::string> context;
    CertificateDates dates;
  };
  enum class Part : bool { key_pair, trusted_ca };

  TlsReloader(Options options, TlsPem pem);

  Version parse(TlsPem pem) const;
  Result reload_key_pair(Time now, std::vector<LogLine>& lines);
  Result reload_trusted_ca(Time now, std::vector<LogLine>& lines);
  Result replace(Part part, TlsPem pem, Time now, std::vector<LogLine>& lines);
  void report(std::string error, Time now, std::vector<LogLine>& lines);
  void warn_of_expiry(Time now, std::vector<LogLine>& lines);

  Options options_;
  Version current_;
  std::map<Part, Version> rejected_;    // so that a bad file is not parsed every second
  std::string error_;                   // the last one that was reported
  std::map<std::string, Time> warned_;  // when each current expiry warning was last reported
};

}  // namespace raft::net
