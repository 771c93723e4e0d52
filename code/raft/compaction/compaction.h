#pragma once
/// @file
/// Chapter 8: the log does not grow for ever. A server keeps a snapshot of its state in place of
/// the log's beginning, and a leader gives it to a follower that needs entries which are gone.
/// Paper section 7 and Figure 13; dissertation chapter 5.
///
/// The part knows of a snapshot what core/snapshot.h says; its content is the driver's business.
/// The driver decides when to make one, and says so when it is durable (`SnapshotTaken`). Only then
/// is the log cut: what is in neither would be lost.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/compaction/log_bytes.h"
#include "raft/compaction/log_pins.h"
#include "raft/compaction/snapshot_events.h"
#include "raft/compaction/transfer.h"
#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raft/core/log.h"
#include "raft/core/snapshot.h"
#include "raft/election/election.h"
#include "raft/membership/configuration.h"
#include "raft/membership/membership.h"
#include "raft/node/events.h"
#include "raft/node/messages.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// The part of chapter 8.
struct Compaction {
  using builds_on = After<Election, Replication, Membership, IfListed<Durability>>;
  using hears = Events<SnapshotTaken, SnapshotCorrupt, Restored, HeartbeatTimeout, SteppedDown,
                       Committed, Departing<AppendEntries>, Current<AppendEntriesReply>,
                       Current<InstallSnapshot>, Current<InstallSnapshotReply>, Saving>;
  using objects_to = Questions<Sound, Sending<AppendEntries>, Plausible<InstallSnapshot>>;
  using speaks = Messages<InstallSnapshot, InstallSnapshotReply>;

  explicit Compaction(const Setup& setup)
      : bytes_per_piece(setup.bytes_per_piece),
        entries_kept(setup.entries_kept),
        bytes_kept(setup.bytes_kept),
        bytes_pinned(setup.bytes_pinned) {}

  Snapshot snapshot;                 ///< the latest
  std::vector<Transfer> transfers;   ///< of a leader: its snapshot, on the way to others
  std::optional<Arriving> arriving;  ///< at a follower
  std::uint32_t bytes_per_piece;
  std::uint32_t entries_kept;
  bool unsaved = false;         // the snapshot
  bool log_is_another = false;  // than the disk's, from its start on
  std::uint64_t bytes_kept;
  std::uint64_t bytes_pinned;
  LogPins pins;                   ///< of a leader: the followers that are catching up
  LogBytes since_snapshot;        ///< the committed entries; only updated during a transfer
  bool snapshot_corrupt = false;  ///< if so, it is not sent
  std::vector<InstallSnapshot> early_chunks;  ///< of `arriving`, after a gap; ordered by offset

  // [describe]
  /// The snapshot that a driver can make of the state after the entry at `last`, which is executed,
  /// without its size and checksum.
  Snapshot describe(LogIndex last, const auto& node) const {
    const InForce& in_force = in_force_at(last, node);
    return {.last = node.log.position(last),
            .members_since = in_force.since,
            .members = encode(in_force.members)};
  }

  /// A server that is being added has the entries before it knows whose they are. A snapshot that
  /// said of the members that there are none could not be begun with.
  static bool knows_members_at(LogIndex last, const auto& node) {
    return !in_force_at(last, node).members.voters.empty();
  }

  static const InForce& in_force_at(LogIndex index, const auto& node) {
    const auto& all = node.configurations;
    const auto later = std::find_if(all.begin() + 1, all.end(),
                                    [&](const InForce& one) { return one.since > index; });
    return *(later - 1);
  }
  // [describe]-end

  /// What describe() says, if a snapshot can be made of that state now.
  std::optional<Snapshot> snapshot_after(LogIndex executed, const auto& node) const {
    // A node with a bug may have discarded applied entries. The checkers report that.
    const bool in_log = executed >= node.log.start() && executed <= node.log.last_index();
    const bool can = !snapshot_in_use() && in_log && knows_members_at(executed, node);
    return can ? std::optional(node.describe(executed, node)) : std::nullopt;
  }

  // [cut]
  void on(const SnapshotTaken& taken, auto& node) {
    const LogIndex last = taken.snapshot.last.index;
    if (last < snapshot.last.index || (last == snapshot.last.index && !snapshot_corrupt)) return;
    ensure(last <= node.last_applied, "a snapshot of what is executed");
    snapshot = taken.snapshot;
    snapshot_corrupt = false;
    unsaved = true;
    cancel_transfers();
    const LogIndex usual = start_of_suffix(node.log, last, entries_kept, bytes_kept);
    node.log.compact(before_pins(usual, node));
    node.forget_before(last);
    node.tell(Compacted{});
  }
  // [cut]-end

  std::uint64_t pin_limit() const { return std::max(bytes_pinned, snapshot.size); }

