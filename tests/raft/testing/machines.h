#pragma once
/// @file
/// State machines for the tests of the test cluster, and of the library in it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/testing/cluster.h"

// It is not in namespace raft, where `testing` would not be GoogleTest's.
namespace cluster_tests {

using namespace std::chrono_literals;
using raft::net::Error;
using raft::net::ReplicaId;
using raft::net::Result;
using raft::testing::Cluster;
using raft::testing::MachineFactory;
using raft::testing::SimulatedReplica;
using testing::HasSubstr;

struct Program {
  std::uint32_t version = 0;
  std::optional<std::uint32_t> doubles_from = {};  ///< the version in which "double" is a command
  bool deterministic = true;
  std::string suffix = {};  ///< of each result
};

/// Every command but "double" adds one, and returns the count.
struct Counter : raft::net::StateMachine {
  explicit Counter(Program own) : program(std::move(own)) {}

  std::string apply(std::string_view command) override {
    calls.push_back(std::string(command) + " in " + std::to_string(context().term));
    applied = context();
    const bool knows_double = program.doubles_from && context().version >= *program.doubles_from;
    if (command == "double" && !knows_double) return "unknown command";
    count = command == "double" ? 2 * count : count + 1;
    return std::to_string(count) + program.suffix;
  }
  std::string query(std::string_view what) const override {
    if (what == "throw") throw std::runtime_error("no such query");
    return std::to_string(count);
  }
  std::string snapshot() const override {
    return std::to_string(count) + " " + std::to_string(context().version);
  }
  bool restore(std::string_view snapshot) override {
    *this = Counter(program);
    count = std::stoull(std::string(snapshot));
    restored = context();
    return snapshot == this->snapshot();
  }
  void leadership_changed(bool leads) override { calls.emplace_back(leads ? "leads" : "follows"); }
  std::uint32_t machine_version() const override { return program.version; }
  bool has_deterministic_results() const override { return program.deterministic; }

  Program program;
  std::uint64_t count = 0;
  std::vector<std::string> calls;
  raft::net::Context applied;
  raft::net::Context restored;
};

inline MachineFactory counter(const Program& program = {}) {
  return [program] { return std::make_unique<Counter>(program); };
}

inline const Counter& counter_of(const SimulatedReplica& replica) {
  return dynamic_cast<const Counter&>(replica.machine());
}

inline void count(const SimulatedReplica& replica, int times) {
  for (int i = 0; i < times; ++i) ASSERT_TRUE(replica.propose("add"));
}

/// Matches a failed call.
inline auto fails(Error::Kind kind, Error::Cause cause, const std::string& text) {
  using testing::Field;
  const auto error_of = [](const auto& result) {
    return result ? Error{.message = "(it succeeded)"} : result.error();
  };
  return testing::ResultOf(
      error_of, testing::AllOf(Field(&Error::message, HasSubstr(text)), Field(&Error::kind, kind),
                               Field(&Error::cause, cause)));
}

inline auto is_rejected(Error::Cause cause, const std::string& text = "") {
  return fails(Error::Kind::rejected, cause, text);
}

inline auto is_unknown(Error::Cause cause, const std::string& text = "") {
  return fails(Error::Kind::unknown, cause, text);
}

}  // namespace cluster_tests
