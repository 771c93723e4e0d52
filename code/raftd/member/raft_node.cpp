#include "raftd/member/raft_node.h"

#include <fmt/format.h>

#include <utility>
#include <variant>

#include "raft/availability/available_node.h"
#include "raft/coordination/backlog.h"
#include "raft/coordination/no_op_on_demand.h"
#include "raft/node/node.h"
#include "raft/server/server.h"
#include "raftd/member/promotion_timeout.h"
#include "raftd/security/guarded_image.h"

namespace raft::member {

template <class Untraced>
struct WithObserver;
template <class... Parts>
struct WithObserver<Node<Parts...>> {
  using type = Node<Observer, Parts..., PromotionTimeout, coordination::NoOpOnDemand>;
};
using TracedNode = WithObserver<AvailableNode>::type;

struct ServerHooks : Applier {
  Tracer* tracer = nullptr;

  void turned_away() const {
    if (tracer != nullptr) tracer->refused(true);
  }
  void step_begins(TracedNode& node) const {
    node.notebook.pages = tracer != nullptr ? tracer->begin_step() : nullptr;
  }
  void step_ended(TracedNode& node, const TracedNode::Effects& effects, std::uint64_t save) const {
    node.notebook.pages = nullptr;
    if (tracer == nullptr) return;
    if (effects.message_refused) tracer->refused(false);
    tracer->end_step(save);
  }
  void executed(LogIndex index, const Entry& entry,
                const std::optional<std::string>& result) const {
    if (tracer == nullptr || !tracer->listened_to() || !result) return;
    tracer->add(trace::Applied{.index = index, .command = std::string(entry.command.bytes())});
  }
};

using RaftServer = Server<TracedNode, security::GuardedStore, ServerHooks>;

struct RaftNode::Inner {
  RaftServer server;
  std::uint32_t max_silence = 0;  // in ticks
  Limits limits = {};
  RaftServer::Outputs out = {};

