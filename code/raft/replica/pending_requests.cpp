#include "raft/replica/pending_requests.h"

namespace raft::net {
namespace {

using State = PendingRequest::State;

std::string encode_failure(const Origin& origin, ResponseFrame::Outcome outcome,
                           std::string_view reason, Cause cause) {
  // For the follower's caller, a leader that has stopped is only a missing leader.
  if (cause == Cause::stopped) cause = Cause::no_leader;
  ResponseFrame frame{origin.tag, outcome, reason};
  if (origin.knows_causes) frame.cause = cause;
  return encode(frame);
}

std::string encode_response(const Origin& origin, const Result& result) {
  using enum ResponseFrame::Outcome;
  if (!result) {
    const auto outcome = result.error().kind == Error::Kind::rejected ? rejected : unknown;
    return encode_failure(origin, outcome, result.error().message, result.error().cause);
  }
  if (result->size() <= max_command_bytes) {
    return encode(ResponseFrame{origin.tag, applied, *result});
  }
  return encode_failure(origin, unknown, "the result is too large to return from the leader",
                        Cause::overloaded);
}

Error too_large(const std::string& what, std::size_t size, std::size_t limit) {
  return rejection(Cause::invalid, what + " has " + std::to_string(size) +
                                       " bytes, and the limit is " + std::to_string(limit))
      .error();
}

}  // namespace

std::optional<Error> check_limits(Usage others, const Request& request) {
  const std::size_t size = request.bytes.size();
  if (size > max_command_bytes) return too_large("the request", size, max_command_bytes);
  if (request.request_id.size() > max_request_id_bytes) {
    return too_large("the request ID", request.request_id.size(), max_request_id_bytes);
  }
  if (others.count >= PendingRequests::max_count ||
      others.bytes + size > PendingRequests::max_bytes) {
    return Error{.message = "too many pending requests; retry when earlier ones have finished",
                 .cause = Cause::overloaded};
  }
  return std::nullopt;
}

// ---- Accepting

// The callback moves last, so that it is not lost if memory runs out.
RequestId PendingRequests::add(Call& call, std::optional<Origin> origin, std::uint64_t now,
                               std::uint64_t timeout) {
  if (!call.request) {
    complete(call.done, call.blocking, std::unexpected(call.request.error()));
    return 0;
  }
  const std::size_t size = call.request->bytes.size();
  std::optional<Error> error = check_limits(usage(), *call.request);
  const RequestId id = records_.add();
  PendingRequest& added = *find(id);
  added.request = *std::move(call.request);
  added.done = std::exchange(call.done, nullptr);
  added.blocking = call.blocking;
  added.origin = origin;
  added.accepted_at = now;
  added.deadline = now + timeout;
  bytes_ += size;
  if (error) {
    finish(id, std::unexpected(*std::move(error)));
  } else {
    ready_.push_back(id);
  }
  return id;
}

void PendingRequests::note_addition(RequestId id) {
  PendingRequest& request = *find(id);
  additions_.emplace(id, request.request);
  request.addition = id;
}

// ---- Attempts

PendingRequest* PendingRequests::find_in_flight(RequestId id) {
  PendingRequest* const request = find(id);
  return request != nullptr && request->state == State::in_flight ? request : nullptr;
}

void PendingRequests::take_ready(std::vector<RequestId>& ids) {
  ids.clear();
  ids.swap(ready_);
  std::erase_if(ids, [this](RequestId id) { return find(id) == nullptr; });
}

void PendingRequests::hold(RequestId id) {
  find(id)->state = State::held;
  held_.push_back(id);
}

RequestId PendingRequests::release_held() {
  while (!held_.empty()) {
    const RequestId id = held_.front();
    held_.pop_front();
    if (find(id) != nullptr) return id;
  }
  return 0;
}

RequestId PendingRequests::renew(RequestId id) {
  const RequestId renewed = records_.add();
  *find(renewed) = std::move(*find(id));
  records_.erase(id);
  return renewed;
}

void PendingRequests::start_attempt(PendingRequest& request, std::size_t bytes) {
  request.state = State::in_flight;
  request.reason.clear();
  request.bytes = bytes;
  bytes_in_flight_ += bytes;
}

void PendingRequests::end_attempt(PendingRequest& request) {
  bytes_in_flight_ -= std::exchange(request.bytes, 0);
  request.state = State::waiting;
  request.orphaned_at.reset();
}

// A forwarded request goes back to its origin, which has the caller's deadline.
void PendingRequests::retry(RequestId id, std::string_view reason, Cause cause) {
  PendingRequest* const request = find(id);
  if (request == nullptr) return;
  if (const auto& origin = request->origin) {
    out_.responses.emplace_back(
        origin->replica, encode_failure(*origin, ResponseFrame::Outcome::retry, reason, cause));
    return remove(id);
  }
  // A leader lets a transfer be retried while it is in progress.
  if (is_transfer(request->request) && request->state == State::in_flight)
    request->uncertain = true;
  end_attempt(*request);
  request->reason = reason;
  request->cause = cause;
  retrying_.push_back(id);
}

void PendingRequests::lose_attempt(RequestId id, std::string reason, Cause cause) {
  PendingRequest& request = *find(id);
  if (request.request.request_id.empty() || request.origin) {
    return finish(id, unknown_outcome(cause, std::move(reason)));
  }
  request.uncertain = true;
  retry(id, reason, cause);
}

// ---- Results

void PendingRequests::finish(RequestId id, Result result) {
  PendingRequest* const request = find(id);
  if (request == nullptr) return;
  if (!result && request->uncertain) {
    result = unknown_outcome(result.error().cause, std::move(result.error().message));
  }
  if (const auto& origin = request->origin) {
    out_.responses.emplace_back(origin->replica, encode_response(*origin, result));
  } else {
    complete(request->done, request->blocking, std::move(result));
  }
  remove(id);
}

void PendingRequests::complete(Callback& done, bool blocking, Result result) {
  if (!blocking && result) callback_bytes_ += result->size();
  Completion& completion = (blocking ? out_.results : callbacks_).emplace_back();
  completion.done = std::exchange(done, nullptr);
  completion.result = std::move(result);
}

void PendingRequests::take_callbacks(std::vector<Completion>& callbacks) {
  callbacks.swap(callbacks_);
  callback_bytes_ = 0;
}

void PendingRequests::fail(RequestId id, std::string reason, Cause cause) {
  const PendingRequest& request = *find(id);
  const bool may_take_effect =
      request.state == State::in_flight && request.request.kind != Request::Kind::read;
  finish(id, may_take_effect ? unknown_outcome(cause, std::move(reason))
                             : rejection(cause, std::move(reason)));
}

void PendingRequests::time_out(RequestId id, bool behind) {
  const PendingRequest& request = *find(id);
  if (request.state == State::held || request.state == State::readable) {
    return fail(id, "timed out behind earlier requests", Cause::overloaded);
  }
  if (!request.reason.empty()) return fail(id, "timed out: " + request.reason, request.cause);
  if (request.state == State::waiting) return fail(id, "timed out at once", Cause::timed_out);
  fail(id,
       behind ? "timed out while the state machine was applying earlier commands"
              : "timed out: no response from the leader or from a majority",
       Cause::timed_out);
}

void PendingRequests::tick(std::uint64_t now, bool behind) {
  records_.for_each([&](RequestId id, const PendingRequest& request) {
    if (now >= request.deadline) time_out(id, behind);
  });
  while (!held_.empty() && find(held_.front()) == nullptr) held_.pop_front();
  ready_.insert(ready_.end(), retrying_.begin(), retrying_.end());
  retrying_.clear();
}

void PendingRequests::fail_all(const std::string& reason) {
  records_.for_each([&](RequestId id, const PendingRequest& request) {
    const bool had_no_effect = request.state == State::waiting || request.state == State::held;
    if (request.origin && had_no_effect) return retry(id, "the leader has stopped");
    fail(id, reason, Cause::stopped);
  });
  ready_.clear();
  retrying_.clear();
  held_.clear();
}

void PendingRequests::remove(RequestId id) {
  PendingRequest& request = *find(id);
  end_attempt(request);
  bytes_ -= request.request.bytes.size();
  if (request.addition != 0) additions_.erase(request.addition);
  records_.erase(id);
}

}  // namespace raft::net
