#include "sim/bugs/reads.h"

#include <utility>

#include "raft/availability/available_node.h"
#include "raft/clients/reading_node.h"
#include "sim/bugs/dynamic_mutant.h"

namespace raft {
namespace {

template <class Mutant>
Bug of_reads(Bug bug) {
  return inject_into<ReadingNode, Mutant>(std::move(bug), "clients");
}

// Without chapter 10's Stickiness no lease holds.
template <class Mutant>
Bug of_leases(Bug bug) {
  return inject_into<AvailableNode, Mutant>(std::move(bug), "availability");
}

}  // namespace

std::vector<Bug> bugs_of_reads() {
  return {
      of_reads<ReadsAfterAnyCommit>(
          {.name = "reads-after-any-commit",
           .parts = {"ReadsAfterAnyCommit"},
           .does = "A new leader serves reads before it has committed an entry in its own term, "
                   "when its commit index may still be out of date.",
           .origin = "etcd-io/etcd#7331",
           .breaks = {"linearizability"},
           .seeds = 79}),
      of_reads<FollowerReadsItsOwn>(
          {.name = "follower-reads-its-own",
           .parts = {"FollowerReadsItsOwn"},
           .does = "A follower serves a read at its own commit index, instead of the read index "
                   "that the leader returned.",
           .origin = "Dissertation section 6.4: followers wait for the leader's index",
           .breaks = {"linearizability"},
           .seeds = 4}),
      of_reads<ReadsUnverified>(
          {.name = "reads-unverified",
           .parts = {"ReadsUnverified"},
           .does = "A leader serves a read without confirming that it is still the leader.",
           .origin = "deventlab/d-engine#381, hashicorp/consul#54",
           .breaks = {"linearizability"},
           .seeds = 2}),
      of_reads<CountsLateConfirmations>(
          {.name = "counts-late-confirmations",
           .parts = {"CountsLateConfirmations"},
           .does =
               "A leader counts replies from an earlier confirmation round toward a later read.",
           .origin = "etcd-io/etcd#20418",
           .breaks = {"linearizability"},
           .seeds = 2}),
      of_reads<ReadJoinsRound>({.name = "read-joins-round",
                                .parts = {"ReadJoinsRound"},
                                .does = "A leader adds a new read to a confirmation round that "
                                        "started before the read arrived.",
                                .origin = "tikv/tikv#7995",
                                .breaks = {"linearizability"},
                                .seeds = 5}),
      of_leases<LeaseWhileLeading>(
          {.name = "lease-while-leading",
           .parts = {"LeaseWhileLeading"},
           .does =
               "A leader serves lease reads until it steps down, even after its lease has expired.",
           .origin = "sofastack/sofa-jraft#25",
           .breaks = {"linearizability"},
           .seeds = 4}),
      of_leases<LeaseFromAnswer>({.name = "lease-from-answer",
                                  .parts = {"LeaseFromAnswer"},
                                  .does = "A leader starts its lease when the replies arrive, "
                                          "instead of when it sent the requests.",
                                  .origin = "hashicorp/raft#108; compare deventlab/d-engine#401",
                                  .breaks = {"linearizability"},
                                  .seeds = 8}),
      of_leases<LeaseWithoutMargin>({.name = "lease-without-margin",
                                     .parts = {"LeaseWithoutMargin"},
                                     .does = "A lease lasts a full election timeout on the "
                                             "leader's clock, with no margin for clock drift.",
                                     .origin = "etcd-io/etcd#6005, tikv/tikv#1127",
                                     .breaks = {"linearizability"},
                                     .seeds = 37}),
  };
}

}  // namespace raft
