#pragma once
/// @file
/// One server whole: a node, its log on a disk of bytes, its state machine, and the clients that
/// wait for answers. Events come in, outputs go out; there is no clock, thread, socket or file in
/// it.
///
/// If the state machine has an image (core/state_image.h), the server takes, sends and installs
/// snapshots (server/old_snapshot_keeper.h). If it has `get`, clients can read without a log entry.
/// With `Setup::parallel_write`, a leader's entries leave before they are saved, and reads do not
/// wait for unrelated syncs.
///
/// Whatever happens while a sync is under way goes on: the node steps, and its saves gather for the
/// next sync (group commit, storage/write_ahead_log.h). What a step promises waits until all that
/// was saved up to then is durable, and leaves in the order of the steps (paper section 5.1 and
/// Figure 2: "updated on stable storage before responding to RPCs"). So no message tells of
/// anything that a power failure could make unsaid.
/// Messages come in by the door (server/door.h), which knows who sits where.

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <deque>
#include <expected>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/state_image.h"
#include "raft/core/state_machine.h"
#include "raft/node/any_message.h"
#include "raft/node/effects.h"
#include "raft/node/input.h"
#include "raft/node/log_bytes.h"
#include "raft/node/setup.h"
#include "raft/server/old_apply_hook.h"
#include "raft/server/door.h"
#include "raft/server/durable_log.h"
#include "raft/server/node_state.h"
#include "raft/server/old_onlooker.h"
#include "raft/server/outputs.h"
#include "raft/server/read_requests.h"
#include "raft/server/old_requests.h"
#include "raft/server/old_snapshot_keeper.h"
#include "raft/server/waiting_clients.h"
#include "raft/storage/recovery.h"
#include "raft/storage/snapshot_recovery.h"
#include "raft/storage/write_ahead_log.h"

namespace raft {

/// Whether a message belongs to a ReadIndex read. Such a message promises nothing about the log.
template <class Message>
bool serves_a_read(const Message& message) {
  return std::visit(
      []<class M>(const M&) {
        return std::same_as<M, VerifyLeader> || std::same_as<M, VerifyLeaderReply> ||
               std::same_as<M, ReadIndex> || std::same_as<M, ReadIndexReply>;
      },
      message.body);
}

/// A server made of this node type and this state machine. Not for use from two threads at once.
template <class NodeType, StateMachine Machine, class Onlooker = NoOnlooker>
class OldServer {
 public:
  using Message = raft::Message;
  using Outputs = OutputsOf<Message>;

  /// Begins, or begins again with what the disk kept. Refused, and nothing is changed on the disk,
  /// if that is damaged or another's.
  static std::expected<OldServer, storage::Unrecoverable> start(const Setup& setup,
                                                             const storage::DiskReader& disk,
                                                             const storage::LogSettings& settings) {
    return start(NodeType(setup), setup, disk, settings);
  }
  /// The same with a node that was made for `setup`.
  static std::expected<OldServer, storage::Unrecoverable> start(NodeType node, const Setup& setup,
                                                             const storage::DiskReader& disk,
                                                             const storage::LogSettings& settings);

