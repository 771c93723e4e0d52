#include "raftd/app/options.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <limits>
#include <memory>
#include <string_view>
#include <system_error>
#include <utility>

#include "analysis/text/parse_integer.h"
#include "analysis/text/readable.h"
#include "raftd/app/config.h"
#include "raftd/app/load_config.h"
#include "raftd/app/option_help.h"
#include "raftd/app/option_table.h"
#include "raftd/base/duration.h"
#include "raftd/listener/listen_urls.h"
#include "raftd/tls/tls_context.h"

namespace raft::service {
namespace {

// An error names the options at fault as flags, so that with_sources() can find them.
using Checked = std::expected<void, std::string>;

// ---- TLS

// `prefix` is "--" or "--peer-".
Checked check_key_pair(const TlsFiles& files, std::string_view prefix) {
  if (files.used() && files.key.empty()) {
    return std::unexpected(fmt::format("{0}cert-file requires {0}key-file", prefix));
  }
  if (!files.used() && !files.key.empty()) {
    return std::unexpected(fmt::format("{0}key-file requires {0}cert-file", prefix));
  }

  for (const auto& [name, path] :
       {std::pair("cert-file", files.certificate), std::pair("key-file", files.key),
        std::pair("trusted-ca-file", files.trusted)}) {
    if (path.empty() || ::access(path.c_str(), R_OK) == 0) continue;
    const std::string reason = std::generic_category().message(errno);
    return std::unexpected(fmt::format("{}{}: cannot read {}: {}", prefix, name, path, reason));
  }
  return {};
}

// Without these warnings, an operator could believe that a port checks certificates.
void warn_of_unused_tls_options(const OptionTable& table, const LoadedConfig& loaded,
                                Options& options) {
  const bool clients = options.client_tls.used();
  const TlsFiles& peers = options.member.peer_tls;
  for (const auto& [name, used] :
       {std::pair("trusted-ca-file", clients), std::pair("client-cert-auth", clients),
        std::pair("peer-trusted-ca-file", peers.used() && !peers.self_signed),
        std::pair("peer-client-cert-auth", peers.used() && !peers.self_signed),
        std::pair("client-cert-allowed-cn", clients), std::pair("client-crl-file", clients),
        std::pair("client-cert-allowed-hostname", clients), std::pair("crl-dir", clients)}) {
    const std::string value = find_option(table, name)->value.get();
    if (used || value.empty() || value == "false") continue;
    const char* const side = std::string_view(name).starts_with("peer-") ? "peer-" : "";
    options.warnings.push_back(with_sources(
        fmt::format("--{} has no effect without --{}cert-file", name, side), table, loaded));
  }
}

// A member still starts with an expired certificate, because it reloads a renewed one. The check
// fails, because a restart would close the connections that still work.
Checked check_certificate_dates(Options& options, bool strict) {
  const auto now = net::CertificateDates::now();
  for (const auto& [side, files] : {std::pair(TlsSide::client, &options.client_tls),
                                    std::pair(TlsSide::peer, &options.member.peer_tls)}) {
    const auto pem = net::read_pem_files(context_files(*files));
    if (!pem) continue;  // this side has no certificate, or has yet to sign its own
    const net::CertificateDates dates(context_files(*files), *pem, dated_options(*files, side));
    for (const net::DateProblem& problem : dates.problems(now)) {
      if (strict && problem.blocks_connections()) return std::unexpected(problem.message);
      options.warnings.push_back(problem.message);
    }
    if (!strict) continue;  // a running member's TlsPolicy logs the rest
    for (const net::ExpiryWarning& warning : dates.expiry_warnings(now)) {
      options.warnings.push_back(warning.message);
    }
  }
  return {};
}

Checked set_tls(const Config& config, Options& options) {
  TlsOptions tls = config.tls;
  if (auto done = check_key_pair(tls.clients, "--"); !done) return done;
  if (auto done = check_key_pair(tls.peers, "--peer-"); !done) return done;
  if (auto done = settle(tls, config.data_dir); !done) return done;
  options.client_tls = tls.clients;
  options.member.peer_tls = tls.peers;
  options.certificate_users = tls.certificate_users;
  options.self_signed_years = tls.years;
  return {};
}

// ---- addresses

const char* scheme_of(const TlsFiles& tls) { return tls.used() ? "https" : "http"; }

int port_of(const std::string& address) {
  return std::stoi(address.substr(address.rfind(':') + 1));
}

// The port below the client port, so that several members on one machine need no option for it.
// etcd has no such port, so its users may have given that number to another listener.
std::string default_http_url(const Config& config, const Options& options) {
  const std::string& first = options.client_addresses.front();
  const int port = std::max(port_of(first), 1) - 1;
  for (const std::string& urls :
       {config.listen_client_urls, config.listen_peer_urls, config.listen_metrics_urls}) {
    for (const std::string& url : split_at_commas(urls)) {
      if (port != 0 && port_of(url) == port) return "none";
    }
  }
  return fmt::format("{}://{}:{}", scheme_of(options.client_tls), first.substr(0, first.rfind(':')),
                     port);
}

Checked set_addresses(Config& config, Options& options) {
  if (config.listen_client_urls.empty()) {
    config.listen_client_urls = fmt::format("{}://127.0.0.1:2379", scheme_of(options.client_tls));
  }
  if (config.listen_peer_urls.empty()) {
    config.listen_peer_urls =
        fmt::format("{}://127.0.0.1:2380", scheme_of(options.member.peer_tls));
  }
  if (config.advertise_client_urls.empty()) {
    config.advertise_client_urls = config.listen_client_urls;
    take_plaintext_urls(config.advertise_client_urls);
  }
  options.member.client_urls = split_at_commas(config.advertise_client_urls);
  auto done = set_client_addresses("--listen-client-urls", config.listen_client_urls,
                                   options.client_tls, config.insecure, options.client_addresses,
                                   options.plaintext_client_addresses);
  if (!done) return done;
  // A member that is moving to TLS has its certificate before it has an https URL.
  TlsFiles& peer_tls = options.member.peer_tls;
  peer_tls.allows_plaintext = peer_tls.used() && !config.listen_peer_urls.contains("https:");
  if (peer_tls.allows_plaintext) {
    options.warnings.emplace_back(
        "--listen-peer-urls uses http, so the member still accepts peers without TLS, and connects "
        "to http URLs without it. Use https once all members have certificates");
  }
  const auto peers =
      listen_addresses("--listen-peer-urls", config.listen_peer_urls,
                       peer_tls.allows_plaintext ? TlsFiles{} : peer_tls, config.insecure);
  if (!peers) return std::unexpected(peers.error());
  options.peer_addresses = *peers;

  std::string& http_urls = config.listen_client_http_urls;
  options.http_has_own_tls_port = http_urls.contains("https:");
  if (http_urls.empty()) http_urls = default_http_url(config, options);
  if (http_urls == "none") {
    options.member.http_url = split_at_commas(config.listen_client_urls).front();
    return {};
  }
  options.member.http_url = split_at_commas(http_urls).front();
  // Browsers have no client certificate, so this port may do without TLS.
  if (http_urls.contains("https:")) options.http_tls = options.client_tls;
  return set_client_addresses("--listen-client-http-urls", http_urls, options.http_tls,
                              config.insecure, options.http_addresses,
                              options.plaintext_http_addresses);
}

// These may all be plaintext, because a probe on this machine has no certificate.
Checked set_metrics_addresses(const Config& config, Options& options) {
  for (const std::string& url : split_at_commas(config.listen_metrics_urls)) {
    const bool secure = url.starts_with("https:");
    const TlsFiles tls = secure ? options.client_tls : TlsFiles{};
    const auto found = listen_addresses("--listen-metrics-urls", url, tls, /*insecure=*/true);
    if (!found) return std::unexpected(found.error());
    if (!config.insecure && !on_this_machine(found->front()) && (!secure || tls.self_signed)) {
      return std::unexpected(fmt::format(
          "--listen-metrics-urls: other hosts could read the metrics at {}.\nUse https:// with "
          "--cert-file and --trusted-ca-file, listen on 127.0.0.1, or add --insecure.",
          url));
    }
    (secure ? options.metrics_tls_addresses : options.metrics_addresses).push_back(found->front());
  }
  return {};
}

// ---- the member

Checked set_cluster(Config& config, Options& options) {
  const auto advertised = split_at_commas(config.initial_advertise_peer_urls);
  options.has_initial_cluster = !config.initial_cluster.empty() && !config.force_new_cluster;
  if (!options.has_initial_cluster) {
    config.initial_cluster.clear();
    for (const std::string& url :
         advertised.empty() ? split_at_commas(config.listen_peer_urls) : advertised) {
      if (!config.initial_cluster.empty()) config.initial_cluster += ',';
      config.initial_cluster += config.name + "=" + url;
    }
  }
  if (config.name.empty() || config.name.find_first_of(",=") != std::string::npos) {
    return std::unexpected("--name must not be empty or contain ',' or '='");
  }
  auto book = AddressBook::parse(config.initial_cluster, config.initial_cluster_token);
  if (!book) return std::unexpected("--initial-cluster: " + book.error());
  const AddressBook::Entry* const me = book->find(config.name);
  if (me == nullptr) {
    return std::unexpected(
        fmt::format("--initial-cluster has no member named '{}'. Set --name to one of its members",
                    readable(config.name)));
  }
  if (!advertised.empty() && options.has_initial_cluster &&
      !std::ranges::is_permutation(advertised, me->peer_urls)) {
    options.warnings.push_back(fmt::format(
        "--initial-advertise-peer-urls is ignored, because --initial-cluster gives '{}' the URL {}",
        config.name, me->peer_urls.front()));
  }
  options.member.me = me->seat;
  options.member.book = *std::move(book);
  options.member.joins = config.initial_cluster_state == "existing";
  options.leaves_lost_cluster = config.force_new_cluster;
  return {};
}

Checked set_revision_bump(const Config& config, Options& options) {
  if (config.bump_revision.empty()) return {};
  options.revision_bump = parse_integer(config.bump_revision);
  if (options.revision_bump.value_or(-1) < 0) {
    return std::unexpected("--bump-revision: expected a whole number of 0 or more");
  }
  if (config.force_new_cluster) return {};
  return std::unexpected("--bump-revision requires --force-new-cluster");
}

// A heartbeat interval has ten ticks. Elections begin after one to one and a half timeouts: with
// less between, two members would often stand at once; with more, the cluster waits for longer.
void set_times(const Config& config, MemberSettings& member) {
  constexpr std::uint32_t ticks_per_heartbeat = 10;
  const auto ticks = [&](std::uint32_t milliseconds) {
    return std::max(1u, milliseconds * ticks_per_heartbeat / config.heartbeat_interval);
  };
  member.tick = std::chrono::microseconds(std::uint64_t{config.heartbeat_interval} * 1000 /
                                          ticks_per_heartbeat);
  member.timing = {
      .election_timeout_min = ticks(config.election_timeout),
      .election_timeout_max = ticks(config.election_timeout + config.election_timeout / 2),
      .heartbeat_interval = ticks_per_heartbeat};
  // As long as etcd's clients are used to wait: 5 seconds, and two elections.
  member.patience = ticks(5000 + 2 * config.election_timeout);
}

Checked set_logins(const Config& config, LoginSettings& logins) {
  logins.token_ttl = std::chrono::seconds(config.auth_token_ttl);
  logins.bcrypt_cost = config.bcrypt_cost;
  if (config.auth_token == "simple") return {};
  constexpr std::string_view jwt = "jwt,";
  if (!config.auth_token.starts_with(jwt)) {
    return std::unexpected(
        "--auth-token: expected 'simple' or 'jwt,sign-method=METHOD,pub-key=FILE,priv-key=FILE'");
  }
  auto tokens = WebTokens::from(std::string_view(config.auth_token).substr(jwt.size()));
  if (!tokens) return std::unexpected("--auth-token: " + tokens.error());
  logins.web_tokens = std::make_shared<WebTokens>(*std::move(tokens));
  return {};
}

// The option table has checked that the retention is a whole number or a duration.
Checked set_auto_compaction(const Config& config, member::AutoCompaction& settings) {
  const std::string& retention = config.auto_compaction_retention;
  const auto number = parse_integer(retention);
  const auto period = parse_duration(number ? fmt::format("{}h", *number) : retention);
  if (config.auto_compaction_mode == "periodic") {
    if (!period) return std::unexpected("--auto-compaction-retention must be under 292 years");
    settings.period = std::chrono::ceil<std::chrono::milliseconds>(*period);
  } else if (number) {
    settings.revisions = *number;
  } else if (period != std::chrono::nanoseconds(0)) {
    return std::unexpected(
        fmt::format("--auto-compaction-retention is the duration {}, but --auto-compaction-mode is "
                    "'revision'; give a number of revisions, or use 'periodic'",
                    retention));
  }
  return {};
}

ClientLimits client_limits(const Config& config) {
  constexpr std::chrono::milliseconds never(std::numeric_limits<int>::max());  // to gRPC
  const bool pings =
      config.grpc_keepalive_interval.count() != 0 && config.grpc_keepalive_timeout.count() != 0;
  return {.streams = config.max_concurrent_streams,
          .between_pings = pings ? std::min(config.grpc_keepalive_interval, never) : never,
          .patience = pings ? std::min(config.grpc_keepalive_timeout, never) : never,
          .between_his_pings = std::min(config.grpc_keepalive_min_time, never)};
}

// raftd logs its fatal errors as errors, so etcd's two higher levels mean the same.
Gravity log_level_of(std::string_view name) {
  if (name == "debug") return Gravity::debug;
  if (name == "info") return Gravity::info;
  return name == "warn" ? Gravity::warning : Gravity::error;
}

// Checks the options against each other. Fills in the defaults that depend on other options.
std::expected<Options, std::string> make_options(Config& config) {
  if (config.election_timeout < 5 * config.heartbeat_interval) {
    return std::unexpected(fmt::format(
        "--election-timeout ({} ms) must be at least five times --heartbeat-interval ({} ms), or a "
        "late heartbeat would cause an election",
        config.election_timeout, config.heartbeat_interval));
  }
  if (config.data_dir.empty()) config.data_dir = config.name + ".raft";
  Options options;
  MemberSettings& member = options.member;
  Checked done = set_tls(config, options);
  if (done) done = set_addresses(config, options);
  if (done) done = set_metrics_addresses(config, options);
  if (done) done = set_cluster(config, options);
  if (done) done = set_revision_bump(config, options);
  if (done) done = set_logins(config, member.logins);
  if (done) done = set_auto_compaction(config, member.auto_compaction);
  if (!done) return std::unexpected(done.error());

  set_times(config, member);
  const auto ticks = [&](std::chrono::milliseconds time) -> std::uint64_t {
    const auto whole = static_cast<std::uint64_t>(time / member.tick);
    return time.count() == 0 ? 0 : std::max<std::uint64_t>(1, whole);
  };
  member.directory = config.data_dir;
  member.trace = config.trace;
  member.quota = config.quota_backend_bytes;
  member.most_bytes_per_request = config.max_request_bytes;
  member.max_txn_ops = config.max_txn_ops;
  member.entries_per_snapshot = config.snapshot_count;
  member.ticks_between_hashes = ticks(config.corrupt_check_time);
  member.progress_interval = ticks(config.watch_progress_notify_interval);
  options.log_outputs = split_at_commas(config.log_outputs);
  options.limits = client_limits(config);
  options.insecure = config.insecure;
  options.instrumented = config.metrics != "minimal";
  options.log_level = log_level_of(config.log_level);
  options.log_format = config.log_format == "json" ? LogFormat::json : LogFormat::text;
  return options;
}

// ---- output

std::unexpected<int> print_and_exit(std::string_view text) {
  fmt::print("{}", text);
  return std::unexpected(0);
}

std::unexpected<int> usage_error(std::string_view message) {
  fmt::print(stderr, "raftd: {}\nRun 'raftd --help' for the list of options.\n", message);
  return std::unexpected(2);
}

// One line for each option that has a value: its name, the value and the source.
std::string describe_options(const OptionTable& table, const LoadedConfig& loaded) {
  std::string text;
  for (const OptionSpec& option : table) {
    const std::string value = option.value.get();
    if (option.support != Support::implemented || value.empty()) continue;
    const auto source = loaded.sources.find(option.name);
    text += fmt::format("{:<30} {:<40} {}\n", option.name, readable(value),
                        source == loaded.sources.end() ? "by default" : source->second);
  }
  return text;
}

}  // namespace

std::expected<Options, int> options_in(int count, char** words) {
  std::vector<std::string> arguments(words + std::min(count, 1), words + count);
  const std::string command = arguments.empty() ? "" : arguments.front();
  if (command == "config-reference") return print_and_exit(option_reference());
  if (command == "check-config") arguments.erase(arguments.begin());
  std::vector<std::string> environment;
  for (char** entry = environ; *entry != nullptr; ++entry) environment.emplace_back(*entry);

  Config config;
  const OptionTable table = option_table(config);
  auto loaded = load_config(table, arguments, environment);
  if (!loaded) return usage_error(loaded.error());
  if (loaded->request == LoadedConfig::Request::help) return print_and_exit(help_text());
  if (loaded->request == LoadedConfig::Request::version) {
    return print_and_exit("raftd " RAFT_VERSION "\n");
  }
  auto options = make_options(config);
  if (!options) return usage_error(with_sources(options.error(), table, *loaded));
  options->etcd_directory = loaded->etcd_directory;
  warn_of_unused_tls_options(table, *loaded, *options);
  if (auto done = check_certificate_dates(*options, command == "check-config"); !done) {
    return usage_error(with_sources(done.error(), table, *loaded));
  }
  std::vector<std::string>& warnings = options->warnings;
  warnings.insert(warnings.begin(), loaded->warnings.begin(), loaded->warnings.end());
  if (command != "check-config") return *std::move(options);
  for (const std::string& warning : warnings) {
    fmt::print(stderr, "raftd: warning: {}\n", readable(warning));
  }
  return print_and_exit(describe_options(table, *loaded));
}

}  // namespace raft::service
