#include "raftd/member/raft_node.h"

#include <fmt/format.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "analysis/invariants/raft_view.h"
#include "analysis/invariants/step_events.h"
#include "raft/coordination/backlog.h"
#include "raft/node/raft.h"
#include "raft/server/machine_snapshots.h"
#include "raft/server/server_core.h"
#include "raftd/security/guarded_image.h"

namespace raft::member {

// Reports each step to the tracer, if there is one.
struct TracedRaft : Raft {
  using Raft::Raft;

  Tracer* tracer = nullptr;
  std::uint64_t saves = 0;  // the write-ahead log numbers them in the same way

  bool restore(const Saved& saved, Effects& result) {
    const bool valid = Raft::restore(saved, result);
    if (result.save.needed()) ++saves;
    return valid;
  }
  void step(const auto& input, Effects& result) {
    Occurrences* const events = tracer != nullptr ? tracer->begin_step() : nullptr;
    const auto before = events != nullptr ? std::optional(StepEvents(*this)) : std::nullopt;
    Raft::step(input, result);
    if (result.save.needed()) ++saves;
    if (before) before->add_to(*events, *this, result);
    if (tracer == nullptr) return;
    if (result.message_refused) tracer->refused(false);
    tracer->end_step(saves);
  }
};

using State = security::GuardedStore;

struct RaftNode::Inner {
  ServerCore<TracedRaft> server;
  State state;
  std::uint32_t max_silence = 0;  // in ticks
  Limits limits = {};
  Applier applier = {};
  MachineSnapshots<State> snapshots = {};
  CoreOutputs out = {};

  // Returns whether a snapshot has replaced the state.
  bool restore() {
    bool installed = false;
    for (const SnapshotPiece& chunk : std::exchange(out.restore, {})) {
      if (!snapshots.restore(chunk, state)) continue;
      server.applied(chunk.snapshot.last.index, out);
      installed = true;
    }
    return installed;
  }
  void apply(Tracer* tracer) {
    LogIndex index = server.applied_index();
    for (const Entry& entry : server.to_apply()) {
      if (!applier.can_apply(entry, state)) break;
      index = index.next();
      if (!applier.apply(entry, state) || tracer == nullptr) continue;
      tracer->add(trace::Applied{.index = index, .command = std::string(entry.command.bytes())});
    }
    server.applied(index, out);
  }

