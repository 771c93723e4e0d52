// The one instantiation of each of the book's parts for DynamicNode.

#include "sim/simulation/part_adapter.h"

namespace raft {

template const PartType& part_type<Observer>();
template const PartType& part_type<Election>();
template const PartType& part_type<Replication>();
template const PartType& part_type<ElectionRestriction>();
template const PartType& part_type<CommitCurrentTermOnly>();
template const PartType& part_type<Durability>();
template const PartType& part_type<Membership>();
template const PartType& part_type<OneChangeAtATime>();
template const PartType& part_type<JointConsensus>();
template const PartType& part_type<CommitBeforeChange>();
template const PartType& part_type<Compaction>();
template const PartType& part_type<Reads>();
template const PartType& part_type<CommitBeforeRead>();
template const PartType& part_type<VerifyBeforeRead>();
template const PartType& part_type<LeaderLease>();
template const PartType& part_type<LeadershipTransfer>();
template const PartType& part_type<Stickiness>();
template const PartType& part_type<PreVote>();
template const PartType& part_type<ParallelWrite>();
template const PartType& part_type<CheckQuorum>();
template const PartType& part_type<FlowControl>();
template const PartType& part_type<UncommittedLimit>();
template const PartType& part_type<KnownVoters>();

}  // namespace raft