  /// Whether a new snapshot has to wait, because it would restart a transfer that is progressing.
  bool snapshot_in_use() const {
    const auto progresses = [&](const Transfer& transfer) { return pins.held_by(transfer.to()); };
    return since_snapshot.bytes() <= pin_limit() && std::ranges::any_of(transfers, progresses);
  }

  /// Lowers the index up to which the log is compacted, so that pinned entries stay.
  LogIndex before_pins(LogIndex cut, const auto& node) {
    if (pins.all().empty()) return cut;
    pins.advance(*node.followers);
    const LogIndex lowest = start_of_suffix(node.log, node.commit_index, UINT64_MAX, pin_limit());
    for (const LogPin& pin : pins.all()) {
      if (pin.after >= lowest) cut = std::min(cut, pin.after);
    }
    return cut;
  }

  void on(const Committed&, auto& node) {
    if (!transfers.empty()) measure_log(node);
  }

  [[gnu::noinline]] void measure_log(const auto& node) {
    const LogIndex last = snapshot.last.index;
    if (since_snapshot.after() != last) since_snapshot = LogBytes(last);
    since_snapshot.extend_to(node.commit_index, node.log);
  }

  // A follower that has been sent every chunk may be about to ask for the entries after them.
  void cancel_transfers() {
    for (const Transfer& transfer : std::exchange(transfers, {})) {
      if (!transfer.all_sent()) pins.release(transfer.to());
    }
  }

  void on(const SnapshotCorrupt&, auto&) {
    snapshot_corrupt = true;
    for (const Transfer& transfer : std::exchange(transfers, {})) pins.release(transfer.to());
  }

  // [give]
  /// Whether the leader has given up what would come next for this follower.
  static bool needs_snapshot(const Progress& follower, const auto& node) {
    return follower.next_index() <= node.log.start();
  }

  bool allows(const Sending<AppendEntries>& sending, const auto& node) const {
    return !needs_snapshot(node.followers->of(sending.to), node);
  }

  void on(const HeartbeatTimeout&, auto& node) {
    if (!node.leads()) return;
    pins.advance(*node.followers);
    pins.expire();
    std::erase_if(transfers, [&](Transfer& transfer) {
      transfer.heartbeat();
      const bool gone = transfer.given_up() || !node.followers->find(transfer.to());
      if (gone) pins.release(transfer.to());
      return gone;
    });
    for (const ServerId peer : node.peers) see_to(peer, node);
    for (Transfer& transfer : transfers) send_pieces(transfer, node);
  }

  // Begins a transfer where one is needed, and ends one that is not.
  [[gnu::noinline]] void see_to(ServerId server, auto& node) {
    Progress& follower = node.followers->of(server);
    const auto transfer = find(server);
    if (needs_snapshot(follower, node)) {
      if (transfer == transfers.end() && !snapshot_corrupt) {
        transfers.emplace_back(server, snapshot.size);
        pins.pin(server, snapshot.last.index);
        measure_log(node);
      }
      follower.ask_after(snapshot.last.index);
    } else if (transfer != transfers.end() && follower.match_index() >= snapshot.last.index) {
      transfers.erase(transfer);
    }
  }

  [[gnu::noinline]] void send_pieces(Transfer& transfer, auto& node) {
    while (const auto offset = transfer.next_piece(bytes_per_piece)) {
      node.send(transfer.to(), InstallSnapshot{.snapshot = snapshot, .offset = *offset});
    }
  }

  // The heartbeats go on. What they ask is whether the follower has the snapshot now.
  void on(const Departing<AppendEntries>& departing, auto& node) {
    if (transfers.empty() || find(departing.to) == transfers.end()) return;
    if (node.followers->of(departing.to).probing()) departing.message.entries = {};
  }

  void on(const Current<AppendEntriesReply>& reply, auto& node) {
    const Progress* follower = node.leads() ? node.followers->find(reply.from) : nullptr;
    if (!follower || (transfers.empty() && !needs_snapshot(*follower, node))) return;
    const bool before = find(reply.from) != transfers.end();
    see_to(reply.from, node);
    const auto transfer = find(reply.from);
    if (transfer == transfers.end()) return;
    transfer->follower_replied();
    if (!before) send_pieces(*transfer, node);
  }

  void on(const Current<InstallSnapshotReply>& reply, auto& node) {
    const auto transfer = find(reply.from);
    if (transfer == transfers.end() || reply.message.last != snapshot.last) return;
    const std::uint64_t before = transfer->acknowledged();
    transfer->heard(reply.message.kept);
    if (transfer->acknowledged() > before) pins.pin(reply.from, snapshot.last.index);
    // The follower has restarted, so it loses nothing if a new snapshot replaces this one.
    if (transfer->acknowledged() == 0 && before > 0) pins.release(reply.from);
    node.not_yet(reply.from, node);
    send_pieces(*transfer, node);
  }

  void on(const SteppedDown&, auto&) {
    transfers.clear();
    pins = {};
  }

