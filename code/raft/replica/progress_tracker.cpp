#include "raft/replica/progress_tracker.h"

#include <algorithm>
#include <variant>

namespace raft::net {

void ProgressTracker::receive(ReplicaId sender, const Message& message) {
  if (const auto* const request = std::get_if<AppendEntries>(&message.body)) {
    leader_commit_ = std::max(leader_commit_, {message.term, request->leader_commit});
  } else if (const auto* const chunk = std::get_if<InstallSnapshot>(&message.body)) {
    leader_commit_ = std::max(leader_commit_, {message.term, chunk->snapshot->last.index});
  } else if (replica_.leads() && message.term == replica_.term()) {
    replied_at_[sender] = replica_.now;
  }
}

void ProgressTracker::poll() {
  if (!replica_.leads()) replied_at_.clear();
}

bool ProgressTracker::is_silent(ReplicaId follower) const {
  const auto found = replied_at_.find(follower);
  const std::uint64_t since = found != replied_at_.end() ? found->second : replica_.led_since();
  return replica_.now - since >= replica_.timing().election_timeout_min;
}

std::optional<std::uint64_t> ProgressTracker::entries_behind() const {
  if (!replica_.knows_leader() || replica_.stopped()) return std::nullopt;
  if (!replica_.leads() && leader_commit_.term != replica_.term()) return std::nullopt;
  const LogIndex committed = std::max(replica_.commit_index(), leader_commit_.index);
  const std::uint64_t applied = replica_.applied_index().value;
  const std::uint64_t behind = committed.value - std::min(committed.value, applied);
  // A new leader's commit index is too low until it has committed an entry in its own term.
  if (behind == 0 && replica_.applied_term() != replica_.term()) return std::nullopt;
  return behind;
}

void ProgressTracker::describe(ReplicaStatus& status) const {
  status.applied_index = replica_.applied_index().value;
  status.commit_index = replica_.commit_index().value;
  status.snapshot_index = replica_.server.latest_snapshot().last.index.value;
  status.entries_behind = entries_behind();
  status.followers.clear();
  if (!replica_.leads() || replica_.stopped()) return;
  for (const ServerId slot : replica_.current_peers()) {
    FollowerStatus& follower = status.followers.emplace_back();
    follower.id = replica_.id_in(slot);
    follower.match_index = replica_.match_index(slot).value;
    const auto found = replied_at_.find(follower.id);
    if (found == replied_at_.end()) continue;
    follower.last_contact = replica_.duration_of(replica_.now - found->second);
  }
}

}  // namespace raft::net
