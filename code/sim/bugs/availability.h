#pragma once
/// @file
/// Bugs of what keeps a leader at work: who may depose it, when it leaves by itself, and what it
/// counts. They spoil the parts of chapter 10 (dissertation sections 3.10, 4.2.3, 6.2, 9.6 and
/// 10.2).

#include <algorithm>
#include <cstdint>
#include <utility>
#include <variant>
#include <vector>

#include "raft/availability/check_quorum.h"
#include "raft/availability/flow_control.h"
#include "raft/availability/leadership_transfer.h"
#include "raft/availability/parallel_write.h"
#include "raft/availability/pre_vote.h"
#include "raft/availability/stickiness.h"
#include "raft/election/election.h"
#include "raft/membership/membership.h"

namespace raft {

// ---- the question before an election

/// Who would vote for a server has voted for it.
struct PreVoteIsVote : PreVote {
  using PreVote::on;
  using PreVote::PreVote;
  using hears = And<PreVote::hears, Events<Received<RequestPreVoteReply>>>;

  void on(const Received<RequestPreVoteReply>& reply, auto& node) {
    auto* candidate = std::get_if<Candidate>(&node.role);
    if (!candidate || !reply.message.vote_granted) return;
    candidate->granted.add(reply.from);
    node.win_if_enough(node);
  }
};

/// Whoever asks for votes has none to give, and so it forgets that it gave one in this term.
struct PreVoteForgetsVote : PreVote {
  using PreVote::on;
  using PreVote::PreVote;

  void on(const ElectionTimeout& timeout, auto& node) {
    PreVote::on(timeout, node);
    if (willing) node.term_and_vote.voted_for.reset();
  }
};

/// What is asked in another term is not answered, and an answer from another term is not heard; so
/// neither side learns the later one.
struct PreVoteTeachesNoTerm : PreVote {
  using PreVote::allows;
  using PreVote::PreVote;
  using objects_to =
      And<PreVote::objects_to, Questions<Heed<RequestPreVote>, Heed<RequestPreVoteReply>>>;

  bool allows(const Heed<RequestPreVote>& question, const auto& node) const {
    return question.received.term == node.term_and_vote.current_term;
  }
  bool allows(const Heed<RequestPreVoteReply>& question, const auto& node) const {
    return question.received.term == node.term_and_vote.current_term;
  }
};

// ---- who has a leader

/// The time since a server has heard its leader is not counted: it is true to one that is gone.
struct TrueToLostLeader : Stickiness {
  using Stickiness::on;
  using Stickiness::Stickiness;

  void on(const Tick&, auto&) {}
};

/// A leader has heard of no leader for long, and helps to elect another.
struct LeaderHelpsRival : Stickiness {
  using Stickiness::Stickiness;

  bool has_leader(const auto& node) const { return silence < node.election_timer.shortest(); }
  bool allows(const Heed<RequestVote>& question, const auto& node) const {
    return question.received.message.transfer || !has_leader(node);
  }
  bool allows(const Heed<RequestPreVote>&, const auto& node) const { return !has_leader(node); }
};

/// A server that starts again has heard no leader.
struct VotesAfterRestart : Stickiness {
  using Stickiness::on;
  using Stickiness::Stickiness;

  void on(const Restored&, auto&) {}
};

// ---- when a leader leaves by itself

/// Whoever answers counts, voter or not.
struct AnyoneIsQuorum : CheckQuorum {
  using CheckQuorum::CheckQuorum;
  using CheckQuorum::on;

  void on(const Tick& tick, auto& node) {
    const bool looks = unheard_for + 1 >= node.election_timer.timeout();
    if (looks && heard.size() >= node.voters.size() / 2) heard = node.voters;
    CheckQuorum::on(tick, node);
  }
};

/// A leader never asks its own disk.
struct DiskIsQuorum : CheckQuorum {
  using CheckQuorum::CheckQuorum;
  using CheckQuorum::on;

