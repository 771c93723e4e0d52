#pragma once
/// @file
/// A ServerCore together with a state machine that is a value, which proceed() calls directly. Use
/// it if the machine is fast, or if you want to copy a whole server.
///
/// If the machine has an image (core/state_image.h), the server takes, sends and installs
/// snapshots. If it has `get`, clients can read without a log entry.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/state_image.h"
#include "raft/core/state_machine.h"
#include "raft/server/machine_snapshots.h"
#include "raft/server/outputs.h"
#include "raft/server/read_requests.h"
#include "raft/server/server_core.h"
#include "raft/server/waiting_clients.h"

namespace raft {

/// A Raft node with a write-ahead log and a state machine. It is not thread-safe. `Node` is `Raft`,
/// or a class that wraps it to trace its steps. `Machine` needs an `apply` method
/// (core/state_machine.h).
template <class Node, StateMachine Machine>
class Server {
 public:
  /// A message between two servers.
  using Message = raft::Message;
  /// The work that `proceed` gives you: `disk` operations to perform in order, `messages` to send
  /// to other servers, and `replies` for clients. Remove each item once you have dealt with it.
  using Outputs = OutputsOf<Message>;

  /// Starts a new server, or recovers one from `disk`. Returns an error if the data is corrupt or
  /// belongs to another server, and leaves the disk unchanged.
  static std::expected<Server, storage::Unrecoverable> start(const Setup& setup,
                                                             const storage::DiskReader& disk,
                                                             const storage::LogSettings& settings) {
    return start(Node(setup), setup, disk, settings);
  }
  /// Does the same with a node that you have constructed from `setup`.
  static std::expected<Server, storage::Unrecoverable> start(Node node, const Setup& setup,
                                                             const storage::DiskReader& disk,
                                                             const storage::LogSettings& settings) {
    if (!SnapshotableMachine<Machine> && setup.entries_per_snapshot != 0) {
      return std::unexpected(storage::Unrecoverable{
          .wrong = "entries_per_snapshot is set, but the state machine has no snapshot image",
          .remedy = "Specialize raft::ImageOf and raft::RestoringOf in the machine's header."});
    }
    MachineSnapshots<Machine> snapshots;
    auto core = ServerCore<Node>::start(std::move(node), setup, disk, settings, snapshots.reader());
    if (!core) return std::unexpected(core.error());
    auto machine = snapshots.recovered(core->latest_snapshot());
    if (!machine) return std::unexpected(machine.error());
    return Server(*std::move(core), *std::move(machine));
  }

  /// Passes a message, a `Tick`, a `Reconfigure` or a `TransferLeadership` to the node. For
  /// commands, use `request`.
  template <class Input>
  void handle(const Input& input) {
    // Without an image, we could not install a snapshot that the node would acknowledge.
    const Message* const message = message_in(input);
    const bool is_chunk = message != nullptr && message->is<InstallSnapshot>();
    if (SnapshotableMachine<Machine> || !is_chunk) core_.handle(input);
  }
  /// Queues a client's command. The next `proceed` proposes all queued commands as one batch.
  /// `ticket` identifies the reply, and must differ from that of every other request.
  void request(Ticket ticket, Command command) {
    tickets_.push_back(ticket);
    commands_.push_back(std::move(command));
  }
  /// Queues a read, which the state machine's `get` answers without a log entry. The policy decides
  /// whether the result can be stale.
  void read(Ticket ticket, std::string question, ReadPolicy policy)
    requires ReadableMachine<Machine>
  {
    reads_.add(ticket, std::move(question), policy);
  }
  /// Starts a snapshot of the applied state, and compacts the log once it is durable. Returns
  /// `false` if nothing was applied since the last snapshot, if the server is writing or sending
  /// one, or if it does not know the configuration yet. The state machine needs an image.
  bool make_snapshot()
    requires SnapshotableMachine<Machine>
  {
    return snapshots_.begin(core_, machine_);
  }
  /// Returns whether a snapshot has been started, and the next `proceed` will write a chunk of it.
  bool begins_snapshot() const { return core_.snapshot_bytes_wanted() > 0; }
  /// Reports `count` ticks that your driver dropped during a stall. Call it before you pass in
  /// anything that arrived meanwhile. Otherwise lease reads can be stale.
  void missed_ticks(std::uint32_t count) { handle(TicksMissed{count}); }
  /// Reports the result of a disk operation.
  void completed(const storage::DiskCompletion& completion) { core_.completed(completion); }

