#include "sim/bugs/durability.h"

#include "sim/bugs/dynamic_mutant.h"

namespace raft {

std::vector<Bug> bugs_of_durability() {
  return {
      inject<VoteNotSaved>(
          {.name = "vote-not-saved",
           .parts = {"VoteNotSaved"},
           .does =
               "A server persists its term but not its vote, so it can vote again after a crash.",
           .origin = "Paper section 5.1, persistent state; dissertation section 3.8",
           .breaks = {"Vote Stability", "Election Safety"},
           .seeds = 11}),
      inject<OwnVoteNotSaved>({.name = "own-vote-not-saved",
                               .parts = {"OwnVoteNotSaved"},
                               .does = "A candidate does not persist its vote for itself.",
                               .origin = "vesoft-inc/nebula#3415",
                               .breaks = {"Vote Stability", "Election Safety"},
                               .seeds = 11}),
      inject<TermFromLog>(
          {.name = "term-from-log",
           .parts = {"TermFromLog"},
           .does =
               "A restarted server takes its term from its last log entry, and forgets its vote.",
           .origin = "cockroachdb/cockroach#1131 (a term that is not persisted)",
           .breaks = {"Vote Stability", "Election Safety"},
           .seeds = 2}),
      inject<EntriesNotSaved>({.name = "entries-not-saved",
                               .parts = {"EntriesNotSaved"},
                               .does = "A server acknowledges entries without persisting them.",
                               .origin = "goraft/raft#12",
                               .breaks = {"Leader Completeness", "State Machine Safety"},
                               .seeds = 1}),
      inject<LeaderSavesLater>(
          {.name = "leader-saves-later",
           .parts = {"LeaderSavesLater"},
           .does = "A leader counts its own copy of an entry before persisting it.",
           .origin = "etcd-io/etcd#14370",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 1}),
      inject<NoOpNotSaved>({.name = "no-op-not-saved",
                            .parts = {"NoOpNotSaved"},
                            .does = "A server does not persist no-ops, so later entries have the "
                                    "wrong index after a restart.",
                            .origin = "Figure 2, persistent state: every entry of log[]",
                            .breaks = {"Log Matching", "Leader Completeness"},
                            .seeds = 1}),
      inject<TruncationNotSaved>(
          {.name = "truncation-not-saved",
           .parts = {"TruncationNotSaved"},
           .does = "A server does not persist truncations, so overwritten entries return after a "
                   "crash.",
           .origin = "Figure 2, AppendEntries rule 3, on the disk",
           .breaks = {"Log Matching", "Leader Completeness", "State Machine Safety"},
           .seeds = 2}),
      inject<SavesInBackground>(
          {.name = "saves-in-background",
           .parts = {"SavesInBackground"},
           .does = "A server persists its state periodically, instead of before sending messages.",
           .origin = "etcd-io/etcd#14370 (saved in parallel with applying)",
           .breaks = {"Vote Stability", "Leader Completeness", "Election Safety",
                      "State Machine Safety"},
           .seeds = 1}),
  };
}

}  // namespace raft
