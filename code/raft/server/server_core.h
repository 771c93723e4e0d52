#pragma once
/// @file
/// A node with its write-ahead log and snapshot files. It never calls a state machine, and has no
/// clock, thread, socket or file. Pass it any number of inputs, call proceed(), and then:
///
/// 1. Perform the disk operations in order, and pass each result to completed().
/// 2. Send the messages.
/// 3. Restore a snapshot, if there is one, and apply to_apply(). Report either with applied().
/// 4. If snapshot_due(), call begin_snapshot(), and then write_snapshot() whenever it wants bytes.
///
/// Steps 1, 3 and 4 may take any time while the server goes on. The saves of all steps during one
/// sync share the next sync (group commit, storage/write_ahead_log.h).

#include <algorithm>
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/node/any_message.h"
#include "raft/node/effects.h"
#include "raft/node/input.h"
#include "raft/node/log_bytes.h"
#include "raft/node/setup.h"
#include "raft/server/door.h"
#include "raft/server/node_state.h"
#include "raft/server/outbox.h"
#include "raft/server/snapshot_files.h"
#include "raft/storage/recovery.h"
#include "raft/storage/snapshot_recovery.h"
#include "raft/storage/write_ahead_log.h"

namespace raft {

/// The caller owns this, and removes what it has handled. Nothing in it waits for the disk.
struct CoreOutputs {
  storage::DiskOperations disk = {};
  std::vector<Message> messages = {};
  /// To reads, membership changes and transfers. `ReadAt` means that the read may be served now.
  std::vector<Answered> answers = {};
  /// The leader's snapshot, for a caller that restores it while it arrives. Offset 0 starts one.
  /// The last chunk comes when the file is durable, and the machine must then replace its state.
  std::vector<SnapshotPiece> restore = {};
};

/// `Node` is Raft, or a wrapper that traces its steps. A copy is a second server. Not thread-safe.
template <class Node>
class ServerCore {
 public:
  /// Recovers from the disk without changing it, and passes the latest snapshot to `restore`.
  static std::expected<ServerCore, storage::Unrecoverable> start(
      Node node, const Setup& setup, const storage::DiskReader& disk,
      const storage::LogSettings& settings, const storage::VisitPiece& restore) {
    auto found = storage::recover(disk, settings);
    if (!found) return std::unexpected(found.error());
    auto snapshot = storage::recover_snapshot(disk, settings.owner, restore);
    if (!snapshot) return std::unexpected(snapshot.error());
    Saved& saved = found->saved;
    saved.snapshot = snapshot->snapshot;
    if (auto missing = storage::missing_between(saved.snapshot, saved.log)) {
      return std::unexpected(*std::move(missing));
    }
    ServerCore server(std::move(node), setup, std::move(found->log), saved.log.last(),
                      SnapshotFiles(settings.owner, setup.bytes_per_piece, *std::move(snapshot)));
    if (!server.node_.restore(saved, server.effects_)) {
      return std::unexpected(storage::Unrecoverable{
          .wrong = "this log is intact, but its contents are invalid for this cluster",
          .remedy = storage::remedy_of_damage()});
    }
    server.record_step();
    return server;
  }

  // ---- Inputs and outputs

  /// Passes a message, or an input from node/input.h, to the node. Returns false if the server has
  /// stopped, or the message is from or for another holder of its slot (server/door.h).
  template <class Input>
  bool handle(const Input& input) {
    if (!step(input)) return false;
    record_step();
    return true;
  }

  /// Appends all the commands or none, and returns the position of the first. A command has been
  /// committed if the entry that is later applied at its index has this term.
  std::expected<LogPosition, Refused> propose(std::span<const Command> commands, Ticket ticket = {},
                                              EntryKind kind = EntryKind::command) {
    if (!step(Propose{commands, ticket, kind})) {
      return std::unexpected(Refused{Refusal::not_leader, {}});
    }
    const auto own = std::ranges::find(effects_.answers, ticket, &Answered::ticket);
    ensure(own != effects_.answers.end(), "a node that answers a proposal at once");
    const Answer answer = own->answer;
    effects_.answers.erase(own);
    record_step();
    if (const auto* refused = std::get_if<Refused>(&answer)) return std::unexpected(*refused);
    return LogPosition{term_and_vote_of(node_).current_term, std::get<Accepted>(answer).first};
  }

  /// Reports the result of a disk operation.
  void completed(const storage::DiskCompletion& completion) {
    wal_.completed(completion);
    if (stopped()) return;
    const bool was_corrupt = snapshots_.corrupt();
    if (const auto written = snapshots_.completed(completion)) {
      durable_snapshot_ = written->last.index;
      handle(SnapshotTaken{*written});
    }
    if (was_corrupt || !snapshots_.corrupt()) return;
    corrupt_file_ = storage::snapshot_name(snapshots_.latest().last.index);
    handle(SnapshotCorrupt{});
  }

