#include "raft/coordination/forwarding.h"

#include <algorithm>

namespace raft::coordination {

NextStep next_step(const Attempt& attempt, bool idempotent, const LocalServer& server) {
  if (attempt.state == Attempt::State::idle) return NextStep::wait;
  if (attempt.state == Attempt::State::unsent) return NextStep::send;

  if ((idempotent ? server.term() : server.applied_term()) > attempt.term) {
    if (attempt.maybe_applied) return NextStep::give_up;
    // rule: retry-at-new-leader
    return NextStep::send;
  }
  // The message may have been lost. But while the link is busy, it or its entry is probably still
  // in transit, and a copy would only add to the delay.
  std::uint64_t since = attempt.sent_at;
  // rule: wait-for-busy-link
  since = std::max(since, server.leader_link_busy_at());
  const bool overdue = server.ticks() - since >= server.timing().election_timeout_min;
  if (!overdue || server.leads()) return NextStep::wait;
  return server.term() == attempt.term && server.knows_leader() ? NextStep::resend : NextStep::wait;
}

}  // namespace raft::coordination
