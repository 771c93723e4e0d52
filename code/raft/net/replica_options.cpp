#include "raft/net/replica_options.h"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <system_error>

#include "raft/directory/replica_directory.h"
#include "raft/replica/replica_membership.h"

namespace raft::net {
namespace {

constexpr std::uint32_t ticks_per_heartbeat = 10;

// A relative path would hide the usual cause of a wrong directory: another working directory.
std::string absolute_path(const std::string& path) {
  std::error_code error;
  const std::string absolute = std::filesystem::absolute(path, error);
  return error ? path : absolute;
}

}  // namespace

std::chrono::microseconds tick_interval(const ReplicaOptions& options) {
  return std::chrono::microseconds(options.heartbeat_interval) / ticks_per_heartbeat;
}

std::expected<ReplicaCore::Settings, std::string> to_settings(const ReplicaOptions& options) {
  using namespace std::chrono_literals;
  const auto members = to_configuration(options.members);
  if (!members) return std::unexpected(members.error());
  if (!options.members.contains(options.id)) {
    return std::unexpected("members has no address for this replica's ID, " +
                           std::to_string(options.id));
  }
  if (options.directory.empty()) return std::unexpected("directory must not be empty");
  for (const auto time :
       {options.heartbeat_interval, options.election_timeout, options.request_timeout,
        options.membership_timeout, options.request_id_lifetime}) {
    if (time < 1ms || time > 24h) return std::unexpected("times must be from 1 ms to 24 hours");
  }
  // A forwarded attempt can stay in a connection until that times out, and must not outlive its ID.
  if (options.request_id_lifetime < 30s) {
    return std::unexpected("request_id_lifetime must be at least 30 seconds");
  }
  if (options.election_timeout < 3 * options.heartbeat_interval) {
    return std::unexpected("election_timeout must be at least three times heartbeat_interval");
  }
  const auto ticks = [&](std::chrono::milliseconds time) {
    return static_cast<std::uint32_t>(time / tick_interval(options));
  };
  return ReplicaCore::Settings{
      .log = to_log_settings(options),
      .initial = options.join ? Configuration{} : *members,
      .timing = {.election_timeout_min = ticks(options.election_timeout),
                 .election_timeout_max = 2 * ticks(options.election_timeout),
                 .heartbeat_interval = ticks_per_heartbeat},
      .request_timeout = ticks(options.request_timeout),
      .membership_timeout = ticks(options.membership_timeout),
      .entries_per_snapshot = options.entries_per_snapshot,
      .pacing = {.clock = [] { return std::chrono::steady_clock::now().time_since_epoch(); },
                 .time_slice = std::min<std::chrono::nanoseconds>(tick_interval(options), 5ms),
                 .max_queue_time = std::chrono::nanoseconds(options.request_timeout) / 20},
      .address = options.members.at(options.id),
      .listed = options.members,
      .directory = absolute_path(options.directory),
      .tick = tick_interval(options),
      .request_id_lifetime = options.request_id_lifetime,
      .request_id_table_bytes = options.request_id_table_bytes};
}

const std::string& listen_address_of(const ReplicaOptions& options) {
  return options.listen_address.empty() ? options.members.at(options.id) : options.listen_address;
}

std::expected<std::vector<Address>, std::string> resolve_listen_address(
    const ReplicaOptions& options) {
  const std::string& address = listen_address_of(options);
  const auto parsed = parse_address(address);
  Resolved ips = parsed ? resolve(*parsed) : std::unexpected(parsed.error());
  if (!ips) return std::unexpected("cannot listen on " + address + ": " + ips.error());
  const bool authenticates = options.tls && !options.tls->trusted_ca.empty();
  if (authenticates || options.insecure || std::ranges::all_of(*ips, is_loopback)) return ips;
  return std::unexpected("invalid options: any host that reaches " + address +
                         " could read and change the state. Set " +
                         (options.tls ? "tls.trusted_ca" : "tls with a trusted_ca") +
                         ", listen on 127.0.0.1, or set insecure if you trust the network");
}

}  // namespace raft::net