  const Raft& node() const { return server.node(); }
  // A leader appends a configuration only after the previous one has committed.
  const ConfigurationEntry& committed() const {
    const std::vector<ConfigurationEntry>& all = node().configurations;
    const bool is_applied = all.back().index <= server.applied_index();
    return all.size() == 1 || is_applied ? all.back() : all.end()[-2];
  }
  // The limits on uncommitted entries also bound those that are committed but not applied.
  bool backlog_exceeds_limits() const {
    return coordination::backlog_exceeds(node().log, server.applied_index(), node().commit_index,
                                         limits.entries_uncommitted, limits.bytes_uncommitted);
  }
};

std::expected<RaftNode, std::string> RaftNode::start(const Setup& setup,
                                                     const storage::LogSettings& log,
                                                     const storage::DiskReader& disk) {
  MachineSnapshots<State> snapshots;
  auto server =
      ServerCore<TracedRaft>::start(TracedRaft(setup), setup, disk, log, snapshots.reader());
  if (!server) return std::unexpected(to_string(server.error()));
  auto state = snapshots.recovered(server->latest_snapshot());
  if (!state) return std::unexpected(to_string(state.error()));
  return RaftNode(std::make_unique<Inner>(*std::move(server), *std::move(state),
                                          setup.timing.election_timeout_max, setup.limits));
}

RaftNode::RaftNode(std::unique_ptr<Inner> inner) : inner_(std::move(inner)) {}
RaftNode::RaftNode(RaftNode&&) noexcept = default;
RaftNode::~RaftNode() = default;

Applier& RaftNode::applier() { return inner_->applier; }

void RaftNode::set_tracer(Tracer* tracer) { inner_->server.node().tracer = tracer; }

Tracer* RaftNode::tracer() const {
  Tracer* const tracer = inner_->server.node().tracer;
  return tracer != nullptr && tracer->listened_to() ? tracer : nullptr;
}

void RaftNode::tick() {
  dirty_ = true;
  inner_->server.handle(Tick{});
}

void RaftNode::step(const Message& message) {
  dirty_ = true;
  std::optional<Message> heartbeat;
  if (overloaded_ && message.is<AppendEntries>()) {
    heartbeat.emplace(message).body = coordination::heartbeat_at(log(), commit_index());
  }
  if (inner_->server.handle(heartbeat ? *heartbeat : message) || disk_error()) return;
  if (Tracer* const tracer = inner_->server.node().tracer) tracer->refused(true);
}

void RaftNode::disk_completed(const storage::DiskCompletion& completion) {
  dirty_ = true;
  inner_->server.completed(completion);
}

// Results are matched by the ID in each command, so we need not remember the position.
std::optional<Refusal> RaftNode::propose(std::span<const Command> commands) {
  if (!leads()) return Refusal::not_leader;
  if (transferring()) return Refusal::transfer_in_progress;
  if (overloaded_) return Refusal::too_much_uncommitted;
  dirty_ = true;
  const auto first = inner_->server.propose(commands);
  return first ? std::nullopt : std::optional(first.error().why);
}

bool RaftNode::reconfigure(const Reconfigure& change) {
  if (reconfiguring()) return false;
  const LogIndex before = configuration_index();
  inner_->server.handle(change);
  const bool accepted = reconfiguring() || configuration_index() != before;
  dirty_ = dirty_ || accepted;
  return accepted;
}

void RaftNode::append_no_op() {
  dirty_ = true;
  inner_->server.handle(AppendNoOp{});
}

void RaftNode::transfer_leadership(ServerId to) {
  dirty_ = true;
  inner_->server.handle(TransferLeadership{to});
}

void RaftNode::read_index(std::uint64_t round) {
  dirty_ = true;
  inner_->server.handle(Read{ReadPolicy::verified, Ticket{round}});
}

Ready RaftNode::proceed(Outputs& out) {
  auto& server = inner_->server;
  if (disk_error()) return {};
  inner_->snapshots.write(server);
  const auto swap_outputs = [&] {
    inner_->out.disk.swap(out.disk);
    inner_->out.messages.swap(out.raft_messages);
  };
  swap_outputs();
  server.proceed(inner_->out);
  swap_outputs();

  Ready ready{.snapshot_installed = inner_->restore()};
  inner_->apply(tracer());
  ready.applied = applier().take_events();
  inner_->state.tidy();
  if (server.snapshot_due()) inner_->snapshots.begin(server, state());
  if (applied_index() >= log().start()) applied_term_ = log().term_at(applied_index());
  for (const auto& [ticket, answer] : inner_->out.answers) {
    if (ticket == Ticket{}) continue;
    ready.reads.push_back({ticket.number, std::holds_alternative<ReadAt>(answer)});
  }
  inner_->out.answers.clear();
  if (const auto file = server.take_corrupt_snapshot()) {
    out.log.push_back(
        {LogLevel::warning,
         fmt::format("snapshot {} failed its checksum while it was sent to another member; "
                     "writing a new snapshot. Check this member's disk",
                     *file)});
  }
  // An entry that had to wait needs another turn, even if no input arrives.
  ready.stalled = applier().take_stalled();
  dirty_ = ready.stalled;
  overloaded_ = ready.stalled && inner_->backlog_exceeds_limits();
  return ready;
}

bool RaftNode::has_work() const {
  return !disk_error() &&
         (dirty_ || state().needs_tidy() || inner_->server.snapshot_bytes_wanted() > 0);
}

Term RaftNode::term() const { return inner_->node().current_term; }

// A learner or a removed member starts no election, so Raft never makes it forget a silent leader.
std::optional<ServerId> RaftNode::leader() const {
  const Raft& node = inner_->node();
  return node.leads() || node.ticks_since_leader <= inner_->max_silence ? node.leader
                                                                        : std::nullopt;
}

bool RaftNode::leads() const { return inner_->node().leads(); }
bool RaftNode::transferring() const { return inner_->node().is_transferring(); }
bool RaftNode::reconfiguring() const { return inner_->node().pending_change.has_value(); }
const Log& RaftNode::log() const { return inner_->node().log; }
LogIndex RaftNode::commit_index() const { return inner_->node().commit_index; }
LogIndex RaftNode::durable_index() const { return inner_->node().durable_index(); }
LogIndex RaftNode::applied_index() const { return inner_->server.applied_index(); }

LogIndex RaftNode::match_index(ServerId follower) const {
  return inner_->node().match_index(follower);
}

const Configuration& RaftNode::configuration() const { return inner_->node().configuration(); }
LogIndex RaftNode::configuration_index() const {
  return inner_->node().configurations.back().index;
}
const Configuration& RaftNode::committed_configuration() const {
  return inner_->committed().members;
}
LogIndex RaftNode::committed_configuration_index() const { return inner_->committed().index; }
ServerSet RaftNode::peers() const { return inner_->node().peers; }
const security::GuardedStore& RaftNode::state() const { return inner_->state; }
View RaftNode::view() const { return view_of(inner_->node()); }
const storage::WriteAheadLog& RaftNode::wal() const { return inner_->server.log(); }
const std::optional<storage::DiskError>& RaftNode::disk_error() const {
  return inner_->server.stopped();
}

}  // namespace raft::member