  /// Appends to `out` everything that is due.
  void proceed(CoreOutputs& out) {
    if (stopped()) return;
    if (const auto last = outbox_.take_written(node_.leads(), wal_)) handle(Written{*last});
    if (!wal_.ready() && wal_.segments().empty()) wal_.flush(out.disk);  // the manifest is first
    snapshots_.flush(out.disk, out.messages);
    wal_.record_snapshot(snapshots_.latest().last.index);
    wal_.flush(out.disk);
    while (auto item = outbox_.next(wal_, snapshots_.last_completed())) {
      std::visit([&](auto& due) { this->release(std::move(due), out); }, *item);
    }
    if (wal_.ready()) release(outbox_.committed_and_durable(log_of(node_)), out);
    out.answers.insert(out.answers.end(), answers_.begin(), answers_.end());
    answers_.clear();
    release_reads(out);
  }

  // ---- Applying entries

  /// The entries up to here are committed and on this disk.
  LogIndex applicable_index() const { return applicable_; }
  LogIndex applied_index() const { return applied_; }
  /// The entries after applied_index(), up to applicable_index(). There are none while a snapshot
  /// has to be restored first. The view ends with the next input, so copy what you need.
  std::span<const Entry> to_apply() const {
    return applied_ < latest_snapshot().last.index ? std::span<const Entry>()
                                                   : entries(applied_, applicable_);
  }
  /// The machine has applied the entries up to `last`, or restored a snapshot that ends there. The
  /// log need not have those entries any longer.
  void applied(LogIndex last, CoreOutputs& out) {
    LogIndex index = std::max(applied_, latest_snapshot().last.index);
    for (const Entry& entry : entries(index, last)) {
      index = index.next();
      snapshots_.count_applied(index, entry_bytes(entry));
    }
    applied_ = last;
    if (!stopped()) release_reads(out);
  }

  // ---- The latest snapshot

  const Snapshot& latest_snapshot() const { return snapshots_.latest(); }
  /// The size of the applied entries after the latest snapshot, or after the one being written.
  std::uint64_t bytes_since_snapshot() const { return snapshots_.bytes_since(); }
  /// Whether its file has failed its checksum, so that a new snapshot must replace it.
  bool snapshot_corrupt() const { return snapshots_.corrupt(); }
  /// The latest snapshot, if it ends after applied_index() and its file is durable. A caller that
  /// restores from the file can ignore CoreOutputs::restore.
  std::optional<Snapshot> snapshot_to_restore() const {
    const LogIndex last = latest_snapshot().last.index;
    if (last <= applied_ || last != durable_snapshot_) return std::nullopt;
    return latest_snapshot();
  }
  /// The file of the snapshot that is the latest now stays until release_snapshot_file(), even if a
  /// newer one replaces it. A second call before then has no effect.
  void keep_snapshot_file() { snapshots_.pin(); }
  void release_snapshot_file() { snapshots_.unpin(); }
  /// Sends a chunk of the latest snapshot, without involving the node. Does nothing if there is no
  /// such chunk or the file is corrupt. Only a leader sends one, because an InstallSnapshot makes
  /// its recipient follow the sender.
  void send_snapshot_chunk(MemberId member, ServerId to, std::uint64_t offset,
                           std::uint64_t max_bytes) {
    const Snapshot& latest = latest_snapshot();
    const bool has_chunk = latest != Snapshot{} && (offset == 0 || offset < latest.size);
    if (stopped() || !node_.leads() || !has_chunk || max_bytes == 0) return;
    Message message(id_, to, term_and_vote_of(node_).current_term,
                    InstallSnapshot{.snapshot = latest, .offset = offset}, member_, member);
    outbox_.add(ChunkToSend{std::move(message), max_bytes}, last_save_);
  }

  // ---- Writing a snapshot

  /// Whether begin_snapshot(last, ...) would succeed.
  bool can_snapshot(LogIndex last) const {
    if (stopped() || writing_snapshot() || last > applicable_) return false;
    const LogIndex latest = latest_snapshot().last.index;
    if (last < latest || (last == latest && !snapshot_corrupt())) return false;
    return node_.snapshot_after(last).has_value();
  }
  /// Whether a snapshot at applied_index() is possible, and the Setup's limits call for one.
  bool snapshot_due() const {
    // Waiting for as many bytes as the snapshot has keeps a large state from being rewritten often.
    const Snapshot& latest = latest_snapshot();
    const bool is_long = applied_ >= latest.last.index.after(entries_per_snapshot_) ||
                         bytes_since_snapshot() >= std::max(bytes_per_snapshot_, latest.size);
    const bool is_needed = snapshot_corrupt() || (entries_per_snapshot_ != 0 && is_long);
    return is_needed && can_snapshot(applied_);
  }
  /// Starts the file for the state after the entry at `last`, which need not have been applied
  /// here. Without a size, the file grows with each chunk.
  /// @param extended  see Snapshot::extended
  bool begin_snapshot(LogIndex last, std::optional<std::uint64_t> size, bool extended = false) {
    if (!can_snapshot(last)) return false;
    std::uint64_t bytes_after = 0;
    for (const Entry& entry : entries(last, applied_)) bytes_after += entry_bytes(entry);
    Snapshot snapshot = *node_.snapshot_after(last);
    snapshot.extended = extended;
    snapshots_.begin(std::move(snapshot), size, bytes_after);
    return true;
  }
  /// False again when the file is durable, or when the leader's snapshot has made it useless.
  bool writing_snapshot() const { return snapshots_.writing(); }
  /// A good size for the next chunk, or 0 if write_snapshot() must not be called now.
  std::uint64_t snapshot_bytes_wanted() const { return stopped() ? 0 : snapshots_.bytes_wanted(); }
  /// Appends a chunk of any size. An empty one finishes the file.
  void write_snapshot(std::string_view chunk) { snapshots_.write(chunk); }
  /// Discards the snapshot that is being written, unless its file is already being finished.
  void cancel_snapshot() { snapshots_.cancel(); }

