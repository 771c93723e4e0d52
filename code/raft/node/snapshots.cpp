// Log compaction (section 7 of the paper). The driver decides when to take a snapshot, and reads
// and writes its bytes. Raft decides which entries to discard, and which follower needs which
// chunk.

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/core/ensure.h"
#include "raft/node/raft.h"

namespace raft {

// ---- Taking a snapshot

std::optional<Snapshot> Raft::snapshot_after(LogIndex applied) const {
  if (applied < log.start() || applied > last_index() || snapshot_in_use()) return std::nullopt;
  const auto& [index, members] = configuration_at(applied);
  if (members.voters.empty()) return std::nullopt;  // a new server has no configuration yet
  return Snapshot{
      .last = log.position(applied), .members_since = index, .members = encode(members)};
}

// A new snapshot would restart a transfer that is making progress, so it waits. It stops waiting
// when the log gets too large.
bool Raft::snapshot_in_use() const {
  const auto is_receiving = [](const Progress& one) { return one.snapshot_transfer && one.pin; };
  if (std::ranges::none_of(followers, is_receiving)) return false;
  // The cache saves us from measuring the same entries in each call.
  if (since_snapshot.after() != snapshot.last.index) since_snapshot = LogBytes(snapshot.last.index);
  since_snapshot.extend_to(commit_index, log);
  return since_snapshot.bytes() <= max_pinned_bytes();
}

// If a follower needs more of the log than this, it is cheaper to send it a new snapshot.
std::uint64_t Raft::max_pinned_bytes() const {
  return std::max(settings.bytes_pinned, snapshot.size);
}

// The driver reports a snapshot only once it is on disk, so a crash cannot lose these entries.
void Raft::compact(const Snapshot& taken) {
  const LogIndex last = taken.last.index;
  const bool replaces_corrupt = snapshot_corrupt && last == snapshot.last.index;
  if (last <= snapshot.last.index && !replaces_corrupt) return;
  ensure(last <= last_applied, "a snapshot of applied entries");
  snapshot = taken;
  snapshot_corrupt = false;
  effects->save.snapshot = true;

  for (Progress& follower : followers) {
    // A follower that has been sent every chunk keeps its pin, because it may be about to use it.
    if (follower.snapshot_transfer && !follower.snapshot_transfer->all_sent) follower.pin.reset();
    follower.snapshot_transfer.reset();
  }
  log.compact(compaction_index());

  // We still need the configuration at `last`, and the one before it (see update_peers).
  while (configurations.size() > 2 && configurations[2].index <= last) {
    configurations.erase(configurations.begin());
  }
}

// The last entry to discard. We keep a few, so that a follower that lags a little needs no
// snapshot, and those that are pinned.
LogIndex Raft::compaction_index() {
  constexpr std::uint64_t any_number = std::numeric_limits<std::uint64_t>::max();
  LogIndex index =
      start_of_suffix(log, snapshot.last.index, settings.entries_kept, settings.bytes_kept);
  for (Progress& follower : followers) {
    if (!follower.pin) continue;
    follower.advance_pin();
    const LogIndex lowest = start_of_suffix(log, commit_index, any_number, max_pinned_bytes());
    if (follower.pin->after >= lowest) index = std::min(index, follower.pin->after);
  }
  return index;
}

// The snapshot's file is corrupt, so we stop sending it. The driver will take another.
void Raft::mark_snapshot_corrupt() {
  snapshot_corrupt = true;
  for (Progress& follower : followers) {
    if (follower.snapshot_transfer) follower.pin.reset();
    follower.snapshot_transfer.reset();
  }
}

// ---- Sending a snapshot
//
//   The follower...                 Its transfer...   Its pin...
//   needs a discarded entry         starts            is set at the snapshot's last entry
//   acknowledges a chunk            sends more        is renewed
//   acknowledges the last entry     ends              moves up with its match index from now on
//   stops making progress           ends              expires
//
// Meanwhile we keep probing at the snapshot's last entry. The probes serve as heartbeats, and the
// first one to succeed tells us that the snapshot is installed, even if its own reply was lost.

// True if we have discarded the next entry that the follower needs.
bool Raft::needs_snapshot(const Progress& follower) const {  // panel: fold
  return follower.next_index <= log.start();
}

// Runs with each heartbeat.
void Raft::send_snapshots() {  // panel: fold
  for (Progress& follower : followers) {
    // A follower that has stopped must not hold back compaction forever.
    follower.advance_pin();
    if (follower.pin && ++follower.pin->idle_heartbeats > LogPin::max_idle_heartbeats) {
      follower.pin.reset();
    }
    if (auto& transfer = follower.snapshot_transfer) {
      transfer->heartbeat();
      if (transfer->idle_heartbeats > SnapshotTransfer::max_idle_heartbeats) {
        transfer.reset();
        follower.pin.reset();
      }
    }
    update_snapshot_transfer(follower);
    if (follower.snapshot_transfer) send_chunks(follower);
  }
}

// Starts a transfer if the follower needs one, and ends it when the follower has the snapshot.
void Raft::update_snapshot_transfer(Progress& follower) {
  const LogIndex last = snapshot.last.index;
  if (needs_snapshot(follower)) {
    if (!follower.snapshot_transfer && !snapshot_corrupt) {
      follower.snapshot_transfer = SnapshotTransfer{.size = snapshot.size};
      follower.pin = LogPin{.after = last};
    }
    follower.start_probing(last.next());  // panel: show
  } else if (follower.match_index >= last) {
    follower.snapshot_transfer.reset();
  }
}

// Runs after each AppendEntriesReply, so that a transfer need not wait for the next heartbeat.
void Raft::continue_snapshot_transfer(Progress& follower) {
  const bool had_started = follower.snapshot_transfer.has_value();
  update_snapshot_transfer(follower);
  if (!follower.snapshot_transfer) return;
  follower.snapshot_transfer->idle_heartbeats = 0;
  if (!had_started) send_chunks(follower);
}

// The driver fills in each chunk's bytes from the file.
void Raft::send_chunks(Progress& follower) {
  while (const auto offset = follower.snapshot_transfer->next_chunk(settings.bytes_per_piece)) {
    send(follower.id, InstallSnapshot{.snapshot = snapshot, .offset = *offset});
  }
}

void Raft::handle_install_snapshot_reply(ServerId sender, const InstallSnapshotReply& reply) {
  if (!leads() || !peers.contains(sender)) return;
  Progress& follower = progress(sender);
  if (!follower.snapshot_transfer || reply.last != snapshot.last) return;

  SnapshotTransfer& transfer = *follower.snapshot_transfer;
  const std::uint64_t before = transfer.acknowledged;
  transfer.acknowledge(reply.kept);
  if (transfer.acknowledged > before) follower.pin = LogPin{.after = snapshot.last.index};
  // The follower has restarted, so it loses nothing if a new snapshot replaces this one.
  if (transfer.acknowledged == 0 && before > 0) follower.pin.reset();

  // The time that a new voter spends on the snapshot doesn't count against it.
  if (CatchUp* catch_up = find_catch_up(sender)) catch_up->begin_round(last_index());
  send_chunks(follower);
}

// ---- Receiving a snapshot

void Raft::handle_install_snapshot(ServerId sender, const InstallSnapshot& chunk) {
  if (leads()) return;
  follow(sender);

  const LogPosition last = chunk.snapshot->last;
  const bool is_in_log = last.index >= log.start() && last.index <= last_index();
  const bool matches = is_in_log && log.term_at(last.index) == last.term;
  // We install the snapshot unless we already have its entries.
  bool install = true;
  if (last.index <= commit_index) install = false;  // rule: ignore-old-snapshot
  if (matches) install = false;                     // rule: keep-matching-log
  if (install) return receive_chunk(chunk);

  incoming.reset();
  commit_index = std::max(commit_index, last.index);
  send(sender, AppendEntriesReply{.success = true, .match_index = last.index});
}

void Raft::receive_chunk(const InstallSnapshot& chunk) {
  const Snapshot& whole = *chunk.snapshot;
  if (!incoming || incoming->snapshot != whole) incoming = IncomingSnapshot{.snapshot = whole};
  std::optional<SnapshotPiece> piece = incoming->add(chunk.offset, *chunk.piece);
  const bool is_complete = piece && piece->last();

  if (is_complete && incoming->checksum != whole.checksum) {
    incoming = IncomingSnapshot{.snapshot = whole};  // a chunk was corrupt, so we start again
  } else {
    effects->piece = std::move(piece);
    if (is_complete) return install_snapshot(whole);
  }
  send(*leader, InstallSnapshotReply{.last = whole.last, .kept = incoming->received});
}

void Raft::install_snapshot(const Snapshot& complete) {
  snapshot = complete;
  snapshot_corrupt = false;
  effects->save.snapshot = true;
  incoming.reset();
  log.reset(snapshot.last);
  save_log_from(log.first_index());
  written_index = {};  // nothing of the new log has been written yet
  start_after_snapshot();
  send(*leader, AppendEntriesReply{.success = true, .match_index = snapshot.last.index});
}

// The snapshot covers only committed entries, and the driver loads it into the state machine.
void Raft::start_after_snapshot() {
  commit_index = snapshot.last.index;
  last_applied = snapshot.last.index;
  configurations = {{snapshot.members_since, decode_configuration(snapshot.members).value()}};
  update_peers();
  read_configurations(std::max(snapshot.members_since.next(), log.first_index()));
}

}  // namespace raft
