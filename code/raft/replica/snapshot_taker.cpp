#include "raft/replica/snapshot_taker.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace raft::net {

SnapshotTaker::SnapshotTaker(LocalReplica& replica)
    : replica_(replica), random_(stirred(replica.settings.log.salt + 1)) {
  draw_share();
}

// ---- When

// All replicas apply the same entries, so equal limits would make them all pause at once.
void SnapshotTaker::draw_share() { share_ = static_cast<double>(random_.between(500, 999)) / 1000; }

bool SnapshotTaker::is_due() const {
  const auto& server = replica_.server;
  if (has_view_ || server.writing_snapshot()) return false;
  const bool is_needed = server.snapshot_corrupt() || is_required() || log_is_large();
  return is_needed && server.can_snapshot(server.applied_index());
}

// A snapshot costs the size of the state. Waiting for a comparable size of entries keeps that cost
// in proportion to the commands.
bool SnapshotTaker::log_is_large() const {
  const auto& server = replica_.server;
  const auto& settings = replica_.settings;
  const Snapshot& latest = server.latest_snapshot();
  if (settings.entries_per_snapshot == 0 || server.applied_index() <= latest.last.index) {
    return false;
  }
  const auto at_least = [](std::uint64_t value, double share, std::uint64_t limit) {
    return static_cast<double>(value) >= std::floor(share * static_cast<double>(limit));
  };
  const Pacing& pacing = settings.pacing;
  const std::uint64_t bytes = server.bytes_since_snapshot();
  if (replica_.now < postponed_until_) {
    return bytes >= std::max(pacing.max_backlog_bytes, 2 * latest.size);
  }
  if (at_least(bytes, share_, std::max(pacing.max_log_bytes, latest.size))) return true;

  constexpr std::uint64_t small_state_bytes = 512 << 10;
  const std::uint64_t entries = server.applied_index().value - latest.last.index.value;
  return at_least(entries, share_ + 0.5, settings.entries_per_snapshot) &&
         at_least(bytes + small_state_bytes, share_, latest.size);
}

bool SnapshotTaker::is_required() const {
  return !covers(required_) && replica_.applied_index() >= required_ &&
         replica_.now >= postponed_until_;
}

bool SnapshotTaker::covers(LogIndex index) const {
  return replica_.settings.entries_per_snapshot == 0 ||
         replica_.node().snapshot.last.index >= index;
}

void SnapshotTaker::postpone() {
  postponed_until_ = replica_.now + replica_.timing().election_timeout_min;
}

// ---- Writing

// The server may no longer accept a snapshot, because the call has taken time. The view is output
// anyway, since destroying it can take long too.
void SnapshotTaker::begin(SnapshotView view, bool was_slow) {
  is_slow_ = was_slow;
  replica_.out.view = std::move(view);
  has_view_ = true;
  has_file_ = !replica_.stopped() && replica_.server.begin_snapshot(replica_.applied_index(), {},
                                                                    replica_.machine.extended);
  draw_share();
}

std::optional<std::uint64_t> SnapshotTaker::bytes_wanted() const {
  if (!has_file_ || replica_.stopped() || !replica_.server.writing_snapshot()) return std::nullopt;
  return replica_.server.snapshot_bytes_wanted();
}

void SnapshotTaker::write(std::string_view chunk) { replica_.server.write_snapshot(chunk); }

void SnapshotTaker::end(std::optional<std::string> failure) {
  has_view_ = false;
  if (failure) replica_.fail(*std::move(failure));
}

void SnapshotTaker::poll() {
  const auto wanted = bytes_wanted();
  has_file_ = wanted.has_value();
  if (!has_view_ && wanted > 0U) write({});  // which finishes the file
}

}  // namespace raft::net
