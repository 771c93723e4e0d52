#include "sim/bugs/cost.h"

#include <utility>
#include <vector>

#include "raft/availability/available_node.h"
#include "sim/bugs/dynamic_mutant.h"

namespace raft {
namespace {

template <class Mutant>
Bug cost_bug(Bug bug) {
  bug.breaks = {"liveness"};
  return inject_into<AvailableNode, Mutant>(std::move(bug), "availability");
}

}  // namespace

std::vector<Bug> bugs_of_cost() {
  return {
      cost_bug<RestartKeepsPin>(
          {.name = "restart-keeps-pin",
           .parts = {"RestartKeepsPin"},
           .does = "A follower in a crash loop restarts its snapshot transfer again and again, and "
                   "the leader postpones compaction for it.",
           .origin = "the log must stay bounded (paper section 7)",
           .seeds = 63}),
      cost_bug<CompactsAfterTransfer>(
          {.name = "compacts-after-transfer",
           .parts = {"CompactsAfterTransfer"},
           .does = "As soon as a snapshot transfer ends, the leader discards the entries that the "
                   "follower needs next, so the follower needs another snapshot.",
           .origin = "a follower must return to log replication (paper section 7)",
           .seeds = 18}),
      cost_bug<SendsCorruptSnapshot>(
          {.name = "sends-corrupt-snapshot",
           .parts = {"SendsCorruptSnapshot"},
           .does = "The leader keeps sending a corrupt snapshot, which the follower keeps "
                   "rejecting.",
           .origin = "a follower must return to log replication (paper section 7)",
           .seeds = 22}),
      cost_bug<ResendsAfterTwoHeartbeats>(
          {.name = "resends-after-two-heartbeats",
           .parts = {"ResendsAfterTwoHeartbeats"},
           .does = "The leader resends entries after a fixed timeout, so a distant follower "
                   "receives each entry several times.",
           .origin = "without loss, each entry should travel once",
           .seeds = 2}),
  };
}

}  // namespace raft
