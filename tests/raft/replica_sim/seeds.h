#pragma once
/// @file
/// Lets the environment choose a simulation's seeds.

#include <cstdint>
#include <cstdlib>
#include <string>

namespace raft::replica_sim {

inline std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): one thread
  return value != nullptr ? std::stoull(value) : otherwise;
}

}  // namespace raft::replica_sim
