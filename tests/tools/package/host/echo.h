#pragma once
// A cluster of one whose state machine returns each command.

#include <cstdlib>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/net/replica.h"

class Echo : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view command) override { return std::string(command); }
  std::string query(std::string_view) const override { return ""; }
  std::string snapshot() const override { return ""; }
  bool restore(std::string_view) override { return true; }
};

/// Returns a replica that has committed a command, or ends the program.
inline std::unique_ptr<raft::net::Replica> start_replica(
    Echo& machine, const char* address, std::optional<raft::net::TlsCertificates> tls = {}) {
  raft::net::ReplicaOptions options{.id = 1, .members = {{1, address}}, .directory = "data"};
  options.tls = std::move(tls);
  options.request_timeout *= 12;  // for a busy machine
  auto replica = raft::net::Replica::start(options, machine);
  if (replica && (*replica)->propose("first") == "first") return *std::move(replica);
  std::cerr << (replica ? "the first command failed" : replica.error()) << '\n';
  std::_Exit(1);
}