  /// A message, a tick, or what an administrator asks: the node takes one step. Not for commands.
  template <class Event>
  void handle(const Event& event) {
    if (stopped()) return;
    const Message* const asked = message_in(event);
    if (asked && !door_.lets_in(*asked, node_)) return onlooker_.turned_away();
    // Without an image of the state machine, we could not install what the node would acknowledge.
    if (!SnapshotableMachine<Machine> && asked && asked->is<InstallSnapshot>()) return;
    onlooker_.step_begins(node_);
    node_.step(event, effects_);
    door_.address(effects_.messages, node_, asked);
    if (effects_.empty()) return onlooker_.step_ended(node_, effects_, last_save_);
    step_ended();
  }
  /// A client wants this command executed. It is proposed by the next proceed(), together with all
  /// others that have come by then.
  /// @param ticket of no other request, nor of anything that an administrator has asked
  void request(Ticket ticket, Command command) { requests_.add(ticket, std::move(command)); }
  /// A client wants to read. Likewise the next proceed() asks the node for all reads that have
  /// come.
  void read(Ticket ticket, std::string question,
            ReadPolicy policy) requires ReadableMachine<Machine> {
    read_requests_.add(ticket, std::move(question), policy);
  }
  /// Begins to make a snapshot of what is executed; the log is cut when that is durable. False, and
  /// nothing happens, if it would bring nothing new, if the server is making one or giving its
  /// latest to others, or if it does not know the members yet.
  bool make_snapshot() requires SnapshotableMachine<Machine>;
  /// Whether a snapshot has been begun, and the next proceed() writes its first piece.
  bool begins_snapshot() const requires SnapshotableMachine<Machine> {
    return !stopped() && snapshots_.can_go_on();
  }
  /// The driver was stalled for `count` ticks that it will not deliver. Call this before handing
  /// over anything that arrived during the stall. Without it, lease reads can return stale data.
  void missed_ticks(std::uint32_t count) { handle(TicksMissed{count}); }
  /// A disk operation has ended.
  void completed(const storage::DiskCompletion& completion);

  /// Does what can be done now, and appends to `out` what is to be done outside. To be called when
  /// all that had come in was handed over.
  void proceed(Outputs& out);

  /// Why the server has stopped: its disk has failed. It does and says nothing any more, and
  /// nothing that it has said is false.
  const std::optional<storage::DiskError>& stopped() const { return log_.stopped(); }
  /// The file name of a snapshot that has failed its checksum since the last call, for the
  /// operator's log. The server replaces that snapshot by itself.
  std::optional<std::string> take_corrupt_snapshot() { return std::exchange(corrupt_file_, {}); }

  const NodeType& node() const { return node_; }
  const Machine& machine() const { return machine_; }
  /// Up to where the machine has executed the log.
  LogIndex executed() const { return executed_; }
  bool idle() const { return due_.empty(); }
  const storage::WriteAheadLog& log() const { return log_; }
  Onlooker& onlooker() { return onlooker_; }
  const Onlooker& onlooker() const { return onlooker_; }

  /// All that decides what it does from now on, after a proceed(), but for whom it answers.
  auto fields() const {
    return std::tie(door_, node_, log_, snapshots_, reading_, due_, machine_, executed_, durable_,
                    read_requests_);
  }

 private:
  using Snapshots = typename SnapshotsOf<Machine>::type;

  // The state that a snapshot has brought.
  struct Installed {
    LogIndex last;
    Machine state;
    auto fields() const { return std::tie(last, state); }
  };

  // What a step wants done, once the saves up to this number are durable.
  struct Due {
    std::uint64_t save = 0;
    std::vector<Message> messages = {};
    std::vector<Reply> replies = {};
    std::optional<Installed> install = {};  // before `apply`
    Apply apply = {};
    auto fields() const { return std::tie(save, messages, install, apply.up_to); }
  };

  OldServer(NodeType node, const Setup& setup, storage::WriteAheadLog log, Snapshots snapshots,
         Machine machine)
      : entries_per_snapshot_(setup.entries_per_snapshot),
        bytes_per_snapshot_(setup.bytes_per_snapshot),
        parallel_write_(setup.parallel_write),
        door_(setup.member),
        node_(std::move(node)),
        log_(std::move(log)),
        snapshots_(std::move(snapshots)),
        machine_(std::move(machine)) {}

  void step_ended();
  void send_ahead(Due& due);
  void tell_written();
  void execute_durable(Outputs& out);
  void piece_read(Message message, const std::string& bytes) requires SnapshotableMachine<Machine>;
  void carry_out(Due due, Outputs& out);
  void say(Message message, Outputs& out);
  void execute_up_to(LogIndex last, Outputs& out);
  void install_when_due(Due& due) requires SnapshotableMachine<Machine>;
  void make_snapshot_if_due() requires SnapshotableMachine<Machine>;
  std::vector<Reply> replies_to(const Answered& answered);

