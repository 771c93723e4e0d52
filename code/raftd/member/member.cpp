#include "raftd/member/member.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "analysis/trace/cases.h"
#include "raft/coordination/lagging_leader.h"
#include "raftd/member/alarm_log.h"
#include "raftd/member/cluster.h"
#include "raftd/member/compactor.h"
#include "raftd/member/corruption_checker.h"
#include "raftd/member/leader_check.h"
#include "raftd/member/member_server.h"
#include "raftd/member/peer_admission.h"
#include "raftd/member/reconfigurer.h"
#include "raftd/member/request_path.h"

namespace raft::member {

struct Member::Components {
  explicit Components(Core shared) : core(std::move(shared)) {}

  void step(const Message& message) {
    if (admission.may_receive(message)) core.raft.step(message);
  }
  void receive(std::uint64_t from, PeerMessage& message);
  void receive_as_leader(std::uint64_t from, LeaderRequest& request);
  void apply(Ready& ready);

  Core core;
  bool log_is_new = core.raft.wal().segments().empty();
  bool ticked = false;         // since the last proceed()
  bool heartbeat_due = false;  // likewise
  Cluster cluster{core};
  PendingRequests pending{core};
  ReadBarrier barrier{core};
  ProposalBatch batch{core};
  MemberServer server{core, cluster};
  PeerAdmission admission{core, cluster, server};
  Forwarder forwarder{core, cluster, server, pending, batch};
  Lessor lessor{core, barrier};
  TokenKeeper tokens{core, cluster};
  Quota quota{core};
  Compactor compactor{core};
  AlarmLog alarm_log{core, cluster};
  WatchDispatcher watches{core};
  coordination::PeerProbe probe{server, core.random.next() >> 1};
  coordination::SuccessorSearch successor{server, probe};
  coordination::LaggingLeader lagging_leader{server};
  coordination::ChangeQueue change_queue{server, probe, successor};
  LeaderTransfer transfer{core, cluster, pending};
  Reconfigurer reconfigurer{core, probe, change_queue};
  MemberChanges member_changes{core, cluster, pending, forwarder};
  CorruptionChecker corruption{core, cluster};
  LeaderCheck leader_check{core, cluster};
  RequestPath requests{core,
                       {pending, barrier, forwarder, lessor, tokens, quota, watches, member_changes,
                        transfer, leader_check, admission}};
};

std::expected<std::unique_ptr<Member>, std::string> Member::start(const Settings& settings,
                                                                  const storage::DiskReader& disk) {
  Random random(settings.seed);
  const std::uint64_t id = settings.book.id_of(settings.me);
  Setup setup = settings.raft;
  setup.me = settings.me;
  setup.member = {id};
  setup.seed = random.next();
  setup.parallel_write = true;
  // Catching up for ten rounds takes longer than a request may. Each new voter is a learner
  // already, so it loses nothing if the leader gives up early and tries again later.
  setup.promotion_timeout = true;
  // A member that joins learns the configuration from the log.
  if (settings.founder) {
    for (const AddressBook::Entry& member : settings.book.members()) setup.voters.add(member.seat);
    setup.roster = settings.book.roster();
  }
  storage::LogSettings log = settings.log;
  log.owner = {settings.book.cluster(), id};
  log.salt = random.next();
  auto raft = RaftNode::start(setup, log, disk);
  if (!raft) return std::unexpected(raft.error());

  const std::uint64_t origin = random.next();
  raft->applier().configure(origin,
                            {.max_response_bytes = settings.max_response_bytes,
                             .max_inline_deletes = settings.max_inline_deletes},
                            settings.max_inline_reads, settings.max_apply_cost);
  return std::unique_ptr<Member>(
      new Member(std::make_unique<Components>(Core{.settings = settings,
                                                   .raft = *std::move(raft),
                                                   .random = random,
                                                   .id = id,
                                                   .origin = origin})));
}

Member::Member(std::unique_ptr<Components> components) : parts_(std::move(components)) {
  parts_->core.submit = [this](Request request, RequestContext context, Callback callback) {
    submit(std::move(request), std::move(context), std::move(callback));
  };
}

Member::~Member() = default;

RequestId Member::submit(Request request, RequestContext context, Callback callback) {
  if (const auto* create = std::get_if<CreateWatchRequest>(&request)) {
    callback = [this, stream = create->stream, then = std::move(callback)](Response done) mutable {
      if (!done.result) parts_->watches.reject(stream, done.result.error());
      then(std::move(done));
    };
  }
  return parts_->requests.submit(std::move(request), std::move(context), std::move(callback));
}

void Member::cancel(RequestId id) {
  if (PendingRequest* const request = parts_->pending.find(id)) {
    parts_->pending.fail(*request, store::Error::canceled);
  }
}

store::StreamId Member::open_watch_stream(WatchSink sink) {
  return parts_->watches.open(std::move(sink));
}
void Member::cancel_watch(store::StreamId stream, store::WatchId watch) {
  parts_->watches.cancel(stream, watch);
}
void Member::request_watch_progress(store::StreamId stream) {
  parts_->watches.request_progress(stream);
}
void Member::acknowledge_watch(store::StreamId stream) { parts_->watches.acknowledge(stream); }
void Member::close_watch_stream(store::StreamId stream) { parts_->watches.close(stream); }
bool Member::watch_stream_is_full(store::StreamId stream) const {
  return parts_->watches.is_full(stream);
}
std::size_t Member::watch_stream_bytes(store::StreamId stream) const {
  return parts_->watches.bytes(stream);
}

void Member::receive(const Message& message) {
  parts_->core.links.received(message, parts_->core.ticks);
  parts_->step(message);
}

void Member::receiving(std::uint64_t from) {
  Core& core = parts_->core;
  if (const auto repeated = core.links.receiving(from, core.ticks)) parts_->step(*repeated);
}

void Member::sending(std::uint64_t to) { parts_->core.links.sending(to, parts_->core.ticks); }

void Member::receive(std::uint64_t from, PeerMessage message) {
  if (!parts_->core.raft.disk_error()) parts_->receive(from, message);
}

void Member::Components::receive(std::uint64_t from, PeerMessage& message) {
  std::visit(Cases{[&](LeaderRequest& request) { receive_as_leader(from, request); },
                   [&](const LeaderReply& reply) { requests.receive(reply); },
                   [&](const Ping& ping) { core.send(from, Pong{ping.round}); },
                   [&](const Pong& pong) { probe.receive(from, pong.round); },
                   [&](const TokensUsed& report) { tokens.receive(report); },
                   [&](const LeaderHash& hash) { corruption.receive(hash); },
                   [&](const MembershipQuery& query) { cluster.receive(from, query); },
                   [&](const MembershipNews& news) { cluster.receive(news); }},
             message);
}

// A former leader stays silent. It cannot know whether it has already accepted a copy of the
// request, and the sender retries by itself in the next term.
void Member::Components::receive_as_leader(std::uint64_t from, LeaderRequest& request) {
  if (!core.raft.leads() || core.raft.term().value != request.term) return;
  const std::chrono::milliseconds timeout(static_cast<std::int64_t>(request.timeout_ms));
  const LeaderCall call{from, request.id, request.attempt, core.raft.term(),
                        core.deadline_after(timeout)};
  if (auto* query = std::get_if<QueryLease>(&request.operation)) {
    return lessor.receive(call, std::move(*query));
  }
  if (!core.duplicates.is_new(call.attempt_id(), call.term, request.oldest_pending)) {
    if (const auto error = core.duplicates.rejection_of(call.attempt_id())) {
      core.reject(call, *error);
    }
    return;
  }
  if (const auto* proposal = std::get_if<ProposeCommand>(&request.operation)) {
    batch.add(call, Command(proposal->command));
  } else {
    reconfigurer.receive(call, std::get<ChangeMembers>(std::move(request.operation)));
  }
}

std::expected<void, std::string> Member::admit(const AddressBook::Entry& peer,
                                               const coordination::Announcement& announcement) {
  return parts_->admission.admit(peer, announcement);
}
coordination::Announcement Member::announcement_for(std::uint64_t peer) const {
  return parts_->admission.announcement_for(peer);
}
void Member::rejected_by(std::uint64_t peer, std::string_view reason) {
  parts_->admission.rejected_by(peer, reason);
}

void Member::disk_completed(const storage::DiskCompletion& completion) {
  parts_->core.raft.disk_completed(completion);
}

void Member::tick() {
  Components& parts = *parts_;
  ++parts.core.ticks;
  parts.ticked = true;
  parts.heartbeat_due = parts.heartbeat_due || parts.core.at_heartbeat();
  parts.admission.tick();
  const bool is_founded = !parts.admission.awaits_founders();
  if (is_founded) parts.core.raft.tick();
  parts.pending.expire();
  parts.requests.tick();
  parts.barrier.tick();
  if (is_founded) parts.cluster.tick();
  parts.probe.tick();
  parts.watches.tick(parts.leader_check.ends_streams(parts.requests.is_replaying()));
  parts.corruption.tick();
}

Outputs& Member::proceed(Time now) {
  Components& parts = *parts_;
  Core& core = parts.core;
  core.now = now;
  // A graceful shutdown would still acknowledge writes into the wrong directory.
  if (parts.admission.describe_refusal()) stop_serving();
  if (parts.ticked) parts.pending.expire_by_clock();
  for (PeerMessage& message : std::exchange(core.loopback, {})) parts.receive(core.id, message);

  parts.batch.flush();
  if (std::exchange(parts.heartbeat_due, false)) {
    parts.lessor.poll();
    parts.tokens.poll();
    parts.compactor.poll();
    parts.reconfigurer.promote_learners();
    parts.batch.flush();
  }
  parts.barrier.flush();

  const Term applied_term = core.raft.applied_term();
  Ready ready = core.raft.proceed(core.out);
  const bool new_leader = parts.cluster.update();
  parts.apply(ready);
  for (const ReadIndexResult& read : ready.reads) parts.barrier.finish(read);
  parts.requests.resume();

  parts.member_changes.poll();
  parts.change_queue.poll();
  parts.transfer.poll();
  parts.successor.poll();
  // A new leader can answer no client until it has applied the entries of earlier terms.
  const bool behind = ready.stalled && core.raft.applied_term() < core.raft.term();
  if (parts.lagging_leader.poll(behind, {})) {
    core.log(LogLevel::warning,
             "transferring the leadership, because this member is still applying earlier entries");
  }
  const bool new_term = new_leader || applied_term != core.raft.applied_term();
  if (std::exchange(parts.ticked, false) || new_term) parts.forwarder.retry();
  parts.admission.end_turn();
  return core.out;
}

void Member::Components::apply(Ready& ready) {
  if (ready.snapshot_installed) forwarder.snapshot_installed();
  for (ApplyEvent& event : ready.applied) {
    std::visit(
        Cases{[&](ProposalApplied& proposal) { requests.applied(std::move(proposal)); },
              [&](const LeaseChanged& lease) { lessor.changed(lease.id); },
              [&](const HistoryCompacted& history) { watches.before_compaction(history.before); }},
        event);
  }
  lessor.update();
  watches.update();
  alarm_log.update();
}

void Member::deliver() {
  parts_->pending.deliver();
  parts_->watches.deliver();
}

bool Member::has_work() const {
  const Components& parts = *parts_;
  const Outputs& out = parts.core.out;
  if (parts.pending.has_responses()) return true;
  if (parts.core.raft.disk_error()) return false;
  return parts.core.raft.has_work() || !parts.batch.empty() || parts.barrier.has_work() ||
         parts.watches.has_work() || !parts.core.loopback.empty() || !out.peer_messages.empty() ||
         !out.jobs.empty() || !out.log.empty();
}

void Member::begin_shutdown() { parts_->leader_check.begin_shutdown(); }
void Member::resign() { parts_->successor.start(); }
void Member::stop_serving() {
  begin_shutdown();
  parts_->requests.stop();
}
void Member::set_tracer(Tracer* tracer) { parts_->core.raft.set_tracer(tracer); }

Status Member::status() const {
  const Core& core = parts_->core;
  return {.cluster = core.settings.book.cluster(),
          .member = core.id,
          .slot = core.settings.me,
          .leader = parts_->cluster.leader(),
          .term = core.raft.term(),
          .last_index = core.raft.log().last_index(),
          .commit_index = core.raft.commit_index(),
          .applied_index = core.raft.applied_index(),
          .leader_changes = parts_->cluster.leader_changes(),
          .origin = core.origin};
}

Statistics Member::statistics() const {
  return {.quota_bytes = parts_->core.settings.quota_bytes,
          .proposals_pending = parts_->pending.proposals(),
          .proposals_failed = parts_->pending.failed_proposals(),
          .watch_streams = parts_->watches.stream_count(),
          .watches = parts_->watches.watch_count()};
}

std::optional<Failure> Member::failure() const {
  if (auto reason = parts_->admission.describe_refusal()) {
    return Failure{.reason = *std::move(reason), .permanent = true, .wrong_directory = true};
  }
  if (parts_->cluster.removed()) {
    return Failure{.reason =
                       "this member was removed from the cluster. To rejoin, add it as a new "
                       "member with an empty data directory",
                   .permanent = true};
  }
  const auto& error = parts_->core.raft.disk_error();
  return error ? std::optional(Failure{.reason = error->text}) : std::nullopt;
}

std::optional<std::string> Member::describe_missing_founders() const {
  return parts_->admission.describe_missing_founders();
}

Header Member::header() const { return parts_->core.header(); }
const AddressBook& Member::book() const { return parts_->cluster.book(); }
std::vector<std::string> Member::urls_of(const AddressBook::Entry& peer) const {
  return parts_->cluster.urls_of(peer);
}
const Configuration& Member::configuration() const { return parts_->cluster.configuration(); }
bool Member::was_removed(const AddressBook::Entry& peer) const {
  return parts_->cluster.was_removed(peer.seat, peer.id);
}
const security::GuardedStore& Member::state() const { return parts_->core.raft.state(); }
View Member::view() const { return parts_->core.raft.view(); }
std::uint64_t Member::durable_save() const { return parts_->core.raft.wal().durable(); }
bool Member::log_is_new() const { return parts_->log_is_new; }

}  // namespace raft::member
