#include "raft/replica/replica_core.h"

#include <algorithm>
#include <variant>

#include "raft/coordination/backlog.h"
#include "raft/replica/commit_notices.h"
#include "raft/replica/dispatcher.h"
#include "raft/replica/machine_scheduler.h"
#include "raft/replica/snapshot_fetcher.h"
#include "raft/wire/datagram.h"

namespace raft::net {

// Each part has its own state, and uses only parts above it.
struct ReplicaCore::Parts {
  Parts(const Settings& settings, ServerCore<Raft> server) : replica(settings, std::move(server)) {}

  LocalReplica replica;
  // The IDs start at a random number, so that a response from before a restart matches none.
  PendingRequests pending{AttemptTag{stirred(replica.settings.log.salt)}.sequence() / 2,
                          replica.out};
  Upgrades upgrades{replica};
  ProgressTracker progress{replica};
  ResultComparison comparison{replica};
  Proposals proposals{replica, pending, upgrades};
  Reads reads{replica, pending};
  Forwarder forwarder{replica, pending};
  Backlog backlog{replica};
  SnapshotTaker snapshots{replica};
  SnapshotFetcher fetcher{replica, backlog, snapshots};
  MachineScheduler machine{replica, pending, proposals, reads, backlog, snapshots, comparison};
  Leadership leadership{replica, backlog};
  MembershipChanges changes{replica, pending, leadership, snapshots, upgrades};
  Transfers transfers{replica, pending, progress, leadership.successor()};
  Peers peers{replica, pending};
  Dispatcher dispatcher{replica, pending, {proposals, reads, forwarder, changes, transfers},
                        peers,   backlog, leadership,
                        upgrades};
  CommitNotices commit_notices;

  std::uint64_t last_turn = 0;      // a tick
  Configuration members_in_status;  // at the last update_status()

