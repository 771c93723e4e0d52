#include "sim/bugs/membership.h"

#include "sim/bugs/dynamic_mutant.h"

namespace raft {

std::vector<Bug> bugs_of_membership() {
  return {
      inject<MembersAtCommit>(
          {.name = "members-at-commit",
           .parts = {"MembersAtCommit"},
           .does = "A server uses a configuration only once it is committed, instead of as soon as "
                   "it is appended.",
           .origin = "compare etcd-io/etcd#2397, etcd-io/etcd#5004",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 5}),
      inject<RemovedEntryInForce>(
          {.name = "removed-entry-in-force",
           .parts = {"RemovedEntryInForce"},
           .does =
               "A server keeps using a configuration after its entry is truncated from the log.",
           .origin = "camunda/camunda#57393, canonical/raft#250",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety", "liveness"},
           .seeds = 15}),
      inject<MembersForgotten>(
          {.name = "members-forgotten",
           .parts = {"MembersForgotten"},
           .does = "A restarted server goes back to the cluster's initial configuration.",
           .origin = "camunda/camunda#62837",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 2}),
      inject<LeaderDropsMembers>(
          {.name = "leader-drops-members",
           .parts = {"LeaderDropsMembers"},
           .does = "A new leader goes back to the last committed configuration.",
           .origin = "eBay/NuRaft#67; compare andy-yx-chen/jraft#1",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety", "liveness"},
           .seeds = 4}),
      inject<ChangesOverlap>(
          {.name = "changes-overlap",
           .parts = {"ChangesOverlap"},
           .does = "A leader starts a second membership change before the first is committed.",
           .origin = "eBay/NuRaft#651; dissertation section 4.1",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 14}),
      inject<AnyCommitWillDo>({.name = "any-commit-will-do",
                               .parts = {"AnyCommitWillDo"},
                               .does = "A new leader starts a membership change before it has "
                                       "committed an entry in its own term.",
                               .origin = "Ongaro, raft-dev, July 2015; atomix/copycat#23",
                               .breaks = {"Leader Completeness", "State Machine Safety"},
                               .seeds = 17}),
      inject<NoCatchUp>(
          {.name = "no-catch-up",
           .parts = {"NoCatchUp"},
           .does =
               "A new server becomes a voter before it has caught up, even if it is not running.",
           .origin = "Dissertation section 4.2.1",
           .breaks = {"liveness"},
           .seeds = 2}),
      inject<JointNotCommitted>(
          {.name = "joint-not-committed",
           .parts = {"JointNotCommitted"},
           .does = "A leader appends the new configuration before the joint configuration is "
                   "committed.",
           .origin = "camunda/camunda#61854",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 13}),
      inject<JointNeverLeft>({.name = "joint-never-left",
                              .parts = {"JointNeverLeft"},
                              .does = "Only the leader that started a joint change finishes it, so "
                                      "the cluster stays in joint consensus if that leader fails.",
                              .origin = "etcd-io/etcd#12136",
                              .breaks = {"liveness"},
                              .seeds = 8}),
      inject<NewVotersDecide>(
          {.name = "new-voters-decide",
           .parts = {"NewVotersDecide"},
           .does = "A joint configuration requires only a majority of the new voters.",
           .origin = "Paper section 6: separate majorities",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 8}),
      inject<OldVotersDecide>(
          {.name = "old-voters-decide",
           .parts = {"OldVotersDecide"},
           .does = "A joint configuration requires only a majority of the old voters.",
           .origin = "Paper section 6: separate majorities",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 17}),
      inject<EveryoneDecides, NewVotersDecide>(
          {.name = "everyone-decides",
           .parts = {"EveryoneDecides", "NewVotersDecide"},
           .does = "A joint configuration requires one majority of all its servers, instead of "
                   "separate majorities of the old and new voters.",
           .origin = "Paper section 6: separate majorities",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 18}),
      inject<CountsNonVoters>(
          {.name = "counts-non-voters",
           .parts = {"CountsNonVoters"},
           .does = "A leader or candidate counts replies from servers that are not voters.",
           .origin = "Dissertation section 4.2.1; compare tikv/raft-rs#57",
           .breaks = {"Election Safety", "Leader Completeness", "State Machine Safety"},
           .seeds = 4}),
      inject<RemovedLeaderCounts>(
          {.name = "removed-leader-counts",
           .parts = {"RemovedLeaderCounts"},
           .does = "A leader that is removing itself still counts itself toward a majority.",
           .origin = "camunda/camunda#15232; compare etcd-io/etcd#10563",
           .breaks = {"liveness", "Leader Completeness"},
           .seeds = 12}),
      inject<RemovedStillCount>(
          {.name = "removed-still-count",
           .parts = {"RemovedStillCount"},
           .does = "Removed servers still count when a server computes a majority.",
           .origin = "Paper section 6; compare tikv/tikv#2184",
           .breaks = {"liveness"},
           .seeds = 2}),
      inject<RemovedStands>(
          {.name = "removed-stands",
           .parts = {"RemovedStands"},
           .does =
               "A removed server keeps starting elections, and deposes one leader after another.",
           .origin = "hashicorp/raft#524, logcabin/logcabin#56",
           .breaks = {"liveness"},
           .seeds = 7}),
      inject<NewcomerDoesNotVote>(
          {.name = "newcomer-does-not-vote",
           .parts = {"NewcomerDoesNotVote"},
           .does = "A new server denies all vote requests until it learns that it is a voter.",
           .origin = "etcd-io/etcd#10998, tikv/raft-rs#57",
           .breaks = {"liveness"},
           .seeds = 89}),
  };
}

}  // namespace raft
