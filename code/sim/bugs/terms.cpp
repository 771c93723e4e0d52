#include "sim/bugs/terms.h"

#include "sim/bugs/dynamic_mutant.h"

namespace raft {

std::vector<Bug> bugs_of_terms() {
  return {
      inject<LeadsOn>(
          {.name = "leads-on",
           .parts = {"LeadsOn"},
           .does = "A leader that sees a higher term adopts the term but does not step down.",
           .origin = "Paper section 5.1: a stale leader \"immediately reverts to follower "
                     "state\"",
           .breaks = {"Election Safety", "Leader Completeness"},
           .seeds = 2}),
      inject<TermGoesBack>(
          {.name = "term-goes-back",
           .parts = {"TermGoesBack"},
           .does = "A server that receives a message with a lower term goes back to that term.",
           .origin = "Figure 2, currentTerm: \"increases monotonically\"; compare "
                     "vesoft-inc/nebula#2405",
           .breaks = {"Term Monotonicity"},
           .seeds = 1}),
      inject<ObeysPastLeader>(
          {.name = "obeys-past-leader",
           .parts = {"ObeysPastLeader"},
           .does = "A follower accepts entries from the leader of a lower term.",
           .origin = "Figure 2, AppendEntries rule 1",
           .breaks = {"Commit Monotonicity", "State Machine Safety", "Log Matching",
                      "Leader Completeness"},
           .seeds = 5}),
      inject<CalmedByPastLeader>(
          {.name = "calmed-by-past-leader",
           .parts = {"CalmedByPastLeader"},
           .does = "A follower rejects AppendEntries with a lower term, but still resets its "
                   "election timer.",
           .origin = "Figure 2, rules for followers: only the current leader counts",
           .breaks = {"liveness"},
           .seeds = 7}),
      inject<CountsLateSuccess>(
          {.name = "counts-late-success",
           .parts = {"CountsLateSuccess"},
           .does = "A leader counts acknowledgments that were sent in an earlier term.",
           .origin = "Paper section 5.1: a request with a stale term is rejected",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 16}),
      inject<StandsInSameTerm>(
          {.name = "stands-in-same-term",
           .parts = {"StandsInSameTerm"},
           .does = "A candidate retries a failed election without incrementing its term, although "
                   "the votes for that term are already cast.",
           .origin = "Paper section 5.2: \"start a new election by incrementing its term\"",
           .breaks = {"liveness"},
           .seeds = 11}),
      inject<LeaderTeachesNoTerm>(
          {.name = "leader-teaches-no-term",
           .parts = {"LeaderTeachesNoTerm"},
           .does =
               "A follower accepts AppendEntries with a higher term without adopting that term.",
           .origin = "Figure 2, rules for all servers; compare vesoft-inc/nebula#685",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 2}),
  };
}

}  // namespace raft
