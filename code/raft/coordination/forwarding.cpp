#include "raft/coordination/forwarding.h"

namespace raft::coordination {

NextStep next_step(const Attempt& attempt, bool idempotent, const LocalServer& server) {
  if (attempt.state == Attempt::State::idle) return NextStep::wait;
  if (attempt.state == Attempt::State::unsent) return NextStep::send;

  if ((idempotent ? server.term() : server.applied_term()) > attempt.term) {
    if (attempt.maybe_applied) return NextStep::give_up;
    // rule: retry-at-new-leader
    return NextStep::send;
  }
  // The message may have been lost.
  const bool overdue = server.ticks() - attempt.sent_at >= server.timing().election_timeout_min;
  if (!overdue || server.leads()) return NextStep::wait;
  return server.term() == attempt.term && server.knows_leader() ? NextStep::resend : NextStep::wait;
}

}  // namespace raft::coordination
