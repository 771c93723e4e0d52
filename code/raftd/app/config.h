#pragma once
/// @file
/// The value of each option, checked individually. The initializers are the defaults.
///
/// To add an option, add a field here and a row in option_table.cpp, and use the field in
/// options.cpp.

#include <chrono>
#include <cstdint>
#include <string>

#include "raftd/tls/tls_options.h"

namespace raft::service {

/// Lists are separated by commas, without spaces.
struct Config {
  std::string config_file = {};

  std::string name = "default";
  std::string data_dir = {};
  std::string listen_client_urls = {};
  std::string listen_client_http_urls = {};
  std::string advertise_client_urls = {};
  std::string listen_peer_urls = {};
  std::string initial_advertise_peer_urls = {};

  std::string initial_cluster = {};
  std::string initial_cluster_state = "new";
  std::string initial_cluster_token = "etcd-cluster";
  std::uint32_t heartbeat_interval = 100;  ///< in milliseconds
  std::uint32_t election_timeout = 1000;   ///< in milliseconds

  std::uint64_t quota_backend_bytes = std::uint64_t{2} << 30;
  std::string auto_compaction_mode = "periodic";
  std::string auto_compaction_retention = "0";  ///< a whole number or a duration
  std::uint64_t snapshot_count = 100'000;
  std::chrono::milliseconds corrupt_check_time{0};

  std::uint32_t max_request_bytes = 3 << 19;
  std::uint32_t max_txn_ops = 128;
  std::uint32_t max_concurrent_streams = 20'000;
  std::chrono::milliseconds grpc_keepalive_interval = std::chrono::hours(2);
  std::chrono::milliseconds grpc_keepalive_timeout = std::chrono::seconds(20);
  std::chrono::milliseconds grpc_keepalive_min_time = std::chrono::seconds(1);
  /// Zero stands for the default.
  std::chrono::milliseconds watch_progress_notify_interval = std::chrono::minutes(10);

  TlsOptions tls = {};

  std::string auth_token = "simple";
  std::uint32_t auth_token_ttl = 300;  ///< in seconds
  std::uint32_t bcrypt_cost = 10;

  std::string listen_metrics_urls = {};
  std::string metrics = "basic";
  std::string log_level = "info";
  std::string log_format = "text";
  std::string log_outputs = "default";
  std::string trace = {};

  bool insecure = false;
  bool force_new_cluster = false;
  std::string bump_revision = {};  ///< a whole number; empty: a safe one
};

}  // namespace raft::service
