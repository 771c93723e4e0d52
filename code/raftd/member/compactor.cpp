#include "raftd/member/compactor.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace raft::member {
namespace {

// etcd's schedule.
constexpr std::chrono::milliseconds max_periodic_interval = std::chrono::hours(1);
constexpr int samples_per_interval = 10;

}  // namespace

void Compactor::poll() {
  const bool periodic = settings_.period.count() > 0;
  if (!periodic && settings_.revisions <= 0) return;
  if (!std::exchange(started_, true)) last_compaction_ = core_.now.monotonic;
  if (periodic) sample();

  const store::Store& store = core_.store();
  // During a large delete, a compaction would hold up every entry after it.
  if (!core_.raft.leads() || in_flight_ || store.has_backlog()) return;
  if (store.alarmed(store::AlarmType::corrupt)) return;
  const store::Revision target = periodic ? expired_ : store.revision() - settings_.revisions;
  // A new store has revision 1, and no history before it.
  const store::Revision excess = target - std::max<store::Revision>(store.keys().compacted(), 1);
  const bool due = core_.now.monotonic - last_compaction_ >= interval() ||
                   (!periodic && excess >= settings_.max_excess_revisions);
  if (excess > 0 && due) propose(target);
}

std::chrono::milliseconds Compactor::interval() const {
  return settings_.period.count() > 0 ? std::min(settings_.period, max_periodic_interval)
                                      : settings_.revision_interval;
}

// A member that lags behind samples old revisions, which only makes it keep more history.
void Compactor::sample() {
  const auto now = core_.now.monotonic;
  if (samples_.empty() || now - samples_.back().at >= interval() / samples_per_interval) {
    samples_.push_back({now, core_.store().revision()});
  }
  while (!samples_.empty()) {
    // rule: keep-retention-period
    if (now - samples_.front().at < settings_.period) break;
    expired_ = samples_.front().revision;
    samples_.pop_front();
  }
}

// After a failure, the next poll tries again.
void Compactor::propose(store::Revision revision) {
  in_flight_ = true;
  const auto done = [this, revision, proposed_at = core_.now.monotonic](const Response& response) {
    in_flight_ = false;
    if (!response.result) return;
    last_compaction_ = proposed_at;
    core_.log(LogLevel::info, fmt::format("auto-compaction: compacted to revision {}", revision));
  };
  core_.propose_as_leader(WriteRequest{store::Compact{revision}}, done);
}

}  // namespace raft::member