  void on(const Tick& tick, auto& node) {
    awaited = {};
    CheckQuorum::on(tick, node);
  }
};

/// A leader is less patient with its followers than it speaks to them.
struct HastyQuorum : CheckQuorum {
  using CheckQuorum::CheckQuorum;
  using CheckQuorum::on;

  void on(const Tick& tick, auto& node) {
    if (unheard_for >= node.heartbeat_timer.interval() / 2) {
      unheard_for = node.election_timer.timeout();
    }
    CheckQuorum::on(tick, node);
  }
};

// ---- transfer of leadership

/// The successor is told to stand at once, however far it is behind.
struct CallsTooEarly : LeadershipTransfer {
  using LeadershipTransfer::LeadershipTransfer;
  using LeadershipTransfer::on;

  void on(const TransferLeadership& wanted, auto& node) {
    LeadershipTransfer::on(wanted, node);
    if (!handover || handover->called) return;
    handover->called = promise_released = true;
    node.send(handover->to, TimeoutNow{});
  }
};

/// A leader that has begun to hand over waits for its successor for ever.
struct HandsOverForEver : LeadershipTransfer {
  using LeadershipTransfer::LeadershipTransfer;
  using LeadershipTransfer::on;

  void on(const Tick&, auto&) {}
};

/// The lease goes on while another may have been told to stand.
struct LeaseOutlivesTransfer : LeadershipTransfer {
  using LeadershipTransfer::allows;
  using LeadershipTransfer::LeadershipTransfer;

  bool allows(const AnswerRead&, const auto&) const { return true; }
};

/// Also the successor whom the leader wants asks first who would vote for it.
struct SuccessorAsksFirst : PreVote {
  using PreVote::PreVote;

  bool allows(const Candidacy&, const auto& node) const {
    return sure || node.term_and_vote.current_term == Term{};
  }
};

// ---- learners

/// Learners are counted among those of whom a majority must agree.
struct LearnersAreNeeded : Election {
  using Election::allows;
  using Election::Election;

  bool allows(const Decision& decision, const auto& node) const {
    return has_majority(decision.in_favour & voters, voters | node.members().learners);
  }
};

// ---- the leader's own disk

/// A leader counts itself for whatever it has sent.
struct CountsUnwritten : ParallelWrite {
  using ParallelWrite::ParallelWrite;

  bool allows(const Commit&, const auto&) const { return true; }
};

/// What the disk has is remembered by index. Other entries that take the place of written ones
/// count as written.
struct WrittenByIndex : ParallelWrite {
  using ParallelWrite::on;
  using ParallelWrite::ParallelWrite;

  void on(const Written& now, auto&) { written = std::max(written, now.last.index); }
  void on(const Truncated&, auto&) {}
};

// ---- what is under way

/// What was sent and not confirmed is under way for ever.
struct NothingIsLost : FlowControl {
  using FlowControl::FlowControl;
  using FlowControl::on;

  void on(const HeartbeatTimeout&, auto& node) {
    if (!node.leads()) return;
    only_heartbeat = true;
    for (const Window& window : windows) {
      const bool waits = window.size() > 0 && node.followers->find(window.to());
      if (waits) node.send(window.to(), AppendEntries{});
    }
    only_heartbeat = false;
  }
};

/// An entry that does not fit into a message is left out, and the next ones that fit are taken.
struct PacksAroundLarge : FlowControl {
  using FlowControl::FlowControl;
  using FlowControl::on;

  void on(const Departing<AppendEntries>& departing, auto& node) {
    std::vector<Entry> fit;
    std::uint64_t bytes = 0;
    for (const Entry& entry : departing.message.entries) {
      const std::uint64_t size = entry.command.bytes().size();
      if (!fit.empty() && bytes + size > limits.bytes_per_message) continue;
      fit.push_back(entry);
      bytes += size;
    }
    departing.message.entries = Entries(std::move(fit));
    FlowControl::on(departing, node);
  }
};

}  // namespace raft
