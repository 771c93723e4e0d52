#pragma once
/// @file
/// One random run of fuzz(): its clients, its operator and its faults.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/testing/checker.h"
#include "raft/testing/fuzz.h"
#include "raft/testing/recording.h"

namespace raft::testing {

struct RunOutcome {
  std::uint64_t seed = 0;
  std::optional<Symptom> symptom = {};
  std::vector<LoggedCommand> commands = {};
  std::vector<std::string> queries = {};
  Recording recording = {};
};

RunOutcome run_seed(const FuzzOptions& options, std::uint64_t seed);

}  // namespace raft::testing
