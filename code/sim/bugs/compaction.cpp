#include "sim/bugs/compaction.h"

#include <utility>

#include "raft/compaction/compacting_node.h"
#include "sim/bugs/dynamic_mutant.h"

namespace raft {
namespace {

template <class Mutant>
Bug of_snapshots(Bug bug) {
  return inject_into<CompactingNode, Mutant>(std::move(bug), "compaction");
}

}  // namespace

std::vector<Bug> bugs_of_compaction() {
  return {
      of_snapshots<NamesTodaysMembers>(
          {.name = "names-todays-members",
           .parts = {"NamesTodaysMembers"},
           .does = "A snapshot records the latest configuration, which may never commit, instead "
                   "of the configuration at its last included index.",
           .origin = "canonical/raft#250",
           .breaks = {"Snapshot Safety"},
           .seeds = 2}),
      of_snapshots<NamesTodaysTerm>(
          {.name = "names-todays-term",
           .parts = {"NamesTodaysTerm"},
           .does = "A snapshot records the server's current term instead of the term of its last "
                   "included entry.",
           .origin = "scylladb's snapshot_uses_correct_term_test; compare ArcadeData/arcadedb#5356",
           .breaks = {"Snapshot Safety"},
           .seeds = 4}),
      of_snapshots<KeepsLogUnderSnapshot>(
          {.name = "keeps-log-under-snapshot",
           .parts = {"KeepsLogUnderSnapshot"},
           .does = "A follower installs a snapshot but keeps a log that conflicts with it, and "
                   "then rejects every AppendEntries.",
           .origin = "hashicorp/raft#697; compare camunda/camunda#10202",
           .breaks = {"Commit Monotonicity", "liveness"},
           .seeds = 248}),
      of_snapshots<KeepsLostMembers>(
          {.name = "keeps-lost-members",
           .parts = {"KeepsLostMembers"},
           .does = "A follower installs a snapshot but keeps an uncommitted configuration, because "
                   "that configuration's entry had a higher index.",
           .origin = "databendlabs/openraft#1808",
           .breaks = {"Snapshot Safety"},
           .seeds = 74}),
      of_snapshots<SnapshotEndsLog>(
          {.name = "snapshot-ends-log",
           .parts = {"SnapshotEndsLog"},
           .does = "A follower that receives a delayed snapshot discards its whole log, including "
                   "the entries after the snapshot.",
           .origin = "camunda/camunda#6092, etcd-io/etcd#1763",
           .breaks = {"liveness"},
           .seeds = 427}),
  };
}

}  // namespace raft
