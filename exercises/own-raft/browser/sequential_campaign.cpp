// Replaces code/sim/campaign/campaign.cpp, because the WebAssembly module has no threads.

#include <cstdint>
#include <utility>

#include "sim/campaign/campaign.h"

namespace raft {

CampaignResult run_campaign(const CampaignPlan& plan, const CampaignWatch& watch) {
  CampaignResult result;
  for (std::uint64_t i = 0; i < plan.seeds && !result.failed; ++i) {
    DrawnRun run = draw_run(*plan.node, plan.first_seed + i);
    result.tally.add(run.tally);
    if (run.failure) result.failed = std::move(run);
    if (!watch(result)) break;
  }
  return result;
}

unsigned processor_cores() { return 1; }

}  // namespace raft
