#pragma once
/// @file
/// A server that was cut off counts its terms up, one for each election that it cannot win. When it
/// is back, its term is later than everybody's, and deposes a leader with whom nothing is wrong. So
/// a server asks first who would vote for it, and begins a term only if a majority would.
/// Dissertation section 9.6.

#include <optional>
#include <tuple>
#include <utility>

#include "raft/availability/leadership_transfer.h"
#include "raft/core/server_set.h"
#include "raft/election/election.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// No candidacy without a majority that would vote for it.
struct PreVote {
  using builds_on = After<Election, Replication, LeadershipTransfer>;
  using hears = Events<ElectionTimeout, Current<RequestPreVote>, Current<RequestPreVoteReply>,
                       BecameCandidate, SteppedDown>;
  using objects_to = Questions<Candidacy>;
  using speaks = Messages<RequestPreVote, RequestPreVoteReply>;

  explicit PreVote(const Setup&) {}

  std::optional<ServerSet> willing;  ///< who would vote for this server; empty if it does not ask
  bool sure = false;                 ///< a majority would
  bool stands = false;               ///< this election timeout has made it a candidate

  // [ask]
  // Before the first term there is nobody to disturb.
  bool allows(const Candidacy&, const auto& node) const {
    return sure || node.summoned || node.term_and_vote.current_term == Term{};
  }

  void on(const ElectionTimeout&, auto& node) {
    if (std::exchange(stands, false) || node.leads() || !could_stand(node)) return;
    // Whom it does not hear it does not point its clients to.
    if (node.known_leader()) node.follow(std::nullopt, node);
    willing = ServerSet{node.me};
    for (const ServerId peer : node.peers) {
      node.send(peer, RequestPreVote{.last_log = node.log.last()});
    }
    stand_if_enough(node);
  }

  // Whether all other rules allow it.
  bool could_stand(const auto& node) {
    sure = true;
    const bool could = node.agreed(Candidacy{});
    sure = false;
    return could;
  }
  // [ask]-end

  // [answer]
  void on(const Current<RequestPreVote>& request, auto& node) {
    const RequestVote vote{.last_log = request.message.last_log};
    node.send(request.from, RequestPreVoteReply{node.agreed(Vote{request.from, vote})});
  }
  // [answer]-end

  // [stand]
  void on(const Current<RequestPreVoteReply>& reply, auto& node) {
    if (!willing || !reply.message.vote_granted) return;
    willing->add(reply.from);
    stand_if_enough(node);
  }

  void stand_if_enough(auto& node) {
    if (!node.agreed(Decision{*willing})) return;
    sure = true;
    node.tell(ElectionTimeout{});
    sure = false;
  }

  // The question is settled: this server stands, or there is a leader or a later term.
  void on(const BecameCandidate&, auto&) {
    willing.reset();
    stands = true;
  }
  void on(const SteppedDown&, auto&) { willing.reset(); }
  // [stand]-end

  auto fields() const { return std::tie(willing, sure, stands); }
  friend bool operator==(const PreVote&, const PreVote&) = default;
};

}  // namespace raft
