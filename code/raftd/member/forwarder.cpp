#include "raftd/member/forwarder.h"

#include <string>
#include <utility>

namespace raft::member {

void Forwarder::send(PendingRequest& request) {
  const auto& leader_term = request.context.leader_term;
  if (leader_term && !(core_.raft.leads() && core_.raft.term() == *leader_term)) {
    return pending_.fail(request, store::Error::not_leader);
  }
  if (cluster_.leader() == 0) {
    request.attempt.state = Attempt::State::unsent;
    return;
  }
  request.attempt = {.state = Attempt::State::in_flight,
                     .number = request.attempt.number + 1,
                     .term = core_.raft.term()};
  transmit(request);
}

void Forwarder::transmit(PendingRequest& request) {
  Attempt& attempt = request.attempt;
  attempt.sent_at = core_.ticks;
  const security::ProposalId id{core_.origin, request.id};
  if (request.is_proposal() && core_.raft.leads()) {
    batch_.add({core_.id, id, attempt.number, attempt.term, request.deadline}, request.command);
    return;
  }
  const auto timeout = core_.duration_of(request.deadline - core_.ticks);
  LeaderRequest message{.id = id,
                        .attempt = attempt.number,
                        .term = attempt.term.value,
                        .timeout_ms = static_cast<std::uint64_t>(timeout.count()),
                        .oldest_pending = pending_.oldest(),
                        .operation = request.operation};
  if (request.is_proposal()) {
    message.operation = ProposeCommand{std::string(request.command.bytes())};
  }
  core_.send(cluster_.leader(), std::move(message));
}

void Forwarder::retry() {
  pending_.for_each([this](PendingRequest& request) { retry(request); });
}

void Forwarder::retry(PendingRequest& request) {
  switch (coordination::next_step(request.attempt, !request.is_proposal(), server_)) {
    case coordination::NextStep::wait:
      return;
    case coordination::NextStep::send:
      return send(request);
    case coordination::NextStep::resend:
      return transmit(request);
    case coordination::NextStep::give_up:
      return pending_.fail(request, store::Error::timeout);
  }
}

void Forwarder::snapshot_installed() {
  pending_.for_each(
      [](PendingRequest& request) { request.attempt.maybe_applied = request.is_proposal(); });
}

}  // namespace raft::member
