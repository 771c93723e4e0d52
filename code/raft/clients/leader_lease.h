#pragma once
/// @file
/// Whoever has confirmed a leader elects no other for an election timeout. So the leader need not
/// ask again for as long as its clock says that this time cannot be over, even if clocks are as
/// wrong as they may be. Dissertation section 6.4.1.
///
/// That servers which hear a leader elect no other is no rule of chapters 2 to 9. It is chapter
/// 10's Stickiness; until then a lease can be broken.

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "raft/clients/reads.h"
#include "raft/clients/verify_before_read.h"

namespace raft {

/// How long a lease lasts on the clock of the leader, in ticks, if the clocks of the others may run
/// too fast and its own too slowly. A server may vote up to one tick early on its own clock.
constexpr std::uint32_t lease_length(const Timing& timing) {
  const std::uint64_t shortest = timing.election_timeout_min - 1;
  return static_cast<std::uint32_t>(shortest * (1000 - timing.clock_error) /
                                    (1000 + timing.clock_error));
}

/// A read by lease waits as one that is verified does, unless the lease lasts.
struct LeaderLease {
  using builds_on = After<Reads, IfListed<VerifyBeforeRead>>;
  using hears = Events<LeaderVerified, Tick, TicksMissed, Elected>;
  using objects_to = Questions<AnswerRead>;

  explicit LeaderLease(const Setup& setup) : lease(lease_length(setup.timing)) {}

  std::uint32_t lease;
  std::uint32_t lease_left = 0;     ///< ticks
  std::uint64_t verified_read = 0;  ///< reads up to this one need no lease

  // [lease]
  bool allows(const AnswerRead& question, const auto&) const {
    const WaitingRead& read = question.read;
    return read.policy != ReadPolicy::lease || lease_left > 0 || read.number <= verified_read;
  }

  // It begins when the leader asked, and not when it heard the answer.
  void on(const LeaderVerified& verified, auto& node) {
    verified_read = verified.up_to;
    lease_left = lease > verified.ticks ? lease - verified.ticks : 0;
    node.serve(node);
  }

  void on(const Tick&, auto&) {
    if (lease_left > 0) --lease_left;
  }

  void on(const TicksMissed& missed, auto&) { lease_left -= std::min(lease_left, missed.count); }

  void on(const Elected&, auto&) { lease_left = 0; }
  // [lease]-end

  auto fields() const { return std::tie(lease, lease_left, verified_read); }
  friend bool operator==(const LeaderLease&, const LeaderLease&) = default;
};

}  // namespace raft
