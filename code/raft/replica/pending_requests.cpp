#include "raft/replica/pending_requests.h"

namespace raft::net {
namespace {

std::string encode_response(RequestId id, const Result& result) {
  using enum ResponseFrame::Outcome;
  if (!result) {
    const auto outcome = result.error().kind == Error::Kind::rejected ? rejected : unknown;
    return encode(ResponseFrame{id, outcome, result.error().message});
  }
  if (result->size() <= max_command_bytes) return encode(ResponseFrame{id, applied, *result});
  return encode(ResponseFrame{id, unknown, "the result is too large to return from the leader"});
}

std::string describe_timeout(const PendingRequests::Entry& entry, bool behind) {
  if (entry.queued) return "timed out behind earlier requests";
  if (!entry.reason.empty()) return "timed out: " + entry.reason;
  if (!entry.in_flight) return "timed out: no leader";
  return behind ? "timed out while the state machine was applying earlier commands"
                : "timed out: no response from the leader or from a majority";
}

}  // namespace

Result rejection(std::string message) {
  return std::unexpected(Error{Error::Kind::rejected, std::move(message)});
}

Result permanent_rejection(std::string message) {
  return std::unexpected(Error{Error::Kind::rejected, std::move(message), /*permanent=*/true});
}

std::optional<Error> check_limits(Usage others, std::size_t size) {
  if (size > max_command_bytes) {
    return Error{.message = "the request has " + std::to_string(size) +
                            " bytes, and the limit is " + std::to_string(max_command_bytes),
                 .permanent = true};
  }
  if (others.count >= PendingRequests::max_count ||
      others.bytes + size > PendingRequests::max_bytes) {
    return Error{.message = "too many pending requests; retry when earlier ones have finished"};
  }
  return std::nullopt;
}

RequestId PendingRequests::add(Entry entry) {
  const std::size_t size = entry.request.bytes.size();
  std::optional<Error> error = check_limits(usage(), size);
  bytes_ += size;
  const RequestId id = entries_.add(std::move(entry));
  if (error) {
    finish(id, std::unexpected(*std::move(error)));
  } else {
    ready_.push_back(id);
  }
  return id;
}

std::vector<RequestId> PendingRequests::take_ready() {
  std::erase_if(ready_, [this](RequestId id) { return find(id) == nullptr; });
  for (const RequestId id : ready_) {
    Entry& entry = *find(id);
    entry.in_flight = true;
    entry.reason.clear();
  }
  return std::exchange(ready_, {});
}

void PendingRequests::hold(RequestId id) {
  Entry& entry = *find(id);
  entry.in_flight = false;
  entry.queued = true;
  held_.push_back(id);
}

RequestId PendingRequests::release_held() {
  while (!held_.empty()) {
    const RequestId id = held_.front();
    held_.pop_front();
    if (Entry* const entry = find(id)) {
      entry->in_flight = true;
      entry->queued = false;
      return id;
    }
  }
  return 0;
}

void PendingRequests::finish(RequestId id, Result result) {
  const Entry* const entry = find(id);
  if (entry == nullptr) return;
  if (const auto& origin = entry->origin) {
    out_.frames.emplace_back(origin->replica, encode_response(origin->id, result));
  } else {
    out_.results.emplace_back(id, std::move(result));
  }
  remove(id);
}

// A forwarded request goes back to its origin, which has the caller's deadline.
void PendingRequests::retry(RequestId id, std::string_view reason) {
  Entry* const entry = find(id);
  if (entry == nullptr) return;
  if (const auto& origin = entry->origin) {
    const ResponseFrame response{origin->id, ResponseFrame::Outcome::retry, reason};
    out_.frames.emplace_back(origin->replica, encode(response));
    return remove(id);
  }
  entry->in_flight = false;
  entry->leader = 0;
  entry->ticks_since_leader_change = 0;
  entry->reason = reason;
  retrying_.push_back(id);
}

void PendingRequests::tick(std::uint64_t now, ReplicaId leader, std::uint64_t grace, bool behind) {
  entries_.for_each([&](RequestId id, Entry& entry) {
    if (entry.leader != 0 && entry.leader != leader) ++entry.ticks_since_leader_change;
    if (entry.ticks_since_leader_change > grace) {
      fail(id, "the leader changed before it responded");
    } else if (now >= entry.deadline) {
      fail(id, describe_timeout(entry, behind));
    }
  });
  while (!held_.empty() && find(held_.front()) == nullptr) held_.pop_front();
  ready_.insert(ready_.end(), retrying_.begin(), retrying_.end());
  retrying_.clear();
}

void PendingRequests::fail_all(const std::string& reason) {
  entries_.for_each([&](RequestId id, const Entry& entry) {
    if (entry.origin && !entry.in_flight) return retry(id, "the leader has stopped");
    fail(id, reason, /*permanent=*/true);
  });
  ready_.clear();
  retrying_.clear();
  held_.clear();
}

void PendingRequests::fail(RequestId id, const std::string& reason, bool permanent) {
  const Entry& entry = *find(id);
  if (entry.in_flight && entry.request.kind != Request::Kind::read) {
    return finish(id, std::unexpected(Error{Error::Kind::unknown, reason}));
  }
  finish(id, permanent ? permanent_rejection(reason) : rejection(reason));
}

void PendingRequests::remove(RequestId id) {
  bytes_ -= find(id)->request.bytes.size();
  entries_.erase(id);
}

}  // namespace raft::net