  const TracedNode& node() const { return server.node(); }
  // A leader appends a configuration only after the previous one has committed.
  const InForce& committed() const {
    const std::vector<InForce>& all = node().configurations;
    return all.size() == 1 || all.back().since <= server.executed() ? all.back() : all.end()[-2];
  }
  // The limits on uncommitted entries also bound those that are committed but not applied.
  bool backlog_exceeds_limits() const {
    return coordination::backlog_exceeds(node().log, server.executed(), node().commit_index,
                                         limits.entries_uncommitted, limits.bytes_uncommitted);
  }
};

std::expected<RaftNode, std::string> RaftNode::start(const Setup& setup,
                                                     const storage::LogSettings& log,
                                                     const storage::DiskReader& disk) {
  auto server = RaftServer::start(setup, disk, log);
  if (!server) return std::unexpected(to_string(server.error()));
  return RaftNode(std::make_unique<Inner>(
      Inner{*std::move(server), setup.timing.election_timeout_max, setup.limits}));
}

RaftNode::RaftNode(std::unique_ptr<Inner> inner) : inner_(std::move(inner)) {}
RaftNode::RaftNode(RaftNode&&) noexcept = default;
RaftNode::~RaftNode() = default;

Applier& RaftNode::applier() { return inner_->server.onlooker(); }

void RaftNode::set_tracer(Tracer* tracer) { inner_->server.onlooker().tracer = tracer; }

Tracer* RaftNode::tracer() const {
  Tracer* const tracer = inner_->server.onlooker().tracer;
  return tracer != nullptr && tracer->listened_to() ? tracer : nullptr;
}

void RaftNode::tick() {
  dirty_ = true;
  inner_->server.handle(Tick{});
}

void RaftNode::step(const Message& message) {
  dirty_ = true;
  if (!overloaded_ || !std::holds_alternative<AppendEntries>(message.body)) {
    return inner_->server.handle(message);
  }
  Message heartbeat = message;
  heartbeat.body = coordination::heartbeat_at(log(), commit_index());
  inner_->server.handle(heartbeat);
}

void RaftNode::disk_completed(const storage::DiskCompletion& completion) {
  dirty_ = true;
  inner_->server.completed(completion);
}

// Results are matched by the ID in each command, so the server need not track a ticket for each.
std::optional<Refusal> RaftNode::propose(std::span<const Command> commands) {
  if (!leads()) return Refusal::not_leader;
  if (transferring()) return Refusal::transfer_in_progress;
  if (overloaded_) return Refusal::too_much_uncommitted;
  dirty_ = true;
  const LogIndex before = log().last_index();
  inner_->server.handle(Propose{commands});
  if (log().last_index() == before) return Refusal::too_much_uncommitted;
  return std::nullopt;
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
  inner_->server.handle(coordination::AppendNoOp{});
}

void RaftNode::transfer_leadership(ServerId to) {
  dirty_ = true;
  inner_->server.handle(TransferLeadership{to});
}

void RaftNode::read_index(std::uint64_t round) {
  dirty_ = true;
  inner_->server.read(Ticket{round}, {}, ReadPolicy::verified);
}

Ready RaftNode::proceed(Outputs& out) {
  RaftServer& server = inner_->server;
  const std::uint64_t skipped = applied_index().value - applier().entries_applied();
  const auto swap_outputs = [&] {
    inner_->out.disk.swap(out.disk);
    inner_->out.messages.swap(out.raft_messages);
  };
  swap_outputs();
  server.proceed(inner_->out);
  swap_outputs();

  Ready ready{.snapshot_installed = applied_index().value - applier().entries_applied() != skipped,
              .applied = applier().take_events()};
  if (applied_index() >= log().start()) applied_term_ = log().term_at(applied_index());
  for (const Reply& reply : inner_->out.replies) {
    if (reply.ticket == Ticket{}) continue;
    ready.reads.push_back({reply.ticket.number, std::holds_alternative<Executed>(reply.outcome)});
  }
  inner_->out.replies.clear();
  if (const auto file = server.take_corrupt_snapshot()) {
    out.log.push_back(
        {LogLevel::warning,
         fmt::format("snapshot {} failed its checksum while it was sent to another member; "
                     "writing a new snapshot. Check this member's disk",
                     *file)});
  }
  // An entry that had to wait needs another turn, even if no input arrives.
  const bool stalled = applier().take_stalled();
  dirty_ = stalled;
  overloaded_ = stalled && inner_->backlog_exceeds_limits();
  return ready;
}

bool RaftNode::has_work() const {
  return !disk_error() && (dirty_ || state().needs_tidy() || inner_->server.begins_snapshot());
}

Term RaftNode::term() const { return inner_->node().term_and_vote.current_term; }

// A learner or a removed member starts no election, so Raft never makes it forget a silent leader.
std::optional<ServerId> RaftNode::leader() const {
  const TracedNode& node = inner_->node();
  return node.leads() || node.silence <= inner_->max_silence ? node.known_leader() : std::nullopt;
}

bool RaftNode::leads() const { return inner_->node().leads(); }
bool RaftNode::transferring() const { return inner_->node().handover.has_value(); }
bool RaftNode::reconfiguring() const { return inner_->node().change.has_value(); }
const Log& RaftNode::log() const { return inner_->node().log; }
LogIndex RaftNode::commit_index() const { return inner_->node().commit_index; }
LogIndex RaftNode::durable_index() const { return inner_->node().written; }
LogIndex RaftNode::applied_index() const { return inner_->server.executed(); }

LogIndex RaftNode::match_index(ServerId follower) const {
  const auto& followers = inner_->node().followers;
  const Progress* const progress = followers ? followers->find(follower) : nullptr;
  return progress != nullptr ? progress->match_index() : LogIndex{};
}

const Configuration& RaftNode::configuration() const { return inner_->node().members(); }
LogIndex RaftNode::configuration_index() const {
  return inner_->node().configurations.back().since;
}
const Configuration& RaftNode::committed_configuration() const {
  return inner_->committed().members;
}
LogIndex RaftNode::committed_configuration_index() const { return inner_->committed().since; }
ServerSet RaftNode::peers() const { return inner_->node().peers; }
const security::GuardedStore& RaftNode::state() const { return inner_->server.machine(); }
View RaftNode::view() const { return view_of(inner_->node()); }
const storage::WriteAheadLog& RaftNode::wal() const { return inner_->server.log(); }
const std::optional<storage::DiskError>& RaftNode::disk_error() const {
  return inner_->server.stopped();
}

}  // namespace raft::member
