#pragma once
/// @file
/// Runs the plans of many seeds, until one fails.

#include <cstdint>
#include <functional>
#include <optional>

#include "sim/member_sim/run.h"

namespace raft::member_sim {

struct CampaignOptions {
  std::uint64_t first_seed = 1;
  std::uint64_t seeds = 1;
  unsigned threads = 1;
  const Bug* bug = nullptr;
  /// If set, it is called on the thread that is about to run a seed.
  std::function<void(std::uint64_t seed)> on_start = {};
};

/// It does not depend on the number of threads.
struct CampaignResult {
  std::uint64_t runs = 0;  ///< the seeds up to and including the first that failed
  Coverage coverage = {};  ///< of those runs
  std::optional<Failure> failure = {};
  std::uint64_t failed_seed = 0;
};

CampaignResult run_campaign(const CampaignOptions& options);

}  // namespace raft::member_sim
