#include "sim/bugs/log_matching.h"

#include "sim/bugs/dynamic_mutant.h"

namespace raft {

std::vector<Bug> bugs_of_log_matching() {
  return {
      inject<ChecksNothing>({.name = "checks-nothing",
                             .parts = {"ChecksNothing"},
                             .does = "A follower appends entries without the consistency check.",
                             .origin = "Figure 2, AppendEntries rule 2",
                             .breaks = {"Log Matching"},
                             .seeds = 1}),
      inject<ChecksIndexOnly>({.name = "checks-index-only",
                               .parts = {"ChecksIndexOnly"},
                               .does = "A follower's consistency check tests that the previous "
                                       "index exists, but ignores that entry's term.",
                               .origin = "Paper section 5.3: index and term",
                               .breaks = {"Log Matching"},
                               .seeds = 2}),
      inject<ChecksNoHeartbeat>(
          {.name = "checks-no-heartbeat",
           .parts = {"ChecksNoHeartbeat"},
           .does = "A follower acknowledges heartbeats without the consistency check.",
           .origin = "cloud-software-foundation/c5#43",
           .breaks = {"Leader Completeness", "State Machine Safety", "liveness"},
           .seeds = 2}),
      inject<LogEndsWithMessage>(
          {.name = "log-ends-with-message",
           .parts = {"LogEndsWithMessage"},
           .does = "A follower truncates its log after a message's last entry even without a "
                   "conflict, so a delayed message deletes newer entries.",
           .origin = "hashicorp/raft#113",
           .breaks = {"Commit Monotonicity", "Leader Completeness"},
           .seeds = 1}),
      inject<KeepsConflict>({.name = "keeps-conflict",
                             .parts = {"KeepsConflict"},
                             .does = "A follower keeps entries that conflict with the leader's, "
                                     "and appends only those past the end of its log.",
                             .origin = "Figure 2, AppendEntries rule 3",
                             .breaks = {"Log Matching", "State Machine Safety"},
                             .seeds = 2}),
      inject<ReplacesInPlace>({.name = "replaces-in-place",
                               .parts = {"ReplacesInPlace"},
                               .does = "A follower overwrites conflicting entries, but does not "
                                       "truncate the entries after them.",
                               .origin = "mofa-org/mofa#1150",
                               .breaks = {"Log Matching"},
                               .seeds = 2}),
      inject<NeverGoesBack>({.name = "never-goes-back",
                             .parts = {"NeverGoesBack"},
                             .does = "A leader does not lower next_index after a rejection, so it "
                                     "never repairs a divergent log.",
                             .origin = "cloud-software-foundation/c5#47",
                             .breaks = {"liveness"},
                             .seeds = 2}),
      inject<LeaderTidiesUp>({.name = "leader-tidies-up",
                              .parts = {"LeaderTidiesUp"},
                              .does = "A new leader deletes its uncommitted entries.",
                              .origin = "Figure 3, Leader Append-Only",
                              .breaks = {"Leader Append-Only"},
                              .seeds = 1}),
      inject<FollowerTakesCommands>(
          {.name = "follower-takes-commands",
           .parts = {"FollowerTakesCommands"},
           .does = "A follower appends a client's command to its own log.",
           .origin = "Paper section 5.1: followers redirect clients",
           .breaks = {"Log Matching"},
           .seeds = 1}),
  };
}

}  // namespace raft
