#include "sim/bugs/availability.h"

#include <utility>

#include "raft/availability/available_node.h"
#include "sim/bugs/dynamic_mutant.h"

namespace raft {
namespace {

template <class Mutant>
Bug available(Bug bug) {
  return inject_into<AvailableNode, Mutant>(std::move(bug), "availability");
}

}  // namespace

std::vector<Bug> bugs_of_availability() {
  return {
      available<PreVoteIsVote>({.name = "pre-vote-is-vote",
                                .parts = {"PreVoteIsVote"},
                                .does = "A candidate counts pre-votes as real votes.",
                                .origin = "canonical/raft#196",
                                .breaks = {"Election Safety"},
                                .seeds = 2}),
      available<PreVoteForgetsVote>(
          {.name = "pre-vote-forgets-vote",
           .parts = {"PreVoteForgetsVote"},
           .does = "A server clears its vote for the current term when it starts a pre-vote.",
           .origin = "canonical/raft#196",
           .breaks = {"Vote Stability"},
           .seeds = 1}),
      available<PreVoteTeachesNoTerm>(
          {.name = "pre-vote-teaches-no-term",
           .parts = {"PreVoteTeachesNoTerm"},
           .does = "A server ignores pre-vote messages from other terms, so it never learns of a "
                   "higher term from them.",
           .origin = "etcd-io/etcd#8243, databendlabs/openraft#1796",
           .breaks = {"liveness"},
           .seeds = 3}),
      available<TrueToLostLeader>({.name = "true-to-lost-leader",
                                   .parts = {"TrueToLostLeader"},
                                   .does = "Leader stickiness never expires, so a follower keeps "
                                           "rejecting candidates after its leader has failed.",
                                   .origin = "etcd-io/etcd#9586",
                                   .breaks = {"liveness"},
                                   .seeds = 1}),
      available<LeaderHelpsRival>({.name = "leader-helps-rival",
                                   .parts = {"LeaderHelpsRival"},
                                   .does = "Leader stickiness applies only to followers, so the "
                                           "leader itself can help to elect a rival.",
                                   .origin = "baidu/braft#463",
                                   .breaks = {"liveness"},
                                   .seeds = 2}),
      available<CountsUnwritten>({.name = "counts-unwritten",
                                  .parts = {"CountsUnwritten"},
                                  .does = "With the parallel write, a leader counts its own copy "
                                          "of an entry before that copy is durable.",
                                  .origin = "deventlab/d-engine#329",
                                  .breaks = {"Leader Completeness"},
                                  .seeds = 1}),
      available<WrittenByIndex>(
          {.name = "written-by-index",
           .parts = {"WrittenByIndex"},
           .does = "A server tracks durable entries by index alone, so it treats an entry that "
                   "replaced a durable one as durable too.",
           .origin = "etcd-io/raft's test async_storage_writes_append_aba_race",
           .breaks = {"liveness", "Leader Completeness"},
           .seeds = 8}),
      available<NothingIsLost>(
          {.name = "nothing-is-lost",
           .parts = {"NothingIsLost"},
           .does = "A leader treats lost messages as in flight forever, so its window stays full "
                   "and replication to that follower stops.",
           .origin = "etcd-io/etcd#2544 (raised in its review)",
           .breaks = {"liveness"},
           .seeds = 3}),
      available<VotesAfterRestart>(
          {.name = "votes-after-restart",
           .parts = {"VotesAfterRestart"},
           .does = "A restarted server votes immediately, although the leader that it confirmed "
                   "before the crash may still hold a lease.",
           .origin = "tikv/tikv#15035",
           .breaks = {"liveness", "linearizability"},
           .seeds = 2}),
      available<AnyoneIsQuorum>(
          {.name = "anyone-is-quorum",
           .parts = {"AnyoneIsQuorum"},
           .does = "Check-quorum counts replies from servers that are not voters.",
           .origin = "hashicorp/raft#308",
           .breaks = {"liveness"},
           .seeds = 5}),
      available<DiskIsQuorum>(
          {.name = "disk-is-quorum",
           .parts = {"DiskIsQuorum"},
           .does = "A leader with a stalled disk keeps sending heartbeats and never steps down.",
           .origin = "hashicorp/raft#503, cloudamqp/lavinmq#2151",
           .breaks = {"liveness"},
           .seeds = 5}),
      available<HastyQuorum>({.name = "hasty-quorum",
                              .parts = {"HastyQuorum"},
                              .does = "Check-quorum waits only half a heartbeat interval for "
                                      "replies, so a healthy leader steps down.",
                              .origin = "compare hashicorp/raft#652",
                              .breaks = {"liveness"},
                              .seeds = 1}),
      available<CallsTooEarly>({.name = "calls-too-early",
                                .parts = {"CallsTooEarly"},
                                .does = "A leader sends TimeoutNow before the transfer's target "
                                        "has caught up, so the target cannot win the election.",
                                .origin = "databendlabs/openraft#1805, databendlabs/openraft#2088",
                                .breaks = {"liveness"},
                                .seeds = 26}),
      available<HandsOverForEver>(
          {.name = "hands-over-for-ever",
           .parts = {"HandsOverForEver"},
           .does = "A leadership transfer never times out, so the leader rejects commands forever "
                   "if the target does not take over.",
           .origin = "databendlabs/openraft#1747",
           .breaks = {"liveness"},
           .seeds = 17}),
      available<LeaseOutlivesTransfer>(
          {.name = "lease-outlives-transfer",
           .parts = {"LeaseOutlivesTransfer"},
           .does = "A leader keeps serving lease reads after it has sent TimeoutNow.",
           .origin = "tikv/raft-rs#234, tikv/tikv#1593",
           .breaks = {"linearizability"},
           .seeds = 4}),
      available<SuccessorAsksFirst>(
          {.name = "successor-asks-first",
           .parts = {"SuccessorAsksFirst"},
           .does = "The target of a leadership transfer starts with a pre-vote, which the other "
                   "servers reject because they still have a leader.",
           .origin = "canonical/raft#203",
           .breaks = {"liveness"},
           .seeds = 4}),
      available<LearnersAreNeeded>(
          {.name = "learners-are-needed",
           .parts = {"LearnersAreNeeded"},
           .does = "Learners count toward the size of a majority, although they cannot vote.",
           .origin = "rabbitmq/ra#427, camunda/camunda#57387",
           .breaks = {"liveness"},
           .seeds = 1}),
      available<PacksAroundLarge>({.name = "packs-around-large",
                                   .parts = {"PacksAroundLarge"},
                                   .does = "A leader skips an entry that does not fit in a "
                                           "message, and sends the entries after it.",
                                   .origin = "logcabin/logcabin#160",
                                   .breaks = {"Log Matching"},
                                   .seeds = 2}),
  };
}

}  // namespace raft
