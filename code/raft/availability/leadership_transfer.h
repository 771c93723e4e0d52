#pragma once
/// @file
/// A leader that is about to be stopped hands its office over, instead of leaving the cluster
/// without a leader until somebody loses patience. Dissertation section 3.10.

#include <cstdint>
#include <optional>
#include <tuple>

#include "raft/availability/inputs.h"
#include "raft/clients/reads.h"
#include "raft/election/election.h"
#include "raft/membership/membership.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// A leader on its way out of office.
struct Handover {
  ServerId to = {};
  std::uint32_t ticks = 0;  ///< since it began
  bool called = false;      ///< the successor has been told to stand

  auto fields() const { return std::tie(to, ticks, called); }
  friend bool operator==(const Handover&, const Handover&) = default;
};

/// Brings one follower up to date while nothing new is taken in, and then lets it stand for
/// election at once.
struct LeadershipTransfer {
  using builds_on = After<Election, Replication, Membership, Reads>;
  using hears = Events<TransferLeadership, Current<AppendEntriesReply>, Tick, Elected, SteppedDown,
                       Current<TimeoutNow>, Departing<RequestVote>>;
  using objects_to = Questions<Proposal, MembershipChange, AnswerRead>;
  using speaks = Messages<TimeoutNow>;

  explicit LeadershipTransfer(const Setup&) {}

  std::optional<Handover> handover;  ///< of a leader
  bool promise_released = false;     ///< in this reign, a follower may have been told to stand
  bool summoned = false;             ///< this server stands because the leader wants it

  // [hand-over]
  void on(const TransferLeadership& wanted, auto& node) {
    const auto answer = [&](const Answer& said) {
      node.effects().answers.push_back({wanted.ticket, said});
    };
    const auto refuse = [&](Refusal why) { answer(Refused{why, node.known_leader()}); };
    if (!node.leads()) return refuse(Refusal::not_leader);
    if (handover) return refuse(Refusal::transfer_in_progress);
    if (wanted.to == node.me || !node.voters.contains(wanted.to)) {
      return refuse(Refusal::no_such_voter);
    }
    handover = Handover{.to = wanted.to};
    answer(TransferBegun{});
    call_if_ready(node);
  }

  void call_if_ready(auto& node) {
    if (!handover || handover->called) return;
    if (node.followers->of(handover->to).match_index() != node.log.last_index()) return;
    handover->called = promise_released = true;
    node.send(handover->to, TimeoutNow{});
  }

  void on(const Current<AppendEntriesReply>&, auto& node) { call_if_ready(node); }
  // [hand-over]-end

  bool allows(const Proposal& proposal, const auto&) const {
    if (handover) proposal.why = Refusal::transfer_in_progress;
    return !handover;
  }
  bool allows(const MembershipChange& change, const auto&) const {
    if (handover) change.why = Refusal::transfer_in_progress;
    return !handover;
  }

  // If the successor does not take the office in the time of an election, this leader goes on.
  void on(const Tick&, auto& node) {
    if (handover && ++handover->ticks >= node.election_timer.shortest()) handover.reset();
  }
  void on(const SteppedDown&, auto&) { handover.reset(); }

  // Whoever is told to stand is voted for although the others hear this leader. The message may
  // arrive at any time, so a lease holds nothing any more until the next reign.
  bool allows(const AnswerRead& question, const auto& node) const {
    return question.read.policy != ReadPolicy::lease || !promise_released ||
           question.read.number <= node.verified_read;
  }
  void on(const Elected&, auto&) { promise_released = false; }

  // [stand]
  void on(const Current<TimeoutNow>&, auto& node) {
    summoned = true;
    node.tell(ElectionTimeout{});
    summoned = false;
  }
  void on(const Departing<RequestVote>& departing, auto&) { departing.message.transfer = summoned; }
  // [stand]-end

  auto fields() const { return std::tie(handover, promise_released, summoned); }
  friend bool operator==(const LeadershipTransfer&, const LeadershipTransfer&) = default;
};

}  // namespace raft
