#include "raftd/listener/call_statistics.h"

#include <grpc/grpc.h>
#include <grpc/support/alloc.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>

#include "raftd/tls/tls_relay.h"

namespace raft::service {
namespace {

// There is no text about what has gone meanwhile.
nlohmann::json channelz(char* text) {
  nlohmann::json told = text == nullptr ? nlohmann::json() : nlohmann::json::parse(text);
  gpr_free(text);
  return told;
}

// Numbers come as texts, and 0 is left out.
std::int64_t count_in(const nlohmann::json& told) {
  return told.is_string() ? std::stoll(told.get<std::string>()) : 0;
}

CallCounts calls_of(std::int64_t socket) {
  nlohmann::json data = channelz(grpc_channelz_get_socket(socket))["socket"]["data"];
  return {.begun = count_in(data["streamsStarted"]),
          .answered = count_in(data["streamsSucceeded"]),
          .cancelled = count_in(data["streamsFailed"])};
}

}  // namespace

CallStatistics::CallStatistics()
    : server_(
          count_in(channelz(grpc_channelz_get_servers(0))["server"].back()["ref"]["serverId"])) {}

std::optional<CallsOfConnections> CallStatistics::news() {
  constexpr std::int64_t worth_a_look = 250;
  nlohmann::json data = channelz(grpc_channelz_get_server(server_))["server"]["data"];
  const std::int64_t now = count_in(data["callsStarted"]) - count_in(data["callsSucceeded"]);
  without_success_ = std::min(without_success_, now);
  if (now < without_success_ + worth_a_look) return std::nullopt;
  without_success_ = now;
  return sample();
}

std::int64_t CallStatistics::open_calls() const {
  std::int64_t open = 0;
  for (const auto& [connection, calls] : sample()) {
    open += calls.begun - calls.answered - calls.cancelled;
  }
  return open;
}

CallsOfConnections CallStatistics::sample() const {
  constexpr int all_of_them = 1 << 20;
  nlohmann::json sockets = channelz(grpc_channelz_get_server_sockets(server_, 0, all_of_them));
  CallsOfConnections all;
  for (nlohmann::json& socket : sockets["socketRef"]) {
    const auto name = socket["name"].get<std::string>();  // "chttp2 ipv4:10.0.0.7:41234"
    const std::string peer = name.substr(name.find(' ') + 1);
    const auto relayed = relayed_client(peer);
    all[relayed ? relayed->name : peer] = calls_of(count_in(socket["socketId"]));
  }
  return all;
}

}  // namespace raft::service
