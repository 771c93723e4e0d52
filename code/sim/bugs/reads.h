#pragma once
/// @file
/// Bugs of reads that cost no entry in the log: their answers are old. They spoil the parts of
/// chapter 9 (dissertation section 6.4).

#include "raft/clients/commit_before_read.h"
#include "raft/clients/leader_lease.h"
#include "raft/clients/reads.h"
#include "raft/clients/verify_before_read.h"

namespace raft {

// ---- does it know what is committed?

/// Any entry that is committed will do, also one of an earlier term.
struct ReadsAfterAnyCommit : CommitBeforeRead {
  using CommitBeforeRead::CommitBeforeRead;

  bool allows(const AnswerRead&, const auto& node) const { return node.commit_index > LogIndex{}; }
};

/// A follower asks its leader, and then looks at what it knows itself.
struct FollowerReadsItsOwn : Reads {
  using Reads::on;
  using Reads::Reads;

  void on(const Current<ReadIndexReply>& reply, auto& node) {
    const ReadIndexReply own{reply.message.batch, node.commit_index};
    Reads::on(Current<ReadIndexReply>{reply.from, own}, node);
  }
};

// ---- does it still lead?

/// A leader answers, and makes sure afterwards.
struct ReadsUnverified : VerifyBeforeRead {
  using VerifyBeforeRead::VerifyBeforeRead;

  bool allows(const AnswerRead&, const auto&) const { return true; }
};

/// The rounds of a leader all look the same.
struct CountsLateConfirmations : VerifyBeforeRead {
  using VerifyBeforeRead::on;
  using VerifyBeforeRead::VerifyBeforeRead;

  void on(const Current<VerifyLeaderReply>& reply, auto& node) {
    const VerifyLeaderReply taken{round};
    VerifyBeforeRead::on(Current<VerifyLeaderReply>{reply.from, taken}, node);
  }
};

/// A read that comes while a round is under way is served by it.
struct ReadJoinsRound : VerifyBeforeRead {
  using VerifyBeforeRead::on;
  using VerifyBeforeRead::VerifyBeforeRead;

  void on(const Current<VerifyLeaderReply>& reply, auto& node) {
    if (asks()) covered = node.last_number;
    VerifyBeforeRead::on(reply, node);
  }
};

// ---- leases

/// The lease lasts for as long as the leader believes that it leads.
struct LeaseWhileLeading : LeaderLease {
  using LeaderLease::LeaderLease;

  bool allows(const AnswerRead&, const auto&) const { return true; }
};

/// The lease begins when the answers come, and not when the leader asked.
struct LeaseFromAnswer : LeaderLease {
  using LeaderLease::LeaderLease;
  using LeaderLease::on;

  void on(const LeaderVerified& verified, auto& node) {
    LeaderLease::on(LeaderVerified{.up_to = verified.up_to, .ticks = 0}, node);
  }
};

/// All clocks go equally fast.
struct LeaseWithoutMargin : LeaderLease {
  explicit LeaseWithoutMargin(const Setup& setup) : LeaderLease(setup) {
    lease = setup.timing.election_timeout_min;
  }
};

}  // namespace raft
