#include "raft/replica/forwarder.h"

#include <algorithm>
#include <string>
#include <utility>

#include "raft/core/random.h"

namespace raft::net {
namespace {

// A leader ignores a forwarded attempt once it has seen one whose ID is this much higher.
constexpr std::uint64_t max_reordering = 2048;
constexpr unsigned block_bits = 24;
// However small the recent results were, this keeps the next from all being in flight at once.
constexpr std::size_t min_result_bytes = 1024;

}  // namespace

void Forwarder::send(RequestId id, const PendingRequest& request) {
  const AttemptTag tag = AttemptTag::make(request.attempt.term, id);
  const bool has_options = request.request.timeout_ms || !request.request.request_id.empty();
  std::optional<std::uint32_t> timeout_ms;
  if (has_options && replica_.speaks(request.receiver, extended_protocol)) {
    const std::uint64_t left = std::max(request.deadline, replica_.now + 2) - replica_.now - 1;
    timeout_ms = std::max(static_cast<std::uint32_t>(replica_.duration_of(left).count()), 1U);
  } else if (!request.request.request_id.empty()) {
    return;  // the leader has been replaced by release 0.9, which would not know the ID
  }
  replica_.out.frames.emplace_back(request.receiver,
                                   encode_forward(tag.value, request.request, timeout_ms));
}

void Forwarder::receive(ReplicaId sender, const ResponseFrame& response) {
  const AttemptTag tag{response.id};
  const RequestId id = tag.sequence();
  PendingRequest* const request = pending_.find_in_flight(id);
  if (request == nullptr || request->receiver != sender) return;
  if (!tag.has_term(request->attempt.term)) return;
  // The estimate follows a larger result at once, and smaller ones slowly.
  expected_result_bytes_ =
      std::max({response.bytes.size(), expected_result_bytes_ * 15 / 16, min_result_bytes});
  responded_at_ = replica_.now;

  std::string bytes(response.bytes);
  switch (response.outcome) {
    case ResponseFrame::Outcome::applied:
      return pending_.finish(id, std::move(bytes));
    case ResponseFrame::Outcome::rejected:
      return pending_.finish(id, rejection(cause_of_rejection(request->request, response), bytes));
    case ResponseFrame::Outcome::unknown: {
      const Cause cause = response.cause.value_or(Cause::timed_out);
      request->local = request->request.kind == Request::Kind::read;
      if (request->local) return pending_.retry(id, bytes, cause);
      // A repeat would only return the same oversized result.
      if (cause == Cause::overloaded) return pending_.finish(id, unknown_outcome(cause, bytes));
      return pending_.lose_attempt(id, std::move(bytes), cause);
    }
    case ResponseFrame::Outcome::retry:
      return pending_.retry(id, bytes, response.cause.value_or(Cause::no_leader));
  }
}

// A leader of release 0.9 sends no cause, so we repeat its check of a change.
Cause Forwarder::cause_of_rejection(const Request& request, const ResponseFrame& response) const {
  if (response.cause) return *response.cause;
  if (!is_change(request)) return Cause::overloaded;
  const auto plan = plan_change(replica_.configuration(), request);
  return !plan && plan.error() == response.bytes ? Cause::invalid : Cause::not_ready;
}

// It ignores an attempt for an earlier term or run, because it may have accepted a copy then.
std::optional<Origin> Forwarder::accept(ReplicaId sender, const ForwardFrame& frame) {
  const AttemptTag tag{frame.id};
  if (led_term_ == Term{} || !tag.has_term(led_term_)) return std::nullopt;
  // Each run of the sender counts from a random number, so the high bits tell the runs apart. A
  // long run passes through many such blocks, whose attempts we forget.
  const std::uint64_t sequence = tag.sequence();
  const std::uint64_t block = sequence >> block_bits;
  duplicates_.forget(stirred(sender) ^ (block - 2));
  const coordination::AttemptId id{
      .origin = stirred(sender) ^ block, .request = sequence, .attempt = 1};
  const std::uint64_t oldest = sequence - std::min(sequence, max_reordering);
  if (!duplicates_.is_new(id, led_term_, oldest) && !frame.request.is_repeat) return std::nullopt;
  return Origin{sender, frame.id, led_term_, replica_.speaks(sender, extended_protocol)};
}

void Forwarder::poll() {
  if (replica_.leads()) led_term_ = replica_.term();
  // After a pause, the next requests may be of another kind.
  if (replica_.now - responded_at_ > replica_.timing().election_timeout_min) {
    expected_result_bytes_ = std::max(expected_result_bytes_, initial_result_bytes);
  }
}

}  // namespace raft::net