  std::uint64_t entries_per_snapshot_;
  std::uint64_t bytes_per_snapshot_;
  bool parallel_write_;
  Door door_;
  NodeType node_;
  Effects effects_;
  storage::WriteAheadLog log_;
  Snapshots snapshots_;
  std::map<std::uint64_t, Message> reading_;  // what waits for a piece of the snapshot
  std::vector<Message> read_;                 // what has its piece
  std::optional<std::string> corrupt_file_;
  std::uint64_t last_save_ = 0;
  std::deque<Due> due_;         // in the order of the steps
  std::vector<Message> ahead_;  // need not wait for the disk
  DurableLog durable_;          // only used with `parallel_write_`
  Machine machine_;
  LogIndex executed_;
  Requests requests_;
  WaitingClients waiting_;
  ReadRequests read_requests_;
  [[no_unique_address]] Onlooker onlooker_;
};

template <class NodeType, StateMachine Machine, class Onlooker>
auto OldServer<NodeType, Machine, Onlooker>::start(NodeType node, const Setup& setup,
                                                const storage::DiskReader& disk,
                                                const storage::LogSettings& settings)
    -> std::expected<OldServer, storage::Unrecoverable> {
  if (!SnapshotableMachine<Machine> && setup.entries_per_snapshot != 0) {
    return std::unexpected(storage::Unrecoverable{
        .wrong = "entries_per_snapshot is set, but the state machine has no snapshot image",
        .remedy = "Specialize raft::ImageOf and raft::RestoringOf in the machine's header."});
  }
  auto found = storage::recover(disk, settings);
  if (!found) return std::unexpected(found.error());
  Saved& saved = found->saved;
  Machine machine;
  Snapshots snapshots;
  if constexpr (SnapshotableMachine<Machine>) {
    RestoringOf<Machine> state;
    auto snapshot = storage::recover_snapshot(disk, settings.owner,
                                              [&](std::string_view piece) { state.add(piece); });
    if (!snapshot) return std::unexpected(snapshot.error());
    saved.snapshot = snapshot->snapshot;
    // Without a snapshot the machine is as every machine begins.
    auto restored = saved.snapshot == Snapshot{} ? std::optional(machine) : state.finish();
    if (!restored) return std::unexpected(storage::no_state_of_this_machine(saved.snapshot));
    machine = std::move(*restored);
    snapshots = Snapshots(settings.owner, setup.bytes_per_piece, std::move(*snapshot));
  }
  if (auto missing = storage::missing_between(saved.snapshot, saved.log)) {
    return std::unexpected(std::move(*missing));
  }
  OldServer server(std::move(node), setup, std::move(found->log), std::move(snapshots),
                std::move(machine));
  server.executed_ = saved.snapshot.last.index;
  server.onlooker_.step_begins(server.node_);
  if (!server.node_.restore(saved, server.effects_)) {
    return std::unexpected(storage::Unrecoverable{
        .wrong = "this log is intact, but its contents are invalid for this cluster",
        .remedy = storage::remedy_of_damage()});
  }
  if (setup.parallel_write) server.durable_ = DurableLog(saved.log.last());
  server.step_ended();
  return server;
}

// ---- what comes in
template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::completed(const storage::DiskCompletion& completion) {
  log_.completed(completion);
  if constexpr (SnapshotableMachine<Machine>) {
    if (stopped()) return;
    if (const auto made = snapshots_.completed(completion.number)) handle(SnapshotTaken{*made});
    if (auto waiting = reading_.extract(completion.number)) {
      piece_read(std::move(waiting.mapped()), completion.bytes);
    }
  }
}

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::piece_read(
    Message message, const std::string& bytes) requires SnapshotableMachine<Machine> {
  auto& install = std::get<InstallSnapshot>(message.body);
  if (snapshots_.reveals_corruption(*install.snapshot, install.offset, bytes)) {
    corrupt_file_ = storage::snapshot_name(install.snapshot->last.index);
    handle(SnapshotCorrupt{});
  }
  install.piece = bytes;
  read_.push_back(std::move(message));
}

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::step_ended() {
  Due due{.apply = effects_.apply};
  if constexpr (SnapshotableMachine<Machine>) install_when_due(due);
  if (effects_.save.needed()) last_save_ = log_.write(effects_.save, log_of(node_));
  onlooker_.step_ended(node_, effects_, last_save_);
  due.save = last_save_;
  due.messages = std::exchange(effects_.messages, {});
  if (parallel_write_) send_ahead(due);
  for (const Answered& answered : effects_.answers) {
    // A read promises nothing, so it waits for no disk.
    if (read_requests_.answered(answered)) continue;
    std::ranges::move(replies_to(answered), std::back_inserter(due.replies));
  }
  if (due.messages.empty() && due.replies.empty() && !due.install && !due.apply.needed()) return;
  due_.push_back(std::move(due));
}

// A leader's AppendEntries and the messages of a read depend only on the sender's term being saved.
template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::send_ahead(Due& due) {
  durable_.step_ended(effects_, last_save_, log_of(node_));
  if (!log_.ready() || !durable_.has_term(log_.durable())) return;
  std::vector<Message> rest;
  for (Message& message : due.messages) {
    const bool has_entries = node_.leads() && std::holds_alternative<AppendEntries>(message.body);
    (has_entries || serves_a_read(message) ? ahead_ : rest).push_back(std::move(message));
  }
  due.messages = std::move(rest);
}

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::tell_written() {
  durable_.synced(log_.durable());
  if (!node_.leads()) return;
  if (const auto last = durable_.take_news()) handle(Written{*last});
}

// An entry that is committed and on this disk need not wait for the sync of later entries.
template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::execute_durable(Outputs& out) {
  const Log& log = log_of(node_);
  const bool installing = executed_ < log.start();
  if (log_.ready() && !installing) execute_up_to(durable_.committed(log), out);
}

// What earlier steps want executed, the snapshot has behind it; and the log has it no more.
template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::install_when_due(
    Due& due) requires SnapshotableMachine<Machine> {
  if (!effects_.piece) return;
  auto state = snapshots_.arrived(*effects_.piece);
  if (!state) return;
  for (Due& earlier : due_) earlier.apply = {};
  due.install = Installed{effects_.piece->snapshot.last.index, std::move(*state)};
}

// ---- what goes out

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::proceed(Outputs& out) {
  if (stopped()) return;
  if (requests_.any()) {
    handle(requests_.propose());
    requests_.forget_commands();
  }
  if constexpr (ReadableMachine<Machine>) {
    for (const Read& read : read_requests_.ask()) handle(read);
  }
  if (parallel_write_) tell_written();
  if (!log_.ready() && log_.segments().empty()) log_.flush(out.disk);  // manifest, then snapshot
  if constexpr (SnapshotableMachine<Machine>) snapshots_.flush(out.disk);
  if constexpr (SnapshotableMachine<Machine>) log_.record_snapshot(snapshots_.kept().last.index);
  log_.flush(out.disk);
  std::ranges::move(std::exchange(read_, {}), std::back_inserter(out.messages));
  std::ranges::move(std::exchange(ahead_, {}), std::back_inserter(out.messages));
  while (!due_.empty() && log_.ready() && due_.front().save <= log_.durable()) {
    carry_out(std::move(due_.front()), out);
    due_.pop_front();
  }
  if (parallel_write_) execute_durable(out);
  if constexpr (ReadableMachine<Machine>) read_requests_.reply(executed_, machine_, out.replies);
  if constexpr (requires { machine_.tidy(); }) machine_.tidy();
  if constexpr (SnapshotableMachine<Machine>) make_snapshot_if_due();
}

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::carry_out(Due due, Outputs& out) {
  for (Message& message : due.messages) say(std::move(message), out);
  std::ranges::move(due.replies, std::back_inserter(out.replies));
  if (due.install) {
    machine_ = std::move(due.install->state);
    executed_ = due.install->last;
    waiting_.skipped(executed_, out.replies);
  }
  if (due.apply.needed()) execute_up_to(due.apply.up_to, out);
}

// A piece of a snapshot is read first, if the snapshot is still there.
template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::say(Message message, Outputs& out) {
  if constexpr (SnapshotableMachine<Machine>) {
    if (const auto* install = std::get_if<InstallSnapshot>(&message.body)) {
      if (*install->snapshot != snapshots_.kept() || snapshots_.corrupt()) return;
      if (install->snapshot->size > 0) {
        const std::uint64_t number = snapshots_.read(install->offset, out.disk);
        reading_.emplace(number, std::move(message));
        return;
      }
    }
  }
  out.messages.push_back(std::move(message));
}

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::execute_up_to(LogIndex last, Outputs& out) {
  while (executed_ < last) {
    const Log& log = log_of(node_);
    if (!can_apply_next(log, executed_, machine_, onlooker_)) return;
    executed_ = executed_.next();
    const auto result = apply_entry(log[executed_], machine_, onlooker_);
    if constexpr (SnapshotableMachine<Machine>) snapshots_.applied(entry_bytes(log[executed_]));
    onlooker_.executed(executed_, log[executed_], result);
    waiting_.executed(log.position(executed_), result.value_or(""), out.replies);
  }
}

template <class NodeType, StateMachine Machine, class Onlooker>
void OldServer<NodeType, Machine, Onlooker>::make_snapshot_if_due()
    requires SnapshotableMachine<Machine> {
  const Snapshot& kept = snapshots_.kept();
  // Waiting for as many bytes as the snapshot has keeps a large state from being rewritten often.
  const bool log_is_large =
      executed_ >= kept.last.index.after(entries_per_snapshot_) ||
      snapshots_.bytes_since_snapshot() >= std::max(bytes_per_snapshot_, kept.size);
  if (snapshots_.corrupt() || (entries_per_snapshot_ != 0 && log_is_large)) make_snapshot();
}

template <class NodeType, StateMachine Machine, class Onlooker>
bool OldServer<NodeType, Machine, Onlooker>::make_snapshot() requires SnapshotableMachine<Machine> {
  if (stopped() || snapshots_.making() || has_backlog(machine_)) return false;
  if (executed_ <= snapshots_.kept().last.index && !snapshots_.corrupt()) return false;
  const auto described = node_.snapshot_after(executed_);
  if (described) snapshots_.make(*described, machine_);
  return described.has_value();
}

template <class NodeType, StateMachine Machine, class Onlooker>
std::vector<Reply> OldServer<NodeType, Machine, Onlooker>::replies_to(const Answered& answered) {
  std::vector<Reply> replies;
  LogIndex index;
  if (const auto* accepted = std::get_if<Accepted>(&answered.answer)) index = accepted->first;
  for (const Ticket ticket : requests_.askers(answered.ticket)) {
    if (const auto* refused = std::get_if<Refused>(&answered.answer)) {
      replies.push_back({ticket, *refused});
    } else if (std::holds_alternative<ChangeBegun>(answered.answer)) {
      replies.push_back({ticket, ChangeBegun{}});
    } else if (std::holds_alternative<TransferBegun>(answered.answer)) {
      replies.push_back({ticket, TransferBegun{}});
    } else {
      // Now, as the place is this step's: before the reply can leave, the log may be another.
      waiting_.wait(log_of(node_).position(index), ticket);
      index = index.next();
    }
  }
  return replies;
}

}  // namespace raft
