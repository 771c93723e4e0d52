#pragma once
/// @file
/// A server that hears its leader takes part in no election, whoever asks. So nobody can depose a
/// leader that serves a majority: not a server that was removed and has not heard of it, nor one
/// whose addition was rolled back. Paper section 6, last paragraph; dissertation section 4.2.3.
///
/// Leases rest on it too (clients/leader_lease.h): who has confirmed a leader elects no other for
/// the shortest election timeout.

#include <cstdint>
#include <tuple>
#include <type_traits>

#include "raft/election/election.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"

namespace raft {

/// Does not heed candidates while there is a leader. Their terms teach nothing either: that is how
/// they would depose it.
struct Stickiness {
  using builds_on = After<Election>;
  using hears = Events<Tick, Every<Current>, Restored>;
  using objects_to = Questions<Heed<RequestVote>, Heed<RequestPreVote>>;

  explicit Stickiness(const Setup& setup) : silence(setup.timing.election_timeout_min) {}

  std::uint32_t silence;  ///< ticks since this server has heard its leader

  void on(const Tick&, auto&) { ++silence; }

  template <class M>
  void on(const Current<M>& message, auto& node) {
    // A server that takes part in a pre-vote is no longer the leader.
    if constexpr (!std::is_same_v<M, RequestPreVote> && !std::is_same_v<M, RequestPreVoteReply>) {
      if (silence > 0 && message.from == node.known_leader()) silence = 0;
    }
  }

  // It may have heard its leader a moment before it crashed.
  void on(const Restored& restored, auto&) {
    if (restored.saved.term_and_vote != TermAndVote{}) silence = 0;
  }

  // [heed]
  bool has_leader(const auto& node) const {
    return node.leads() || silence < node.election_timer.shortest();
  }

  // Unless it is the leader's own wish.
  bool allows(const Heed<RequestVote>& question, const auto& node) const {
    return question.received.message.transfer || !has_leader(node);
  }
  bool allows(const Heed<RequestPreVote>&, const auto& node) const { return !has_leader(node); }
  // [heed]-end

  auto fields() const { return std::tie(silence); }
  friend bool operator==(const Stickiness&, const Stickiness&) = default;
};

}  // namespace raft