  void take_turn();
  void send_messages();
  bool receive(ReplicaId sender, std::string_view datagram);
  void describe_progress(ReplicaStatus& status);
};

std::expected<ReplicaCore, std::string> ReplicaCore::start(const Settings& settings,
                                                           const storage::DiskReader& disk) {
  const ReplicaId id = settings.log.owner.member;
  const Setup setup{.me = slot_of(id),
                    .member = {id},
                    .voters = settings.initial.voters,
                    .roster = settings.initial.roster,
                    .timing = settings.timing,
                    .seed = settings.log.salt,
                    .entries_kept = settings.entries_kept,
                    .parallel_write = true};
  const auto only_verify = [](std::string_view /*chunk*/) {};
  auto server = ServerCore<Raft>::start(Raft(setup), setup, disk, settings.log, only_verify);
  if (!server) return std::unexpected(to_string(server.error()));
  return ReplicaCore(std::make_unique<Parts>(settings, *std::move(server)));
}

std::optional<Snapshot> ReplicaCore::initial_snapshot() const {
  const Snapshot& latest = parts_->replica.server.latest_snapshot();
  return latest != Snapshot{} ? std::optional(latest) : std::nullopt;
}

void ReplicaCore::machine_started(const MachineInfo& machine) { parts_->replica.machine = machine; }

ReplicaCore::ReplicaCore(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
ReplicaCore::ReplicaCore(ReplicaCore&&) noexcept = default;
ReplicaCore::~ReplicaCore() = default;

// ---- A turn

ReplicaCore::Outputs& ReplicaCore::outputs() { return parts_->replica.out; }

void ReplicaCore::proceed() {
  LocalReplica& replica = parts_->replica;
  if (!replica.stopped()) parts_->take_turn();
  if (const auto& reason = replica.stopped()) parts_->pending.fail_all(*reason);
  coordination::Admission& admission = parts_->peers.admission();
  // A server with the wrong directory has nothing more to tell its peers.
  if (admission.refusal()) replica.out.peers.emplace();
  if (admission.take_changed()) replica.out.announce = true;
}

void ReplicaCore::Parts::take_turn() {
  replica.note_role();
  leadership.poll();
  dispatcher.start_attempts();
  changes.poll();
  snapshots.poll();
  fetcher.poll();

  CoreOutputs& due = replica.server_out;
  due.disk.swap(replica.out.disk);  // the server appends to our own outputs
  replica.server.proceed(due);
  due.disk.swap(replica.out.disk);
  if (const auto& error = replica.server.stopped()) return replica.fail(error->text);
  leadership.report_backlog(!due.messages.empty());
  send_messages();
  for (const Answered& answer : due.answers) reads.answered(answer);
  due.answers.clear();
  due.restore.clear();  // the state machine reads the file instead

  changes.settle();
  dispatcher.review_attempts();
  forwarder.poll();
  progress.poll();
  if (const auto file = replica.server.take_corrupt_snapshot()) {
    replica.log("snapshot " + *file + " is corrupt and will be replaced; check the disk");
  }
  peers.update_routes();
  leadership.end_turn(!pending.empty());
}

void ReplicaCore::Parts::send_messages() {
  const bool ticked = std::exchange(last_turn, replica.now) != replica.now;
  const bool release = ticked || leadership.stopping();
  std::vector<Message> messages = std::exchange(replica.server_out.messages, {});
  for (Message& message : commit_notices.filter(std::move(messages), replica.node(), release)) {
    if (!peers.admission().may_send(message)) continue;
    const wire::Datagram datagram{.cluster = replica.settings.log.owner.cluster,
                                  .sender = replica.id(),
                                  .receiver = message.to_member.value,
                                  .message = std::move(message)};
    // Encoding behind the frame's header saves a copy of the entries.
    replica.out.frames.emplace_back(datagram.receiver, wire::encode(datagram, encode(RaftFrame{})));
  }
}

// ---- Requests and time

void ReplicaCore::submit(Call& call) { parts_->dispatcher.accept(call, std::nullopt); }

void ReplicaCore::tick() {
  if (stopped()) return;
  LocalReplica& replica = parts_->replica;
  if (!parts_->peers.is_idle()) replica.server.handle(Tick{});
  parts_->peers.tick();
  parts_->pending.tick(++replica.now, parts_->backlog.behind());
  parts_->reads.tick();
  parts_->upgrades.tick();
  parts_->comparison.tick();
  parts_->leadership.probe().tick();
}

// Deadlines follow the real time. The node gets only enough ticks for the next heartbeat, because
// it has not yet seen the messages that arrived meanwhile, and must not take its peers for dead.
void ReplicaCore::missed_ticks(std::uint64_t count) {
  if (stopped()) return;
  LocalReplica& replica = parts_->replica;
  replica.now += count;
  if (parts_->peers.is_idle()) return;
  const auto made_up = std::min<std::uint64_t>(count, replica.timing().heartbeat_interval);
  for (std::uint64_t i = 0; i < made_up; ++i) replica.server.handle(Tick{});
}

void ReplicaCore::completed(const storage::DiskCompletion& completion) {
  if (!stopped()) parts_->replica.server.completed(completion);
}

void ReplicaCore::shut_down(std::string reason) {
  if (!stopped()) parts_->leadership.shut_down(std::move(reason));
}

void ReplicaCore::fail(std::string reason) { parts_->replica.fail(std::move(reason)); }

// ---- Peers

bool ReplicaCore::receive(ReplicaId sender, std::string_view frame) {
  auto decoded = decode_replica_frame(frame);
  if (!decoded || stopped()) return decoded.has_value();
  Parts& parts = *parts_;
  parts.peers.note_contact(sender);
  if (const auto* const raft = std::get_if<RaftFrame>(&*decoded)) {
    return parts.receive(sender, raft->datagram);
  }
  if (auto* const forwarded = std::get_if<ForwardFrame>(&*decoded)) {
    const auto origin = parts.forwarder.accept(sender, *forwarded);
    Call call{std::move(forwarded->request), nullptr};
    if (origin) parts.dispatcher.accept(call, origin);
  } else if (const auto* const response = std::get_if<ResponseFrame>(&*decoded)) {
    parts.forwarder.receive(sender, *response);
  } else if (const auto* const notice = std::get_if<BacklogNotice>(&*decoded)) {
    parts.leadership.receive(sender, *notice);
  } else if (const auto* const request = std::get_if<SnapshotRequest>(&*decoded)) {
    parts.fetcher.serve(sender, *request);
  } else if (const auto* const offer = std::get_if<SnapshotOffer>(&*decoded)) {
    parts.fetcher.receive(*offer);
  } else if (const auto* const version = std::get_if<VersionFrame>(&*decoded)) {
    parts.upgrades.receive(sender, *version);
  } else if (const auto* const wanted = std::get_if<ChecksumRequest>(&*decoded)) {
    parts.comparison.serve(sender, *wanted);
  } else if (const auto* const checksums = std::get_if<ChecksumResponse>(&*decoded)) {
    parts.comparison.receive(sender, *checksums);
  } else {
    parts.peers.receive(sender, std::get<MembersFrame>(*std::move(decoded)));
  }
  return true;
}

bool ReplicaCore::Parts::receive(ReplicaId sender, std::string_view datagram) {
  auto decoded = wire::decode(datagram, replica.settings.log.owner);
  if (!decoded || decoded->sender != sender || decoded->message.from != slot_of(sender)) {
    return false;
  }
  Message& message = decoded->message;
  message.from_member = {sender};
  message.to_member = {replica.id()};
  progress.receive(sender, message);
  if (message.is<AppendEntries>() && backlog.full() && !fetcher.needs_entries()) {
    message.body = coordination::heartbeat_at(replica.node().log, replica.commit_index());
  }
  if (!peers.may_receive(message)) return true;
  const auto* const chunk = std::get_if<InstallSnapshot>(&message.body);
  if (chunk != nullptr && fetcher.receive(*chunk)) return true;

  const bool is_reply = message.is<AppendEntriesReply>() || message.is<InstallSnapshotReply>();
  if (is_reply && message.term == replica.term()) {
    leadership.probe().receive(sender);
    changes.note_reply(sender);
  }
  replica.links.received(message, replica.now);
  replica.step(sender, message);
  return true;
}

void ReplicaCore::receiving(ReplicaId sender) {
  if (stopped()) return;
  LocalReplica& replica = parts_->replica;
  const auto repeated = replica.links.receiving(sender, replica.now);
  if (repeated && parts_->peers.may_receive(*repeated)) replica.step(sender, *repeated);
}

void ReplicaCore::sending(ReplicaId receiver) {
  parts_->replica.links.sending(receiver, parts_->replica.now);
}

std::expected<void, std::string> ReplicaCore::admit(const Peer& peer) {
  return parts_->peers.admit(peer);
}

coordination::Announcement ReplicaCore::announcement_for(ReplicaId peer) const {
  return parts_->peers.admission().announcement_for(member_of(peer));
}

void ReplicaCore::connected(ReplicaId peer, std::uint32_t version) {
  parts_->replica.connected(peer, version);
}

void ReplicaCore::disconnected(ReplicaId peer, std::string_view reason) {
  parts_->peers.disconnected(peer, reason);
}

// ---- The application's side

bool ReplicaCore::has_work() const { return parts_->machine.next().has_value(); }
bool ReplicaCore::take_work(MachineWork& work) { return parts_->machine.take(work); }

bool ReplicaCore::take_callbacks(MachineWork& work) {
  return parts_->machine.next() == MachineWork::Kind::callbacks && take_work(work);
}

void ReplicaCore::finish_work(MachineWork& work) { parts_->machine.finish(work); }

std::optional<std::uint64_t> ReplicaCore::snapshot_bytes_wanted() const {
  return parts_->snapshots.bytes_wanted();
}

void ReplicaCore::write_snapshot(std::string_view chunk) { parts_->snapshots.write(chunk); }

void ReplicaCore::end_snapshot(std::optional<std::string> failure) {
  parts_->snapshots.end(std::move(failure));
}

// ---- Status

bool ReplicaCore::stopped() const { return parts_->replica.stopped().has_value(); }
Usage ReplicaCore::pending() const { return parts_->pending.usage(); }
const Raft& ReplicaCore::node() const { return parts_->replica.node(); }

ReplicaStatus ReplicaCore::status() const {
  const Configuration& members = parts_->replica.configuration();
  ReplicaStatus status{.members = to_members(members.roster, members.voters)};
  parts_->describe_progress(status);
  return status;
}

void ReplicaCore::update_status(ReplicaStatus& copy) {
  parts_->describe_progress(copy);
  const Configuration& members = parts_->replica.configuration();
  if (members == parts_->members_in_status) return;
  copy.members = to_members(members.roster, members.voters);
  parts_->members_in_status = members;
}

void ReplicaCore::Parts::describe_progress(ReplicaStatus& status) {
  const ReplicaId leader = replica.leader();
  status.leader = leader != 0 && !replica.stopped() ? std::optional(leader) : std::nullopt;
  status.term = replica.term().value;
  progress.describe(status);
  status.stopped = replica.stopped();
  status.waiting_for = peers.admission().missing_founders();
  status.version = replica.machine.version;
  status.version_held_back_by = upgrades.held_back_by();
  status.differs_from = comparison.differs_from();
}

}  // namespace raft::net