  // ---- Status

  /// Set once a disk operation has failed. The server then has no more outputs.
  const std::optional<storage::DiskError>& stopped() const { return wal_.stopped(); }
  /// The name of a snapshot file that has failed its checksum since the last call.
  std::optional<std::string> take_corrupt_snapshot() { return std::exchange(corrupt_file_, {}); }
  const Node& node() const { return node_; }
  /// Gives access to a wrapper's own state. Only the server may step the node.
  Node& node() { return node_; }
  const storage::WriteAheadLog& log() const { return wal_; }

  /// The state that decides what the server does after a proceed().
  auto fields() const {
    return std::tie(door_, node_, wal_, snapshots_, outbox_, applicable_, applied_, reads_);
  }

 private:
  ServerCore(Node node, const Setup& setup, storage::WriteAheadLog wal, LogPosition recovered,
             SnapshotFiles snapshots)
      : id_(setup.me),
        member_(setup.member),
        chunk_bytes_(setup.bytes_per_piece),
        entries_per_snapshot_(setup.entries_per_snapshot),
        bytes_per_snapshot_(setup.bytes_per_snapshot),
        door_(setup.member),
        node_(std::move(node)),
        wal_(std::move(wal)),
        snapshots_(std::move(snapshots)),
        outbox_(setup.parallel_write, recovered),
        applicable_(snapshots_.latest().last.index),
        applied_(applicable_) {}

  template <class Input>
  bool step(const Input& input) {
    const Message* const message = message_in(input);
    if (stopped() || (message != nullptr && !door_.lets_in(*message, node_))) return false;
    node_.step(input, effects_);
    door_.address(effects_.messages, node_, message);
    return true;
  }

  void record_step() {
    if (effects_.empty()) return;
    if (effects_.piece) snapshots_.receive(*effects_.piece);
    if (effects_.save.needed()) last_save_ = wal_.write(effects_.save, log_of(node_));
    outbox_.add_step(effects_, {last_save_, snapshots_.chunk_write()}, node_.leads(), log_of(node_),
                     wal_);
    // An answer promises nothing, so it does not wait for the disk.
    for (const Answered& one : effects_.answers) {
      if (const auto* read = std::get_if<ReadAt>(&one.answer)) {
        reads_.emplace(read->index, one.ticket.number);
      } else {
        answers_.push_back(one);
      }
    }
  }

  // The entries after `after`, up to `last`. There are none if the log lacks the first.
  std::span<const Entry> entries(LogIndex after, LogIndex last) const {
    if (last <= after) return {};
    return log_of(node_).from(after.next(), last.value - after.value);
  }

  void release(Message message, CoreOutputs& out) {
    if (message.is<InstallSnapshot>()) {
      release(ChunkToSend{std::move(message), chunk_bytes_}, out);
    } else {
      out.messages.push_back(std::move(message));
    }
  }
  void release(ChunkToSend chunk, CoreOutputs& out) {
    snapshots_.send(std::move(chunk.message), chunk.max_bytes, out.disk, out.messages);
  }
  void release(SnapshotPiece chunk, CoreOutputs& out) {
    // The last chunk has waited for its step's save, which was queued behind the file.
    if (chunk.last()) applicable_ = durable_snapshot_ = chunk.snapshot.last.index;
    out.restore.push_back(std::move(chunk));
  }
  void release(LogIndex committed, CoreOutputs&) { applicable_ = std::max(applicable_, committed); }
  void release_reads(CoreOutputs& out) {
    for (; !reads_.empty() && reads_.begin()->first <= applied_; reads_.erase(reads_.begin())) {
      out.answers.push_back({Ticket{reads_.begin()->second}, ReadAt{reads_.begin()->first}});
    }
  }

  ServerId id_;
  MemberId member_;
  std::uint64_t chunk_bytes_;
  std::uint64_t entries_per_snapshot_;
  std::uint64_t bytes_per_snapshot_;
  Door door_;
  Node node_;
  Effects effects_;
  storage::WriteAheadLog wal_;
  std::uint64_t last_save_ = 0;
  SnapshotFiles snapshots_;
  LogIndex durable_snapshot_;  // the end of the last one that became durable in this run
  std::optional<std::string> corrupt_file_;
  Outbox outbox_;
  LogIndex applicable_;
  LogIndex applied_;
  std::vector<Answered> answers_;
  std::multimap<LogIndex, std::uint64_t> reads_;  // their tickets, by the index that they wait for
};

}  // namespace raft
