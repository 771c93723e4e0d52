#include "raft/replica/dispatcher.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/coordination/forwarding.h"

namespace raft::net {
namespace {

// A command in flight has copies in the log, the disk's queue and each connection. So further ones
// wait while this many bytes are in flight.
constexpr std::size_t max_bytes_in_flight = std::size_t{8} << 20;

}  // namespace

void Dispatcher::accept(Call& call, std::optional<Origin> origin) {
  const bool changes_members = call.request && is_change(*call.request);
  if (call.request && !origin) {
    const auto lifetime = replica_.settings.request_id_lifetime;
    call.request->id_lifetime_ms = static_cast<std::uint32_t>(lifetime.count());
  }
  const std::uint64_t timeout = call.request ? timeout_for(*call.request, origin.has_value()) : 0;
  const RequestId id = pending_.add(call, origin, replica_.now, timeout);
  if (changes_members && !replica_.stopped()) peers_.note_change(id);
}

std::uint64_t Dispatcher::timeout_for(const Request& request, bool is_forwarded) const {
  const ReplicaCore::Settings& settings = replica_.settings;
  std::uint64_t timeout =
      is_change(request) ? settings.membership_timeout : settings.request_timeout;
  if (request.timeout_ms) timeout = replica_.ticks_for(*request.timeout_ms);
  // The retries must end before the ID can expire.
  if (!request.request_id.empty()) {
    timeout = std::min(timeout, replica_.ticks_for(request.id_lifetime_ms / 2));
  }
  // Only the leader knows why a request takes so long, so its error must arrive in time.
  if (is_forwarded && (is_change(request) || request.timeout_ms)) timeout -= timeout / 10;
  return timeout;
}

// ---- Starting attempts

void Dispatcher::start_attempts() {
  room_ = std::numeric_limits<std::uint64_t>::max();
  if (replica_.leads()) room_ = leadership_.is_ending() ? 0 : backlog_.room();
  while (has_room()) {
    const RequestId id = pending_.release_held();
    if (id == 0) break;
    // Under overload, every command would otherwise enter the log too late to get its result.
    const PendingRequest& request = *pending_.find(id);
    if (request.deadline <= replica_.now + (request.deadline - request.accepted_at) / 10) {
      pending_.time_out(id, backlog_.behind());
    } else {
      attempt(id);
    }
  }
  pending_.take_ready(ready_);
  for (const RequestId id : ready_) attempt(id);
  to_.proposals.append();
  to_.reads.ask();
}

// Results pile up while their callbacks wait for a state machine that hangs.
bool Dispatcher::has_room() const {
  return room_ > 0 && pending_.bytes_in_flight() < max_bytes_in_flight &&
         pending_.callback_bytes() < PendingRequests::max_bytes;
}

// A read here would wait until the state machine has caught up.
bool Dispatcher::should_forward_read(const PendingRequest& request) const {
  return backlog_.far_behind() && !replica_.leads() && !request.origin && !request.local &&
         replica_.can_reach_leader();
}

// Otherwise it rejects the request, or lets it wait for a later tick.
bool Dispatcher::can_attempt(RequestId id, const PendingRequest& request) {
  const std::optional<Origin>& origin = request.origin;
  if (replica_.now >= request.deadline) {
    pending_.time_out(id, backlog_.behind());
  } else if (origin && !(replica_.leads() && replica_.term() == origin->term)) {
    pending_.retry(id, "the leader changed");
  } else if (const auto& reason = leadership_.stopping(); reason && !origin) {
    pending_.finish(id, rejection(Cause::stopped, *reason));
  } else if (!replica_.leads() && replica_.is_removed(replica_.id())) {
    pending_.finish(id, rejection(Cause::stopped, "this replica was removed from the cluster"));
  } else if (const auto why = origin ? std::nullopt : peers_.reason_not_to_serve(request.request)) {
    pending_.retry(id, *why, Cause::not_ready);
  } else if (!replica_.knows_leader()) {
    pending_.retry(id, "no leader");
  } else {
    return is_supported(id, request.request);
  }
  return false;
}

bool Dispatcher::is_supported(RequestId id, const Request& request) {
  const auto obstacle = upgrades_.obstacle_to(request);
  if (!obstacle) return true;
  if (is_transfer(request) && is_done(request, replica_.leader())) {
    pending_.finish(id, "");  // a leader of release 0.9 has taken over, and cannot confirm it
  } else if (obstacle->may_pass) {
    pending_.retry(id, obstacle->reason, Cause::not_ready);
  } else {
    pending_.finish(id, rejection(Cause::not_ready, obstacle->reason));
  }
  return false;
}

void Dispatcher::attempt(RequestId id) {
  PendingRequest* request = pending_.find(id);
  if (!can_attempt(id, *request)) return;
  const Request::Kind kind = request->request.kind;
  const bool is_local_read = kind == Request::Kind::read && !should_forward_read(*request);
  const bool is_forwarded = !is_local_read && !replica_.leads();
  // A request that waits for the connection keeps a known outcome.
  if (is_forwarded && !replica_.can_reach_leader()) {
    return pending_.retry(id, "the leader is unreachable");
  }
  if (is_local_read && !to_.reads.has_room()) {
    return pending_.retry(id, "the state machine is far behind", Cause::overloaded);
  }
  if (kind == Request::Kind::transfer_from && request->request.member == 0) {
    request->request.member = replica_.leader();
  }
  std::size_t bytes = 0;
  if (kind == Request::Kind::propose || (kind == Request::Kind::read && is_forwarded)) {
    if (!has_room()) return pending_.hold(id);
    --room_;
    bytes = is_forwarded ? to_.forwarder.cost_of(request->request) : request->request.bytes.size();
  }

  // The leader expects the IDs of forwarded attempts in order.
  const bool is_first = request->receiver == 0;
  if (is_forwarded || !is_first) {
    id = pending_.renew(id);
    request = pending_.find(id);
  }
  request->attempt = {coordination::Attempt::State::in_flight, 0, replica_.term(), replica_.now};
  request->receiver = is_forwarded ? replica_.leader() : replica_.id();
  request->commit_index = replica_.commit_index();
  pending_.start_attempt(*request, bytes);

  if (is_forwarded) return to_.forwarder.send(id, *request);
  if (kind == Request::Kind::propose) return to_.proposals.add(id, request->request);
  if (kind == Request::Kind::read) return to_.reads.add(id);
  if (is_transfer(request->request)) return to_.transfers.serve(id);
  to_.changes.add(id);
}

// ---- Reviewing attempts

void Dispatcher::review_attempts() {
  if (replica_.now < next_review_ && replica_.applied_term() == reviewed_term_) return;
  next_review_ = replica_.now + replica_.timing().heartbeat_interval;
  reviewed_term_ = replica_.applied_term();
  pending_.for_each([this](RequestId id, PendingRequest& request) { review(id, request); });
}

void Dispatcher::review(RequestId id, PendingRequest& request) {
  using State = PendingRequest::State;
  if (request.state == State::waiting || request.state == State::held) return;
  const bool is_read = request.request.kind == Request::Kind::read;
  const bool is_local = request.receiver == replica_.id();
  if (is_read && is_local && should_forward_read(request)) {
    return pending_.retry(id, "the state machine is far behind", Cause::overloaded);
  }
  if (request.state == State::readable) return;
  const bool forwarded_id = !is_local && !request.request.request_id.empty();
  const bool idempotent = is_read || is_transfer(request.request) || forwarded_id;
  // Entries do not name their request, so a replica recognizes only the commands that it appended.
  request.attempt.maybe_applied = is_change(request.request)
                                      ? replica_.configuration_index() > request.commit_index
                                      : !idempotent && !is_local;
  switch (coordination::next_step(request.attempt, idempotent, replica_)) {
    case coordination::NextStep::send:
      if (forwarded_id) return pending_.lose_attempt(id, "the leader changed");
      return pending_.retry(id, "the leader changed");
    case coordination::NextStep::give_up:
      return await_former_leader(id, request);
    case coordination::NextStep::resend:
      if (!is_local && replica_.can_reach_leader()) resend(id, request);
      return;
    case coordination::NextStep::wait:
      return;
  }
}

// The leader normally ignores a copy of an attempt, so a copy cannot replace a lost response. With
// a request ID it can, and the first response to either counts.
void Dispatcher::resend(RequestId id, PendingRequest& request) {
  if (!request.request.request_id.empty()) request.uncertain = request.request.is_repeat = true;
  request.attempt.sent_at = replica_.now;
  to_.forwarder.send(id, request);
}

// The former leader responds once it has applied the entry. That takes longer while it reports a
// backlog, as it does if it has handed over because of a slow call.
void Dispatcher::await_former_leader(RequestId id, PendingRequest& request) {
  const bool may_respond =
      request.receiver == replica_.leader() || leadership_.is_far_behind(request.receiver);
  if (may_respond || !request.orphaned_at) {
    request.orphaned_at = replica_.now;
  } else if (replica_.now - *request.orphaned_at >= replica_.timing().election_timeout_min) {
    pending_.lose_attempt(id, "the leader changed before it responded");
  }
}

}  // namespace raft::net
