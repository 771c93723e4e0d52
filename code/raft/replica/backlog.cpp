#include "raft/replica/backlog.h"

#include <algorithm>

namespace raft::net {

void Backlog::applied(const ApplyPacer::Batch& batch) {
  pacer_.measure(batch, unapplied());
  left_entries_ = batch.left_entries;
}

void Backlog::interrupted() {
  pacer_.interrupt();
  left_entries_ = !replica_.server.to_apply().empty();
}

void Backlog::update(bool slow_down) {
  pacer_.poll(slow_down && !far_behind(), unapplied());
  const std::uint64_t waiting = replica_.commit_index().value - replica_.applied_index().value;
  const std::uint64_t threshold = (far_behind_ ? 1 : 2) * (pacer_.commands_per_queue_time() + 1);
  // A voter's entries may only be waiting for its disk. But a new replica can store a whole log
  // before its first batch ends, and must not get its vote meanwhile.
  const bool is_voter = replica_.configuration().voters.contains(replica_.slot());
  far_behind_ = (left_entries_ || !is_voter) && waiting > threshold;
  const std::uint64_t max_call_time = replica_.timing().election_timeout_min / 2;
  stalled_ = (busy_since_ && replica_.now - *busy_since_ >= max_call_time) ||
             replica_.server.snapshot_to_restore().has_value();
  count_bytes();
}

// The count is incremental, because a backlog can have millions of entries.
void Backlog::count_bytes() {
  const Raft& node = replica_.node();
  const LogIndex after = std::max(replica_.applied_index(), node.snapshot.last.index);
  if (after >= counted_until_ || bytes_.after() < node.log.start()) {
    bytes_ = LogBytes(after);
  } else {
    bytes_.shrink_to(after, node.log);
  }
  counted_until_ = node.commit_index;
  bytes_.extend_to(counted_until_, node.log);
}

bool Backlog::is_delayed() const {
  return pacer_.paused() && replica_.applied_index() < replica_.server.applicable_index();
}

std::uint64_t Backlog::unapplied() const {
  return replica_.last_index().value - replica_.applied_index().value;
}

std::uint64_t Backlog::room() const {
  const std::uint64_t window = pacer_.window();
  return exceeds_limit() ? 0 : window - std::min(window, unapplied());
}

// A snapshot that is larger than the backlog would cost more than it saves.
bool Backlog::needs_snapshot() const {
  const std::uint64_t limit = replica_.settings.pacing.max_backlog_bytes / 4;
  return replica_.settings.entries_per_snapshot != 0 && far_behind() &&
         bytes_.bytes() > std::max(limit, replica_.node().snapshot.size);
}

bool Backlog::full() const {
  return replica_.settings.entries_per_snapshot != 0 && exceeds_limit();
}

bool Backlog::exceeds_limit() const {
  const std::uint64_t limit = replica_.settings.pacing.max_backlog_bytes;
  return bytes_.bytes() > std::max(limit, 2 * replica_.node().snapshot.size);
}

}  // namespace raft::net
