#pragma once
/// @file
/// Runs a scenario on servers that have election priorities, and explains a failure.

#include <memory>
#include <string>

#include "sim/library_host/election_priorities.h"
#include "sim/simulation/host.h"

using raft::Priorities;
using MakePriorityHost = std::unique_ptr<raft::Host> (*)(const raft::Setup&, const Priorities&);

struct PriorityTrial {
  Priorities priorities;  ///< of S1, S2 and so on
  unsigned seeds;         ///< the scenario must pass with each seed from 1 to this
  std::string expected;   ///< the requirement, in a sentence or two
  std::string scenario;   ///< without `servers` and `node`
};

/// What was expected and what happened in the first run that fails, or "" if none does. The servers
/// have the options of the node `availability`.
std::string failure_in(const PriorityTrial& trial, MakePriorityHost make);
