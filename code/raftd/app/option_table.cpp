#include "raftd/app/option_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "analysis/text/nearest_word.h"
#include "analysis/text/readable.h"

namespace raft::service {
namespace {

using namespace option_value;

constexpr std::string_view experimental_prefix = "experimental-";

void add_group(OptionTable& table, std::string_view group, OptionTable rows) {
  for (OptionSpec& row : rows) {
    row.group = group;
    table.push_back(std::move(row));
  }
}

OptionTable member_rows(Config& c) {
  return {
      {"config-file", text(c.config_file, "FILE"), "YAML file with more options"},
      {"name", text(c.name, "NAME"), "Name of this member in --initial-cluster"},
      {"data-dir", text(c.data_dir, "DIR"), "Directory for the write-ahead log and snapshots",
       Naming::etcd, "NAME.raft"},
      {"listen-client-urls", urls(c.listen_client_urls),
       "URLs to listen on for gRPC and HTTP clients", Naming::etcd, "http://127.0.0.1:2379"},
      {"listen-client-http-urls", urls(c.listen_client_http_urls, "none"),
       "Additional URLs to listen on for HTTP clients only, or 'none'", Naming::etcd,
       "the port below the first client port"},
      {"advertise-client-urls", urls(c.advertise_client_urls),
       "Client URLs to publish in the member list", Naming::etcd, "--listen-client-urls"},
      {"listen-peer-urls", urls(c.listen_peer_urls), "URLs to listen on for other members",
       Naming::etcd, "http://127.0.0.1:2380"},
  };
}

OptionTable clustering_rows(Config& c) {
  return {
      {"initial-cluster", members(c.initial_cluster),
       "Names and peer URLs of all members. A new cluster forms once all of them have connected",
       Naming::etcd, "this member alone"},
      {"initial-advertise-peer-urls", urls(c.initial_advertise_peer_urls),
       "Peer URLs of this member if --initial-cluster is not set", Naming::etcd,
       "--listen-peer-urls"},
      {"initial-cluster-state", choice(c.initial_cluster_state, {"new", "existing"}),
       "Create a cluster, or join one after 'etcdctl member add'"},
      {"initial-cluster-token", text(c.initial_cluster_token, "TEXT"),
       "Text that distinguishes this cluster from others with the same URLs"},
      {"heartbeat-interval", number(c.heartbeat_interval, "MS", 10, 10'000),
       "Time between the leader's heartbeats, in milliseconds"},
      {"election-timeout", number(c.election_timeout, "MS", 50, 100'000),
       "Time without a heartbeat before a follower starts an election, in milliseconds. It must be "
       "at least five heartbeat intervals"},
  };
}

OptionTable storage_rows(Config& c) {
  return {
      {"quota-backend-bytes", limit(c.quota_backend_bytes, "BYTES", Negative::is_unlimited),
       "Store size at which the NOSPACE alarm is raised and puts are rejected. 0 selects the "
       "default, and a negative value disables the quota"},
      {"auto-compaction-mode", choice(c.auto_compaction_mode, {"periodic", "revision"}),
       "Whether --auto-compaction-retention is a time or a number of revisions"},
      {"auto-compaction-retention", number_or_duration(c.auto_compaction_retention),
       "History to keep when compacting automatically. In periodic mode, a number without a unit "
       "means hours. 0 disables automatic compaction"},
      {"snapshot-count", limit(c.snapshot_count, "N"),
       "Number of applied log entries between snapshots"},
      {"corrupt-check-time", duration(c.corrupt_check_time),
       "Time between comparisons of the members' stores. A mismatch raises the CORRUPT alarm. 0 "
       "disables the check",
       Naming::experimental},
  };
}

OptionTable client_rows(Config& c) {
  constexpr auto unbounded = std::numeric_limits<std::uint32_t>::max();
  return {
      {"max-request-bytes", number(c.max_request_bytes, "BYTES", 1024, 64 << 20),
       "Maximum size of a request"},
      {"max-txn-ops", number(c.max_txn_ops, "N", 1, unbounded, Zero::is_default),
       "Maximum number of operations in a transaction"},
      {"max-concurrent-streams",
       number(c.max_concurrent_streams, "N", 1, unbounded, Zero::is_default),
       "Maximum number of open gRPC calls on one connection"},
      {"grpc-keepalive-interval", duration(c.grpc_keepalive_interval),
       "Ping a client after its connection has been idle for this long. 0 disables pings"},
      {"grpc-keepalive-timeout", duration(c.grpc_keepalive_timeout),
       "Close a connection whose ping is unanswered for this long. 0 disables pings"},
      {"grpc-keepalive-min-time", duration(c.grpc_keepalive_min_time),
       "Disconnect a client that sends pings at shorter intervals than this"},
      {"watch-progress-notify-interval", duration(c.watch_progress_notify_interval),
       "Time between progress notifications on an idle watch that requests them. 0 selects the "
       "default",
       Naming::experimental},
  };
}

OptionTable authentication_rows(Config& c) {
  return {
      {"auth-token", list(c.auth_token, "TYPE"),
       "Token type: 'simple', or 'jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=10m'"},
      {"auth-token-ttl", number(c.auth_token_ttl, "SECONDS", 2, 100'000'000, Zero::is_default),
       "Time after which an unused simple token expires"},
      {"bcrypt-cost", number(c.bcrypt_cost, "N", 4, 31, Zero::is_default),
       "Cost of hashing a password. Each step doubles the time"},
  };
}

OptionTable monitoring_rows(Config& c) {
  return {
      {"listen-metrics-urls", urls(c.listen_metrics_urls),
       "Additional URLs that serve only metrics and health checks"},
      {"metrics", choice(c.metrics, {"basic", "extensive", "minimal"}),
       "Metrics to export. 'basic' and 'extensive' export all; 'minimal' omits those of requests, "
       "disk and peers"},
      {"log-level", log_level(c.log_level),
       "Lowest severity to log. 'panic' and 'fatal' are the same as 'error'"},
      {"log-format", choice(c.log_format, {"text", "json", "console"}),
       "Format of log lines. 'console' is the same as 'text'"},
      {"log-outputs", list(c.log_outputs, "TARGETS"),
       "Where to write the log: 'stderr', 'stdout' or files to append to. 'default' and "
       "'systemd/journal' mean 'stderr'"},
      {"trace", text(c.trace, "DIR"),
       "Record Raft events in this directory, for 'raft judge' and 'raft trace --merge'",
       Naming::raftd},
  };
}

OptionTable unsafe_rows(Config& c) {
  return {
      {"insecure", boolean(c.insecure),
       "Serve anonymous clients on other hosts, and listen on addresses other than loopback "
       "without TLS or with a self-signed certificate. Any host that can reach the ports can then "
       "read and write all data",
       Naming::raftd},
      {"force-new-cluster", boolean(c.force_new_cluster),
       "Restart as a one-member cluster after a permanent loss of quorum. Writes that this member "
       "did not receive are lost. Accepted only on the command line"},
      {"bump-revision", text(c.bump_revision, "N"),
       "Amount that --force-new-cluster adds to the revision. With 0, it keeps the history, but "
       "revisions can repeat and watchers can miss writes",
       Naming::raftd, "a safe amount from the clock"},
  };
}

OptionTable client_tls_rows(TlsOptions& tls) {
  return {
      {"cert-file", text(tls.clients.certificate, "FILE"),
       "Server certificate for the client URLs that use https"},
      {"key-file", text(tls.clients.key, "FILE"),
       "Private key for --cert-file. It must not be world-readable"},
      {"trusted-ca-file", text(tls.clients.trusted, "FILE"),
       "Require client certificates that are signed by a CA in this file"},
      {"client-cert-auth", boolean(tls.clients.both_sides),
       "Require client certificates, and use their common names as user names"},
      {"client-cert-allowed-cn", list(tls.client_names, "NAMES"),
       "Accept only client certificates with one of these common names", Naming::raftd},
      {"client-cert-allowed-hostname", list(tls.client_hosts, "HOSTS"),
       "Accept only client certificates that are valid for one of these hosts"},
      {"client-crl-file", text(tls.clients.revoked_file, "FILE"),
       "Revocation list (CRL) for client certificates"},
      {"crl-dir", text(tls.clients.revoked, "DIR"),
       "Directory of revocation lists for client certificates", Naming::raftd},
      {"auto-tls", boolean(tls.self_signed_for_clients),
       "Generate a self-signed certificate if --cert-file is not set. Traffic is encrypted, but "
       "clients cannot verify the server"},
  };
}

OptionTable peer_tls_rows(TlsOptions& tls) {
  return {
      {"peer-cert-file", text(tls.peers.certificate, "FILE"),
       "Certificate for incoming and outgoing peer connections, for peer URLs that use https"},
      {"peer-key-file", text(tls.peers.key, "FILE"),
       "Private key for --peer-cert-file. It must not be world-readable"},
      {"peer-trusted-ca-file", text(tls.peers.trusted, "FILE"),
       "CAs that sign the members' certificates. Required with --peer-cert-file"},
      {"peer-cert-allowed-cn", list(tls.peer_names, "NAMES"),
       "Accept only peer certificates with one of these common names"},
      {"peer-cert-allowed-hostname", list(tls.peer_hosts, "HOSTS"),
       "Accept only peer certificates that are valid for one of these hosts"},
      {"peer-crl-file", text(tls.peers.revoked_file, "FILE"),
       "Revocation list (CRL) for peer certificates"},
      {"peer-crl-dir", text(tls.peers.revoked, "DIR"),
       "Directory of revocation lists for peer certificates", Naming::raftd},
      {"peer-auto-tls", boolean(tls.self_signed_for_peers),
       "Generate a self-signed certificate if --peer-cert-file is not set. Traffic is encrypted, "
       "but peers are not authenticated"},
  };
}

OptionTable shared_tls_rows(TlsOptions& tls) {
  return {
      {"tls-min-version", choice(tls.versions.lowest, {"TLS1.2", "TLS1.3"}),
       "Lowest TLS version to accept"},
      {"tls-max-version", choice(tls.versions.highest, {"TLS1.2", "TLS1.3"}),
       "Highest TLS version to accept", Naming::etcd, "TLS1.3"},
      {"cipher-suites", list(tls.versions.cipher_suites, "SUITES"),
       "Cipher suites for TLS 1.2, such as TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"},
      {"self-signed-cert-validity", number(tls.years, "YEARS", 1, 100, Zero::is_default),
       "Lifetime of the certificates from --auto-tls and --peer-auto-tls"},
  };
}

}  // namespace

std::vector<std::string> OptionSpec::names() const {
  std::vector<std::string> all = {std::string(name)};
  if (naming == Naming::experimental) all.push_back(std::string(experimental_prefix).append(name));
  return all;
}

OptionTable option_table(Config& config) {
  OptionTable table;
  add_group(table, "Member", member_rows(config));
  add_group(table, "Clustering", clustering_rows(config));
  add_group(table, "Storage and compaction", storage_rows(config));
  add_group(table, "Client requests", client_rows(config));
  add_group(table, "Client TLS", client_tls_rows(config.tls));
  add_group(table, "Peer TLS", peer_tls_rows(config.tls));
  add_group(table, "Client and peer TLS", shared_tls_rows(config.tls));
  add_group(table, "Authentication", authentication_rows(config));
  add_group(table, "Monitoring and logging", monitoring_rows(config));
  add_group(table, "Unsafe options", unsafe_rows(config));
  for (OptionSpec& row : unsupported_option_table()) table.push_back(std::move(row));
  return table;
}

const OptionSpec* find_option(const OptionTable& table, std::string_view name) {
  const auto found = std::ranges::find_if(table, [&](const OptionSpec& option) {
    return option.name == name ||
           (option.naming == Naming::experimental && name.starts_with(experimental_prefix) &&
            name.substr(experimental_prefix.size()) == option.name);
  });
  return found == table.end() ? nullptr : &*found;
}

std::string unknown_option(const OptionTable& table, std::string_view prefix,
                           std::string_view name) {
  std::string with_dashes(name);
  std::ranges::replace(with_dashes, '_', '-');
  std::vector<std::string_view> names;
  for (const OptionSpec& option : table) names.push_back(option.name);
  const std::string_view nearest = nearest_word(with_dashes, names);
  return fmt::format("unknown option '{}{}'{}", prefix, shortened(readable(name), 60),
                     nearest.empty() ? "" : fmt::format("; did you mean '{}{}'?", prefix, nearest));
}

}  // namespace raft::service
