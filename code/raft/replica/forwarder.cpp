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
  replica_.out.frames.emplace_back(request.receiver, encode_forward(tag.value, request.request));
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
      // The frame cannot say that a rejection is permanent, so repeat the leader's check.
      if (is_change(request->request)) {
        const auto plan = plan_change(replica_.configuration(), request->request);
        if (!plan && plan.error() == bytes) return pending_.finish(id, permanent_rejection(bytes));
      }
      return pending_.finish(id, rejection(std::move(bytes)));
    case ResponseFrame::Outcome::unknown:
      request->local = request->request.kind == Request::Kind::read;
      if (request->local) return pending_.retry(id, bytes);
      return pending_.finish(id, unknown_outcome(std::move(bytes)));
    case ResponseFrame::Outcome::retry:
      return pending_.retry(id, bytes);
  }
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
  if (!duplicates_.is_new(id, led_term_, oldest)) return std::nullopt;
  return Origin{sender, frame.id, led_term_};
}

void Forwarder::poll() {
  if (replica_.leads()) led_term_ = replica_.term();
  // After a pause, the next requests may be of another kind.
  if (replica_.now - responded_at_ > replica_.timing().election_timeout_min) {
    expected_result_bytes_ = std::max(expected_result_bytes_, initial_result_bytes);
  }
}

}  // namespace raft::net
