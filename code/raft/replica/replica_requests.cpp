// The path of a request through a ReplicaCore: its attempts, their replies, and its result.

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>

#include "raft/replica/replica_core_impl.h"

namespace raft::net {
namespace {

// A leader ignores a forwarded attempt that this many later ones of its sender have overtaken.
constexpr std::uint64_t max_reordering = 1024;
// A command in flight has copies in the log, the disk's queue and each connection. So further ones
// wait while this many bytes are in flight.
constexpr std::size_t max_bytes_in_flight = std::size_t{8} << 20;

bool is_change(const Request& request) {
  return request.kind == Request::Kind::add_member || request.kind == Request::Kind::remove_member;
}

const char* describe_refusal(Refusal refusal) {
  switch (refusal) {
    case Refusal::transfer_in_progress:
      return "the leader is transferring its leadership";
    case Refusal::too_much_uncommitted:
      return "the leader has too many uncommitted entries";
    default:
      return "no leader";
  }
}

}  // namespace

RequestId ReplicaCore::Impl::accept(Request request,
                                    std::optional<PendingRequests::Origin> origin) {
  std::uint64_t timeout =
      is_change(request) ? settings_.membership_timeout : settings_.request_timeout;
  // Only the leader knows why a change takes so long, so its error must arrive in time.
  if (is_change(request) && origin) timeout -= timeout / 10;
  std::optional<Request> addition;
  if (request.kind == Request::Kind::add_member && plan_change(configuration(), request)) {
    addition = request;
  }
  const RequestId id =
      pending_.add({.request = std::move(request), .origin = origin, .deadline = now_ + timeout});
  if (!addition) return id;
  // The cluster may need a moved replica's vote before it can commit the new address.
  is_expected_ = is_expected_ || confirms_address(*addition);
  additions_.emplace(id, *std::move(addition));
  return id;
}

// It ignores an attempt for an earlier term or run, because it may have accepted a copy then.
void ReplicaCore::Impl::receive_forwarded(ReplicaId sender, ForwardFrame frame) {
  const AttemptTag tag{frame.id};
  if (led_term_ == Term{} || !tag.has_term(led_term_)) return;
  // Each run of the sender counts from a random number, so the high bits tell the runs apart.
  const std::uint64_t sequence = tag.sequence();
  const coordination::AttemptId id{stirred(sender) ^ (sequence >> 24U), sequence, 1};
  if (!duplicates_.is_new(id, led_term_, sequence - std::min(sequence, max_reordering))) return;
  accept(std::move(frame.request), PendingRequests::Origin{sender, frame.id, led_term_});
}

void ReplicaCore::Impl::receive_response(ReplicaId sender, const ResponseFrame& response) {
  const InFlight* const found = find_attempt(response.id);
  if (found == nullptr || found->receiver != sender) return;
  const RequestId id = end_attempt(response.id);
  PendingRequests::Entry* const entry = pending_.find(id);
  if (entry == nullptr) return;
  std::string bytes(response.bytes);
  switch (response.outcome) {
    case ResponseFrame::Outcome::applied:
      return pending_.finish(id, std::move(bytes));
    case ResponseFrame::Outcome::rejected:
      // The frame cannot say that a rejection is permanent, so repeat the leader's check.
      if (is_change(entry->request)) {
        const auto plan = plan_change(configuration(), entry->request);
        if (!plan && plan.error() == bytes) return pending_.finish(id, permanent_rejection(bytes));
      }
      return pending_.finish(id, rejection(std::move(bytes)));
    case ResponseFrame::Outcome::unknown:
      entry->local = entry->request.kind == Request::Kind::read;
      if (entry->local) return pending_.retry(id, bytes);
      return pending_.finish(id, std::unexpected(Error{Error::Kind::unknown, bytes}));
    case ResponseFrame::Outcome::retry:
      return pending_.retry(id, bytes);
  }
}

std::uint64_t ReplicaCore::Impl::room_for_commands() const {
  if (!leads()) return std::numeric_limits<std::uint64_t>::max();
  if (transferring() || graceful_stop_.begun()) return 0;
  return pacer().room(last_index().value - server_.executed().value);
}

bool ReplicaCore::Impl::has_room_for_bytes() const {
  return bytes_in_flight_ < max_bytes_in_flight;
}

// A read here would wait until the state machine has caught up.
bool ReplicaCore::Impl::should_forward_read(const PendingRequests::Entry& entry) const {
  return pacer().far_behind() && !leads() && !entry.origin && !entry.local && can_reach_leader();
}

void ReplicaCore::Impl::start_attempts() {
  room_ = room_for_commands();
  while (room_ > 0 && has_room_for_bytes()) {
    const RequestId id = pending_.release_held();
    if (id == 0) break;
    // Under overload, every command would otherwise enter the log too late to get its result.
    if (pending_.find(id)->deadline <= now_ + settings_.request_timeout / 10) {
      pending_.finish(id, rejection("timed out behind earlier requests"));
    } else {
      attempt(id);
    }
  }
  for (const RequestId id : pending_.take_ready()) attempt(id);
}

void ReplicaCore::Impl::attempt(RequestId id) {
  const PendingRequests::Entry& entry = *pending_.find(id);
  const Request& request = entry.request;
  if (entry.origin && !(leads() && term() == entry.origin->term)) {
    return pending_.retry(id, "no leader");
  }
  if (graceful_stop_.begun() && !entry.origin) {
    return pending_.finish(id, permanent_rejection(stop_reason_));
  }
  if (!leads() && is_removed(self())) {
    return pending_.finish(id, permanent_rejection("this replica was removed from the cluster"));
  }
  if (const auto reason = entry.origin ? std::nullopt : reason_not_to_serve(request)) {
    return pending_.retry(id, *reason);
  }
  if (!knows_leader()) return pending_.retry(id, "no leader");
  const bool is_local_read = request.kind == Request::Kind::read && !should_forward_read(entry);
  const ReplicaId receiver = is_local_read ? self() : leader();
  // A request that waits for the connection keeps a known outcome.
  if (receiver != self() && !can_reach_leader()) {
    return pending_.retry(id, "the leader is unreachable");
  }
  std::size_t bytes = 0;
  if (!is_local_read && !is_change(request)) {
    if (room_ == 0 || !has_room_for_bytes()) return pending_.hold(id);
    --room_;
    bytes = request.bytes.size();
  }
  bytes_in_flight_ += bytes;
  const coordination::Attempt sent{coordination::Attempt::State::in_flight, 0, term(), now_};
  const std::uint64_t sequence = attempts_.add({id, receiver, sent, commit_index(), bytes});
  const std::uint64_t tag = AttemptTag::make(term(), sequence).value;
  if (receiver != self()) {
    out_.frames.emplace_back(receiver, encode(ForwardFrame{tag, request}));
  } else if (request.kind == Request::Kind::read) {
    server_.read({tag}, "", ReadPolicy::verified);
  } else if (request.kind == Request::Kind::propose) {
    server_.request({tag}, Command(request.bytes));
  } else {
    queue_change(tag, request);
  }
}

ReplicaCore::Impl::InFlight* ReplicaCore::Impl::find_attempt(std::uint64_t tag) {
  InFlight* const found = attempts_.find(AttemptTag{tag}.sequence());
  return found != nullptr && AttemptTag{tag}.has_term(found->attempt.term) ? found : nullptr;
}

// Returns the attempt's request, or 0 if the attempt has ended before.
RequestId ReplicaCore::Impl::end_attempt(std::uint64_t tag) {
  const InFlight* const found = find_attempt(tag);
  if (found == nullptr) return 0;
  const RequestId id = found->request;
  bytes_in_flight_ -= found->bytes;
  attempts_.erase(AttemptTag{tag}.sequence());
  return id;
}

void ReplicaCore::Impl::handle_reply(Reply& reply) {
  const RequestId id = end_attempt(reply.ticket.number);
  PendingRequests::Entry* const entry = pending_.find(id);
  if (entry == nullptr) return;
  if (auto* const executed = std::get_if<Executed>(&reply.outcome)) {
    if (entry->request.kind != Request::Kind::read) {
      return pending_.finish(id, std::move(executed->result));
    }
    entry->queued = true;
    queries_.push_back(id);
  } else if (const auto* const refused = std::get_if<Refused>(&reply.outcome)) {
    pending_.retry(id, describe_refusal(refused->why));
  } else if (std::holds_alternative<Replaced>(reply.outcome)) {
    pending_.retry(id, "the leader changed");
  } else if (std::holds_alternative<Unknown>(reply.outcome)) {
    pending_.finish(id, std::unexpected(Error{Error::Kind::unknown,
                                              "a snapshot replaced the command's log entry"}));
  }
}

// The state only gets newer, so a query is still linearizable in a later turn.
void ReplicaCore::Impl::run_queries() {
  if (queries_.empty()) return;
  const Pacing& pacing = settings_.pacing;
  const auto end = pacing.clock() + pacing.time_slice;
  while (!queries_.empty()) {
    const RequestId id = queries_.front();
    queries_.pop_front();
    const PendingRequests::Entry* const entry = pending_.find(id);
    if (entry == nullptr) continue;
    auto result = server_.machine().query(entry->request.bytes);
    pending_.finish(id, result ? *std::move(result) : permanent_rejection(result.error()));
    if (pacing.clock() >= end) return;
  }
}

void ReplicaCore::Impl::review_attempts() {
  const Term before = applied_term_;
  const Log& log = node().log;
  if (server_.executed() >= log.start()) applied_term_ = log.term_at(server_.executed());
  if (!std::exchange(review_due_, false) && applied_term_ == before) return;
  attempts_.for_each([this](std::uint64_t sequence, InFlight& in_flight) {
    if (review(sequence, in_flight)) return;
    bytes_in_flight_ -= in_flight.bytes;
    attempts_.erase(sequence);
  });
}

// Returns whether the attempt is still in flight.
bool ReplicaCore::Impl::review(std::uint64_t sequence, InFlight& in_flight) {
  PendingRequests::Entry* const entry = pending_.find(in_flight.request);
  if (entry == nullptr) return false;
  const bool is_read = entry->request.kind == Request::Kind::read;
  if (is_read && in_flight.receiver == self() && !entry->queued && should_forward_read(*entry)) {
    pending_.retry(in_flight.request, "the state machine is far behind");
    return false;
  }
  // Entries do not name their request, so a replica recognizes only the commands that it appended.
  in_flight.attempt.maybe_applied = is_change(entry->request)
                                        ? configuration_index() > in_flight.commit_index
                                        : !is_read && in_flight.receiver != self();
  switch (coordination::next_step(in_flight.attempt, is_read, *this)) {
    case coordination::NextStep::send:
      pending_.retry(in_flight.request, "the leader changed");
      return false;
    case coordination::NextStep::give_up:
      entry->leader = in_flight.receiver;
      return true;
    case coordination::NextStep::resend:
      if (in_flight.receiver != self() && can_reach_leader()) {
        const AttemptTag tag = AttemptTag::make(in_flight.attempt.term, sequence);
        out_.frames.emplace_back(in_flight.receiver,
                                 encode(ForwardFrame{tag.value, entry->request}));
        in_flight.attempt.sent_at = now_;
      }
      break;
    case coordination::NextStep::wait:
      break;
  }
  return true;
}

}  // namespace raft::net