  std::vector<Transfer>::iterator find(ServerId server) {
    return std::find_if(transfers.begin(), transfers.end(),
                        [&](const Transfer& transfer) { return transfer.to() == server; });
  }
  // [give]-end

  // [take]
  void on(const Current<InstallSnapshot>& request, auto& node) {
    if (node.leads()) return;
    node.obey(request.from, node);
    const InstallSnapshot& leaders = request.message;
    const LogPosition last = leaders.snapshot->last;
    if (node.log.holds(last)) {
      arriving.reset();
      early_chunks.clear();
      node.commit_to(last.index, node);
    } else if (!keep(leaders, node)) {
      node.send(request.from, InstallSnapshotReply{.last = last, .kept = arriving->kept});
      return;
    }
    node.send(request.from, AppendEntriesReply{.success = true, .match_index = last.index});
  }

  // Whether the snapshot is whole with this piece; then it is installed.
  bool keep(const InstallSnapshot& leaders, auto& node) {
    const Snapshot& whole = *leaders.snapshot;
    if (!arriving || arriving->snapshot != whole) {
      arriving = {.snapshot = whole};
      early_chunks.clear();
    }
    if (leaders.offset > arriving->kept) hold_back(leaders);
    if (leaders.offset != arriving->kept) return false;
    std::string bytes = with_early_chunks(leaders);
    const std::uint64_t kept = leaders.offset + bytes.size();
    const std::uint32_t checksum = crc32c(bytes, arriving->checksum);
    if (kept == whole.size && checksum != whole.checksum) {
      arriving = {.snapshot = whole};  // damaged somewhere: all of it again
      return false;
    }
    arriving->kept = kept;
    arriving->checksum = checksum;
    node.effects().piece = {whole, leaders.offset, std::move(bytes)};
    if (kept == whole.size) install(node);
    return kept == whole.size;
  }

  // If a chunk that overtakes another were dropped, each would cost a retransmission timeout.
  void hold_back(const InstallSnapshot& chunk) {
    const auto at =
        std::ranges::lower_bound(early_chunks, chunk.offset, {}, &InstallSnapshot::offset);
    if (at == early_chunks.end() || at->offset != chunk.offset) early_chunks.insert(at, chunk);
    if (early_chunks.size() > Transfer::most_under_way) early_chunks.pop_back();
  }

  // The bytes of the chunk, and of the early chunks that follow it without a gap.
  std::string with_early_chunks(const InstallSnapshot& chunk) {
    std::string bytes = *chunk.piece;
    auto next = early_chunks.begin();
    for (; next != early_chunks.end() && next->offset <= chunk.offset + bytes.size(); ++next) {
      if (next->offset == chunk.offset + bytes.size()) bytes += *next->piece;
    }
    early_chunks.erase(early_chunks.begin(), next);
    return bytes;
  }

  void install(auto& node) {
    snapshot = std::exchange(arriving, std::nullopt)->snapshot;
    snapshot_corrupt = false;
    unsaved = true;
    begin_after_snapshot(node);
    node.tell(SnapshotInstalled{snapshot});
  }

  // What is not in the snapshot is of no use: its end is committed, and this log lacks it.
  void begin_after_snapshot(auto& node) {
    if (!node.log.holds(snapshot.last)) {
      node.log.reset(snapshot.last);
      log_is_another = true;
    }
    node.commit_index = node.last_applied = snapshot.last.index;
    node.begin_with({snapshot.members_since, *decode_configuration(snapshot.members)}, node);
  }
  // [take]-end

  void on(const Saving& saving, const auto& node) {
    if (!unsaved && !log_is_another) return;
    saving.save.snapshot = std::exchange(unsaved, false);
    if (std::exchange(log_is_another, false)) saving.save.log_from = node.log.first_index();
  }

  void on(const Restored& restored, auto& node) {
    snapshot = restored.saved.snapshot;
    if (snapshot == Snapshot{}) return;
    // It may be durable although the term in which it came is not yet; nothing was said in that.
    TermAndVote& mine = node.term_and_vote;
    if (mine.current_term < snapshot.last.term) mine = {snapshot.last.term, std::nullopt};
    begin_after_snapshot(node);
  }

  bool allows(const Plausible<InstallSnapshot>& question, const auto&) const {
    return decode_configuration(question.received.message.snapshot->members).has_value();
  }

  bool allows(const Sound& disk, const auto&) const {
    const Snapshot& kept = disk.saved.snapshot;
    const LogIndex start = disk.saved.log.start();
    if (kept == Snapshot{}) return start == LogIndex{};
    return kept.last.index >= start && decode_configuration(kept.members).has_value();
  }

  auto fields() const {
    return std::tie(snapshot, transfers, arriving, bytes_per_piece, entries_kept, unsaved,
                    log_is_another, bytes_kept, bytes_pinned, pins, since_snapshot,
                    snapshot_corrupt, early_chunks);
  }
  friend bool operator==(const Compaction&, const Compaction&) = default;
};

}  // namespace raft
