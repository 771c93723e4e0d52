#pragma once
/// @file
/// What raftd is told when it is started. Where etcd has the same, the option has etcd's name.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "raftd/base/log_line.h"
#include "raftd/datadir/member_settings.h"
#include "raftd/listener/client_limits.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

struct Options {
  MemberSettings member = {};
  TlsFiles client_tls = {};             ///< of clients
  TlsFiles http_tls = {};               ///< of those who speak HTTP
  std::uint32_t self_signed_years = 1;  ///< how long such a certificate is good for
  ClientLimits limits = {};
  std::vector<std::string> client_addresses = {};   ///< "127.0.0.1:2379": where clients are heard
  std::vector<std::string> http_addresses = {};     ///< likewise, over HTTP; none: nowhere
  std::vector<std::string> peer_addresses = {};     ///< likewise, for the other members
  std::vector<std::string> metrics_addresses = {};  ///< for metrics and health checks only
  std::vector<std::string> metrics_tls_addresses = {};  ///< likewise, with `client_tls`
  bool instrumented = true;                             ///< false for --metrics minimal
  Gravity log_level = Gravity::info;
  LogFormat log_format = LogFormat::text;
  bool insecure = false;             ///< other hosts need no TLS and no credentials
  bool leaves_lost_cluster = false;  ///< see new_beginning.h
  bool certificate_users = false;    ///< --client-cert-auth
  bool has_initial_cluster = false;  ///< `member.book` comes from --initial-cluster

  std::vector<std::string> log_outputs = {};  ///< see base/log_outputs.h
  std::vector<std::string> warnings = {};     ///< about the options, to be logged at startup

  /// The http:// URLs beside https:// ones. The other lists use `client_tls` and `http_tls`.
  std::vector<std::string> plaintext_client_addresses = {};
  std::vector<std::string> plaintext_http_addresses = {};
  /// --listen-client-http-urls names an https:// URL. The default HTTP port does not count.
  bool http_has_own_tls_port = false;

  std::optional<std::int64_t> revision_bump = {};  ///< for --force-new-cluster; none: a safe one
  std::string etcd_directory = {};                 ///< see LoadedConfig
};

/// Reads the command line, and what stands elsewhere (app/load_config.h). What there is to
/// say about it is printed, and then the exit code comes instead: 0 if help was asked for, or what
/// the options are ("check-config" as the first word), 2 if something is wrong.
std::expected<Options, int> options_in(int count, char** words);

}  // namespace raft::service
