/// @file
/// The flags of etcd 3.5 and 3.6 that raftd does not implement, and the reasons.

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raftd/app/option_table.h"
#include "raftd/base/duration.h"

namespace raft::service {
namespace {

// These options have no field in Config, but their values are still checked.
template <class Field, class Bind>
OptionValue with_own_field(Bind bind) {
  auto field = std::make_shared<Field>();
  OptionValue value = bind(*field);
  value.get = [field, get = std::move(value.get)] { return get(); };
  return value;
}

OptionValue any_boolean() { return with_own_field<bool>(option_value::boolean); }

// The value is not used, so it may be shorter than a millisecond.
OptionValue any_duration() {
  OptionValue value = with_own_field<std::chrono::milliseconds>(option_value::duration);
  value.set = [set = value.set](std::string_view text) {
    return parse_duration(trim(text)) ? OptionValue::Result() : set(text);
  };
  return value;
}

OptionValue any_number() {
  return with_own_field<std::uint64_t>([](auto& field) {
    return option_value::limit(field, "N", option_value::Negative::is_unlimited);
  });
}

OptionValue any_text() {
  return with_own_field<std::string>([](auto& field) { return option_value::text(field, "TEXT"); });
}

OptionValue any_list() {
  return with_own_field<std::string>([](auto& field) { return option_value::list(field, "LIST"); });
}

OptionValue any_of(const std::vector<std::string_view>& choices) {
  return with_own_field<std::string>(
      [&](auto& field) { return option_value::choice(field, choices); });
}

struct Flag {
  std::string_view name;
  OptionValue value;
  std::optional<std::string_view> accepted = {};
  Naming naming = Naming::etcd;
};

Flag experimental(std::string_view name, OptionValue value,
                  std::optional<std::string_view> accepted = {}) {
  return {name, std::move(value), accepted, Naming::experimental};
}

struct Reason {
  std::string_view text;
  std::vector<Flag> flags;
};

std::vector<Reason> flags_without_effect() {
  return {
      {"raftd keeps its store in memory and does not use bbolt",
       {{"backend-batch-interval", any_duration()},
        {"backend-batch-limit", any_number()},
        experimental("backend-bbolt-freelist-type", any_text()),
        experimental("bootstrap-defrag-threshold-megabytes", any_number()),
        experimental("memory-mlock", any_boolean(), "false"),
        {"experimental-stop-grpc-service-on-defrag", any_boolean()},
        {"experimental-txn-mode-write-with-shared-buffer", any_boolean()}}},
      {"raftd decides how many snapshots and log entries to keep",
       {{"max-snapshots", any_number()},
        {"max-wals", any_number()},
        experimental("snapshot-catchup-entries", any_number()),
        {"experimental-snapshot-catch-up-entries", any_number()}}},
      {"raftd compacts in small steps of a fixed size",
       {experimental("compaction-batch-limit", any_number()),
        experimental("compaction-sleep-interval", any_duration())}},
      {"raftd always syncs its log", {{"unsafe-no-fsync", any_boolean(), "false"}}},
      {"raftd verifies checksums at startup, and compares stores only with --corrupt-check-time",
       {{"experimental-initial-corrupt-check", any_boolean(), "false"},
        {"experimental-compact-hash-check-enabled", any_boolean(), "false"},
        experimental("compact-hash-check-time", any_duration())}},
      {"raftd has no feature gates. It always checkpoints leases, and compares stores only with "
       "--corrupt-check-time",
       {{"feature-gates", with_own_field<std::string>(option_value::feature_gates), ""}}},
      {"raftd always checkpoints leases",
       {{"experimental-enable-lease-checkpoint", any_boolean(), "true"},
        {"experimental-enable-lease-checkpoint-persist", any_boolean(), "true"}}},
      {"raftd always uses pre-vote", {{"pre-vote", any_boolean(), "true"}}},
      {"raftd has no setting for its first election timeout",
       {{"initial-election-tick-advance", any_boolean(), "false"}}},
      {"raftd always rejects a membership change that would lose the quorum",
       {{"strict-reconfig-check", any_boolean(), "true"}}},
      {"raftd limits only the total number of members, to 64",
       {experimental("max-learners", any_number())}},
      {"raftd does not support downgrades", {experimental("downgrade-check-time", any_duration())}},
      {"raftd manages the timeouts of peer connections itself",
       {{"raft-read-timeout", any_duration()}, {"raft-write-timeout", any_duration()}}},
      {"raftd always sets SO_REUSEADDR and never sets SO_REUSEPORT",
       {{"socket-reuse-address", any_boolean(), "true"},
        {"socket-reuse-port", any_boolean(), "false"}}},
      {"with --peer-cert-file, raftd always requires a certificate from its peers",
       {{"peer-client-cert-auth", any_boolean(), "true"}}},
      {"raftd's HTTP gateway runs in the same process and needs no client certificate",
       {{"client-cert-file", any_text(), ""}, {"client-key-file", any_text(), ""}}},
      {"raftd rejects all cross-origin API requests from browsers. Use a reverse proxy",
       {{"cors", any_list(), ""}}},
      {"raftd has one logger; see --log-level and --log-format",
       {{"logger", any_text(), "zap"},
        {"debug", any_boolean(), "false"},
        {"log-output", any_list(), ""},
        {"log-package-levels", any_list(), ""}}},
      {"raftd does not rotate its log; use journald, or logrotate with copytruncate",
       {{"enable-log-rotation", any_boolean(), "false"}, {"log-rotation-config-json", any_text()}}},
      {"raftd does not log slow requests; see its latency metrics",
       {experimental("warning-apply-duration", any_duration()),
        experimental("warning-unary-request-duration", any_duration())}},
      {"raftd has no Go profiler", {{"enable-pprof", any_boolean(), "false"}}},
      {"raftd does not export OpenTelemetry traces",
       {experimental("enable-distributed-tracing", any_boolean(), "false"),
        experimental("distributed-tracing-address", any_text()),
        experimental("distributed-tracing-instance-id", any_text()),
        experimental("distributed-tracing-sampling-rate", any_number()),
        experimental("distributed-tracing-service-name", any_text())}},
      {"raftd serves only the v3 API",
       {{"enable-v2", any_boolean(), "false"},
        {"experimental-enable-v2v3", any_text(), ""},
        {"v2-deprecation", any_text()}}},
      {"raftd has no proxy mode",
       {{"proxy-dial-timeout", any_number()},
        {"proxy-failure-wait", any_number()},
        {"proxy-read-timeout", any_number()},
        {"proxy-refresh-interval", any_number()},
        {"proxy-write-timeout", any_number()}}},
      {"raftd does not use discovery",
       {{"discovery-cacert", any_text(), ""},
        {"discovery-cert", any_text(), ""},
        {"discovery-dial-timeout", any_duration()},
        {"discovery-fallback", any_of({"exit", "proxy"})},
        {"discovery-insecure-skip-tls-verify", any_boolean()},
        {"discovery-insecure-transport", any_boolean()},
        {"discovery-keepalive-time", any_duration()},
        {"discovery-keepalive-timeout", any_duration()},
        {"discovery-key", any_text(), ""},
        {"discovery-password", any_text(), ""},
        {"discovery-proxy", any_text(), ""},
        {"discovery-request-timeout", any_duration()},
        {"discovery-srv-name", any_text(), ""},
        {"discovery-user", any_text(), ""}}},
      {"it is obsolete, and etcd ignores it too",
       {{"cluster-active-size", any_text()},
        {"cluster-remove-delay", any_text()},
        {"cluster-sync-interval", any_text()},
        {"force", any_boolean()},
        {"max-result-buffer", any_text()},
        {"max-retry-attempts", any_text()},
        {"peer-election-timeout", any_text()},
        {"peer-heartbeat-interval", any_text()},
        {"retry-interval", any_text()},
        {"snapshot", any_boolean()},
        {"test.coverprofile", any_text()},
        {"test.outputdir", any_text()},
        {"v", any_boolean()},
        {"vv", any_boolean()}}},
  };
}

std::vector<Reason> rejected_flags() {
  return {
      {"raftd does not use discovery. List the members in --initial-cluster",
       {{"discovery", any_text(), ""},
        {"discovery-endpoints", any_list(), ""},
        {"discovery-srv", any_text(), ""},
        {"discovery-token", any_text(), ""}}},
      {"raftd has no proxy mode. Connect clients to the members, or run 'etcd grpc-proxy'",
       {{"proxy", any_of({"off", "on", "readonly"}), "off"}}},
      {"raftd keeps its write-ahead log in the data directory. Put --data-dir on the fast disk",
       {{"wal-dir", any_text(), ""}}},
      {"the HTTP gateway cannot be turned off. Protect it with TLS and authentication",
       {{"enable-grpc-gateway", any_boolean(), "true"}}},
      {"raftd has no list of allowed Host headers. Use TLS or a reverse proxy",
       {{"host-whitelist", any_list(), "*"}}},
      {"raftd uses --peer-cert-file in both directions. Issue it for server and client use",
       {{"peer-client-cert-file", any_text(), ""}, {"peer-client-key-file", any_text(), ""}}},
      {"raftd identifies a peer by the hosts in its certificate. Add the host of its peer URL",
       {experimental("peer-skip-client-san-verification", any_boolean(), "false")}},
      {"it is obsolete. Use --trusted-ca-file or --peer-trusted-ca-file",
       {{"ca-file", any_text(), ""}, {"peer-ca-file", any_text(), ""}}},
      {"it is obsolete. Use --config-file", {{"config", any_text(), ""}}},
  };
}

}  // namespace

OptionTable unsupported_option_table() {
  OptionTable table;
  const auto add = [&](Support support, const std::vector<Reason>& reasons) {
    for (const Reason& reason : reasons) {
      for (const Flag& flag : reason.flags) {
        table.push_back({.name = flag.name,
                         .value = flag.value,
                         .help = reason.text,
                         .naming = flag.naming,
                         .accepted = flag.accepted,
                         .support = support});
      }
    }
  };
  add(Support::no_effect, flags_without_effect());
  add(Support::rejected, rejected_flags());
  return table;
}

}  // namespace raft::service
