#include "sim/bugs/votes.h"

#include "sim/bugs/dynamic_mutant.h"

namespace raft {

std::vector<Bug> bugs_of_votes() {
  return {
      inject<VotesTwice>(
          {.name = "votes-twice",
           .parts = {"VotesTwice"},
           .does =
               "A server grants every vote request, even from a second candidate in the same term.",
           .origin = "vesoft-inc/nebula#2405",
           .breaks = {"Vote Stability", "Election Safety"},
           .seeds = 2}),
      inject<VotesForRival>({.name = "votes-for-rival",
                             .parts = {"VotesForRival"},
                             .does = "A candidate forgets its vote for itself, and votes for "
                                     "another candidate in the same term.",
                             .origin = "vesoft-inc/nebula#3415",
                             .breaks = {"Vote Stability", "Election Safety"},
                             .seeds = 2}),
      inject<DropsVoteForLeader>(
          {.name = "drops-vote-for-leader",
           .parts = {"DropsVoteForLeader"},
           .does = "A server clears its vote for the current term when it learns who the leader "
                   "is, or when it steps down as leader.",
           .origin = "hazelcast/hazelcast#16643, etcd-io/etcd#2461, microsoft/CCF#8094",
           .breaks = {"Vote Stability"},
           .seeds = 1}),
      inject<KeepsVote>({.name = "keeps-vote",
                         .parts = {"KeepsVote"},
                         .does = "A server keeps its old vote when it enters a new term, so it "
                                 "denies other candidates.",
                         .origin =
                             "Figure 2, votedFor: \"candidateId that received vote in current "
                             "term\"",
                         .breaks = {"liveness"},
                         .seeds = 1}),
      inject<CountsRefusals>(
          {.name = "counts-refusals",
           .parts = {"CountsRefusals"},
           .does = "A candidate counts every reply as a granted vote, including rejections.",
           .origin = "Paper section 5.2: votes from a majority",
           .breaks = {"Election Safety", "Leader Completeness"},
           .seeds = 2}),
      inject<CountsCopies>({.name = "counts-copies",
                            .parts = {"CountsCopies"},
                            .does = "A candidate counts replies instead of distinct voters, so a "
                                    "duplicated vote counts twice.",
                            .origin = "ktoso/akka-raft#45, xnnyygn/xraft#27",
                            .breaks = {"Election Safety", "Leader Completeness"},
                            .seeds = 2}),
      inject<CountsLateVotes>(
          {.name = "counts-late-votes",
           .parts = {"CountsLateVotes"},
           .does = "A candidate counts votes that were granted in an earlier term.",
           .origin = "andreev-io/little-raft#44, ktoso/akka-raft#46",
           .breaks = {"Election Safety", "Leader Completeness"},
           .seeds = 106}),
      inject<HalfDecides>(
          {.name = "half-decides",
           .parts = {"HalfDecides"},
           .does = "Exactly half of an even number of voters counts as a majority.",
           .origin = "btmorr/leifdb#73",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 1}),
      inject<RefusalRestartsTimer>(
          {.name = "refusal-restarts-timer",
           .parts = {"RefusalRestartsTimer"},
           .does = "A server resets its election timer even when it denies a vote, so a candidate "
                   "that cannot win can keep the others from starting elections.",
           .origin = "dotnet/dotNext#89, tikv/raft-rs#14",
           .breaks = {"liveness"},
           .seeds = 3}),
      inject<SameTimeouts>({.name = "same-timeouts",
                            .parts = {"SameTimeouts"},
                            .does = "All servers use the same election timeout, so they start "
                                    "elections together and split the vote forever.",
                            .origin = "Paper sections 5.2 and 9.3",
                            .breaks = {"liveness"},
                            .seeds = 1}),
      inject<ComparesNothing>(
          {.name = "compares-nothing",
           .parts = {"ComparesNothing"},
           .does =
               "A voter grants its vote without checking that the candidate's log is up-to-date.",
           .origin = "ktoso/akka-raft#51, jgroups-extras/jgroups-raft#14",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 2}),
      inject<ComparesIndex>(
          {.name = "compares-index",
           .parts = {"ComparesIndex"},
           .does = "A voter compares only the lengths of the logs, and ignores their last terms.",
           .origin = "sile/noraft#22",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 6}),
      inject<ComparesTerm>(
          {.name = "compares-term",
           .parts = {"ComparesTerm"},
           .does = "A voter compares only the last terms of the logs, and ignores their lengths.",
           .origin = "markwylde/liferaft#6",
           .breaks = {"Leader Completeness", "State Machine Safety"},
           .seeds = 2}),
      inject<ComparesBoth>(
          {.name = "compares-both",
           .parts = {"ComparesBoth"},
           .does = "A voter requires both the candidate's last term and its last index to be at "
                   "least its own, so two servers can deny each other's requests forever.",
           .origin = "hashicorp/raft#94, neo4j/neo4j#6289",
           .breaks = {"liveness"},
           .seeds = 6}),
      inject<RefusesEqualLogs>(
          {.name = "refuses-equal-logs",
           .parts = {"RefusesEqualLogs"},
           .does = "A voter rejects a candidate whose log equals its own, so a new cluster never "
                   "elects a leader.",
           .origin = "Figure 2, RequestVote rule 2: \"at least as up-to-date\"",
           .breaks = {"liveness"},
           .seeds = 1}),
  };
}

}  // namespace raft
