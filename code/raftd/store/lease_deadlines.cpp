#include "raftd/store/lease_deadlines.h"

#include <algorithm>

namespace raft::store {

LeaseDeadlines::LeaseDeadlines(const Leases& leases, Time now) {
  for (const Lease& lease : leases.all()) {
    const std::int64_t seconds = lease.remaining == 0 ? lease.ttl : lease.remaining;
    set(lease.id, now + std::chrono::seconds(seconds));
  }
}

void LeaseDeadlines::renew(const Lease& lease, Time now) {
  forget(lease.id);
  set(lease.id, now + std::chrono::seconds(lease.ttl));
}

void LeaseDeadlines::set(LeaseId id, Time deadline) {
  deadlines_[id] = deadline;
  in_order_.emplace(deadline, id);
}

void LeaseDeadlines::forget(LeaseId id) {
  const auto found = deadlines_.find(id);
  if (found == deadlines_.end()) return;
  in_order_.erase({found->second, id});
  deadlines_.erase(found);
}

std::vector<LeaseId> LeaseDeadlines::expired(Time now) const {
  std::vector<LeaseId> ids;
  for (const auto& [deadline, id] : in_order_) {
    if (deadline > now) break;
    ids.push_back(id);
  }
  return ids;
}

std::optional<LeaseDeadlines::Time> LeaseDeadlines::next() const {
  return in_order_.empty() ? std::nullopt : std::optional(in_order_.begin()->first);
}

std::optional<LeaseDeadlines::Time> LeaseDeadlines::deadline(LeaseId id) const {
  const auto found = deadlines_.find(id);
  return found == deadlines_.end() ? std::nullopt : std::optional(found->second);
}

std::optional<std::int64_t> LeaseDeadlines::remaining(LeaseId id, Time now) const {
  const auto found = deadlines_.find(id);
  if (found == deadlines_.end()) return std::nullopt;
  const std::chrono::seconds left = std::chrono::ceil<std::chrono::seconds>(found->second - now);
  return std::max<std::int64_t>(0, left.count());
}

LeaseCheckpoint LeaseDeadlines::checkpoint(Time now) const {
  LeaseCheckpoint checkpoint;
  for (const auto& [id, deadline] : deadlines_) {
    checkpoint.remaining.push_back(
        {.id = id, .ttl = std::max(std::int64_t{1}, *remaining(id, now))});
  }
  return checkpoint;
}

}  // namespace raft::store