  /// Proposes the queued requests, applies committed entries, and appends the resulting work to
  /// `out`. Call it after each batch of inputs or completed disk operations.
  void proceed(Outputs& out) {
    proceed(out, [](LogIndex, const Entry&, const std::string&) {});
  }
  /// Does the same, and calls `observe(index, entry, result)` for each command that it applies.
  template <class Observe>
  void proceed(Outputs& out, Observe observe) {
    if (stopped()) return;
    propose(out.replies);
    for (const Read& read : reads_.ask()) core_.handle(read);
    snapshots_.write(core_);

    CoreOutputs due{.disk = std::move(out.disk), .messages = std::move(out.messages)};
    core_.proceed(due);
    out.disk = std::move(due.disk);
    out.messages = std::move(due.messages);
    restore(due, out.replies);
    apply(due, out.replies, observe);
    for (const Answered& one : due.answers) reply(one, out.replies);

    if constexpr (ReadableMachine<Machine>) reads_.reply(executed(), machine_, out.replies);
    if constexpr (requires { machine_.tidy(); }) machine_.tidy();
    if constexpr (SnapshotableMachine<Machine>) {
      if (core_.snapshot_due()) make_snapshot();
    }
  }

  /// Returns the disk error that stopped the server, if any. A stopped server ignores all inputs
  /// and produces no outputs. Its earlier replies remain valid.
  const std::optional<storage::DiskError>& stopped() const { return core_.stopped(); }
  /// Returns the file name of a snapshot that has failed its checksum since the last call, so that
  /// you can log it. The server replaces that snapshot by itself.
  std::optional<std::string> take_corrupt_snapshot() { return core_.take_corrupt_snapshot(); }
  /// Returns the node, for its role, term and commit index.
  const Node& node() const { return core_.node(); }
  /// Gives access to a tracing wrapper's own state. Only the server may step the node.
  Node& node() { return core_.node(); }
  /// Returns the state machine. Reading it directly can give stale results.
  const Machine& machine() const { return machine_; }
  /// Returns the index of the last applied entry.
  LogIndex executed() const { return core_.applied_index(); }
  /// Returns the write-ahead log.
  const storage::WriteAheadLog& log() const { return core_.log(); }

  auto fields() const { return std::tie(core_, machine_, reads_); }

 private:
  Server(ServerCore<Node> core, Machine machine)
      : core_(std::move(core)), machine_(std::move(machine)) {}

  void propose(std::vector<Reply>& replies) {
    if (commands_.empty()) return;
    auto position = core_.propose(commands_, tickets_.front());
    for (const Ticket ticket : tickets_) {
      if (position) {
        waiting_.wait(*position, ticket);
        position->index = position->index.next();
      } else {
        replies.push_back({ticket, position.error()});
      }
    }
    commands_.clear();
    tickets_.clear();
  }
  void restore(CoreOutputs& due, std::vector<Reply>& replies) {
    for (const SnapshotPiece& chunk : due.restore) {
      if (!snapshots_.restore(chunk, machine_)) continue;
      core_.applied(chunk.snapshot.last.index, due);
      waiting_.skipped(executed(), replies);
    }
  }
  void apply(CoreOutputs& due, std::vector<Reply>& replies, auto& observe) {
    LogIndex index = executed();
    for (const Entry& entry : core_.to_apply()) {
      index = index.next();
      const auto result = execute(entry, machine_);
      if (result) observe(index, entry, *result);
      waiting_.executed({entry.term, index}, result.value_or(""), replies);
    }
    core_.applied(index, due);
  }
  void reply(const Answered& one, std::vector<Reply>& replies) {
    if (reads_.answered(one)) return;
    const auto add = [&]<class Outcome>(const Outcome& outcome) {
      if constexpr (std::is_constructible_v<decltype(Reply::outcome), Outcome>) {
        replies.push_back({one.ticket, outcome});
      }
    };
    std::visit(add, one.answer);
  }

  ServerCore<Node> core_;
  Machine machine_;
  MachineSnapshots<Machine> snapshots_;
  std::vector<Command> commands_;  // for the next proposal
  std::vector<Ticket> tickets_;    // of those commands
  WaitingClients waiting_;
  ReadRequests reads_;
};

}  // namespace raft
