#pragma once
/// @file
/// The fixture of tests that run Replica with real threads, files and loopback sockets.

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "raft/net/fixtures.h"
#include "raft/net/replica.h"
#include "raft/transport/peer_transport.h"

namespace raft::net::fixtures {

/// Holds the last command, so a retry is harmless.
class Register : public StateMachine {
  std::string apply(std::string_view command) override { return value_ = command; }
  std::string query(std::string_view) const override { return value_; }
  std::string snapshot() const override { return value_; }
  bool restore(std::string_view bytes) override { return value_ = bytes, true; }

  std::string value_;
};

inline Members free_addresses(ReplicaId count, const std::string& host = "127.0.0.1") {
  EventLoop loop;
  PeerTransport transport(loop, {}, {});
  Members members;
  for (ReplicaId id = 1; id <= count; ++id) {
    members[id] = host + ":" + std::to_string(transport.listen(host + ":0").value());
  }
  return members;
}

class Replicas : public testing::Test {
 protected:
  ReplicaOptions options(ReplicaId id, ReplicaId founders) {
    return {.id = id,
            .members = {addresses.begin(), addresses.upper_bound(std::max(id, founders))},
            .directory = directory / std::to_string(id),
            .join = id > founders,
            .heartbeat_interval = std::chrono::milliseconds(20),
            .election_timeout = std::chrono::milliseconds(200),
            .request_timeout = std::chrono::seconds(30),
            .entries_per_snapshot = 4,
            .log = {}};
  }
  Replica& start(const ReplicaOptions& given) {
    replicas.erase(given.id);
    machines[given.id] = {};
    return *(replicas[given.id] = Replica::start(given, machines[given.id]).value());
  }
  static std::string start_error(const ReplicaOptions& given) {
    Register machine;
    const auto replica = Replica::start(given, machine);
    return replica ? "started" : replica.error();
  }
  static bool write(Replica& replica, const std::string& value) {
    return eventually([&] { return replica.propose(value) == value; });
  }

  TemporaryDirectory directory;
  Members addresses = free_addresses(3);
  std::map<ReplicaId, Register> machines;
  std::map<ReplicaId, std::unique_ptr<Replica>> replicas;
};

}  // namespace raft::net::fixtures
