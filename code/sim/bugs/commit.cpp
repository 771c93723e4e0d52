#include "sim/bugs/commit.h"

#include "sim/bugs/dynamic_mutant.h"

namespace raft {

std::vector<Bug> bugs_of_commit() {
  return {
      inject<CommitsAlone>({.name = "commits-alone",
                            .parts = {"CommitsAlone"},
                            .does = "A leader commits an entry as soon as it appends it.",
                            .origin = "Paper section 5.3: replicated on a majority",
                            .breaks = {"Leader Completeness", "State Machine Safety"},
                            .seeds = 2}),
      inject<OneFollowerDecides>({.name = "one-follower-decides",
                                  .parts = {"OneFollowerDecides"},
                                  .does = "A leader commits an entry once one follower stores it, "
                                          "regardless of the cluster's size.",
                                  .origin = "Paper section 5.3; compare async-raft/async-raft#143",
                                  .breaks = {"Leader Completeness", "State Machine Safety"},
                                  .seeds = 2}),
      inject<SentIsHeld>({.name = "sent-is-held",
                          .parts = {"SentIsHeld"},
                          .does = "A leader counts an entry as replicated when it sends it, "
                                  "without waiting for an acknowledgment.",
                          .origin = "Figure 2, matchIndex: \"known to be replicated\"",
                          .breaks = {"Leader Completeness", "State Machine Safety"},
                          .seeds = 2}),
      inject<GuessIsMatch>({.name = "guess-is-match",
                            .parts = {"GuessIsMatch"},
                            .does = "A new leader assumes that every follower's log matches its "
                                    "own, and ignores their rejections.",
                            .origin = "Figure 2, matchIndex: \"initialized to 0\"",
                            .breaks = {"liveness"},
                            .seeds = 2}),
      inject<RefusalIsMatch>(
          {.name = "refusal-is-match",
           .parts = {"RefusalIsMatch"},
           .does = "A leader treats a rejected AppendEntries as a success.",
           .origin = "Figure 2, rules for leaders: \"If successful: update nextIndex and "
                     "matchIndex\"",
           .breaks = {"Leader Completeness", "State Machine Safety", "liveness"},
           .seeds = 2}),
      inject<CommitGoesBack>({.name = "commit-goes-back",
                              .parts = {"CommitGoesBack"},
                              .does = "A follower copies the commit index from a message even when "
                                      "it is lower than its own.",
                              .origin = "ongardie/raft.tla#22",
                              .breaks = {"Commit Monotonicity"},
                              .seeds = 2}),
      inject<FollowerCommitsAlone>(
          {.name = "follower-commits-alone",
           .parts = {"FollowerCommitsAlone"},
           .does = "A follower commits entries as soon as it appends them.",
           .origin = "Figure 2, AppendEntries rule 5",
           .breaks = {"State Machine Safety", "Leader Completeness"},
           .seeds = 2}),
      inject<HeartbeatSaysCommit, HeartbeatCommits>(
          {.name = "heartbeat-commits",
           .parts = {"HeartbeatSaysCommit", "HeartbeatCommits"},
           .does = "Heartbeats carry the leader's commit index but bypass the consistency check, "
                   "so a follower can commit divergent entries.",
           .origin = "atomix/copycat#265, scylladb/scylladb#9965",
           .breaks = {"State Machine Safety", "Leader Completeness"},
           .seeds = 2}),
      inject<AppliesUncommitted>({.name = "applies-uncommitted",
                                  .parts = {"AppliesUncommitted"},
                                  .does = "A server applies entries before they are committed.",
                                  .origin = "Figure 2, lastApplied",
                                  .breaks = {"Apply Order"},
                                  .seeds = 1}),
      inject<AppliesOnlyLast>(
          {.name = "applies-only-last",
           .parts = {"AppliesOnlyLast"},
           .does = "When several entries commit together, a server applies only the last one.",
           .origin = "Figure 2, rules for all servers: \"increment lastApplied\"",
           .breaks = {"same stores"},
           .seeds = 1}),
      inject<CountsOldTerms>(
          {.name = "counts-old-terms",
           .parts = {"CountsOldTerms"},
           .does = "A leader commits entries from earlier terms by counting replicas.",
           .origin = "Figure 8; nats-io/nats-server#7955, canonical/raft#336",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 15}),
      inject<NoNoOp>({.name = "no-no-op",
                      .parts = {"NoNoOp"},
                      .does = "A new leader appends no no-op, so entries from earlier terms stay "
                              "uncommitted until a client writes.",
                      .origin = "openmessaging/dledger#305, PikaLabs/floyd#17",
                      .breaks = {"liveness"},
                      .seeds = 1}),
  };
}

}  // namespace raft
