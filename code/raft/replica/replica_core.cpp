#include "raft/replica/replica_core.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "raft/coordination/backlog.h"
#include "raft/replica/replica_admission.h"
#include "raft/replica/replica_core_impl.h"
#include "raft/wire/datagram.h"

namespace raft::net {

// A leader appends a configuration only after the previous one has committed.
const Configuration& ReplicaCore::Impl::committed_configuration() const {
  return node().configuration_committed() ? configuration() : node().previous_configuration();
}

ReplicaId ReplicaCore::Impl::leader() const {
  const auto known = node().known_leader();
  if (!known) return 0;
  if (*known == slot()) return self();
  // A joining or removed replica starts no election, so Raft never makes it forget a dead leader.
  return node().ticks_since_leader > timing().election_timeout_max ? 0 : leader_;
}

bool ReplicaCore::Impl::receive_raft(ReplicaId sender, std::string_view datagram) {
  auto decoded = wire::decode(datagram, settings_.log.owner);
  if (!decoded || decoded->sender != sender || decoded->message.from != slot_of(sender)) {
    return false;
  }
  Message& message = decoded->message;
  const std::uint64_t waiting = commit_index().value - server_.executed().value;
  if (pacer().full(waiting) && std::holds_alternative<AppendEntries>(message.body)) {
    message.body = coordination::heartbeat_at(node().log, commit_index());
  }
  message.from_member = {sender};
  message.to_member = {self()};
  if (!admission_.may_receive(message)) return true;
  report_members(message);
  const auto leadership = [this] { return std::pair(term(), node().known_leader()); };
  const auto before = leadership();
  if (!is_early_acknowledgment(sender, message)) server_.handle(message);
  // The roster may not have the leader yet, or have an uncommitted member in its slot.
  if (leadership() != before && node().known_leader() == slot_of(sender)) leader_ = sender;
  if (message.term != term()) return true;
  if (std::holds_alternative<AppendEntries>(message.body) ||
      std::holds_alternative<InstallSnapshot>(message.body)) {
    leader_in_doubt_ = false;
  } else if (std::holds_alternative<AppendEntriesReply>(message.body) ||
             std::holds_alternative<InstallSnapshotReply>(message.body)) {
    probe_.receive(sender);
    if (change_ && change_->member == sender) change_->replied_at = now_;
  }
  return true;
}

void ReplicaCore::Impl::advance() {
  start_attempts();
  settle_change();  // before the next change can replace the configuration
  change_queue_.poll();
  successor_.poll(voters_to_avoid());
  transfer_if_behind();
  RaftServer::Outputs outputs;
  run_server(outputs);
  if (const auto& failure = server_.machine().failure()) {
    return stop(*failure + " at entry " + to_string(server_.executed()));
  }
  if (const auto& error = server_.stopped()) return stop(error->text);
  if (leads()) led_term_ = term();
  out_.disk = std::move(outputs.disk);
  send(std::move(outputs.messages));
  for (Reply& reply : outputs.replies) handle_reply(reply);
  run_queries();
  settle_change();
  review_attempts();
  if (const auto file = server_.take_corrupt_snapshot()) {
    out_.log.push_back("snapshot " + *file + " is corrupt and will be replaced; check the disk");
  }
  if (const auto error = admission_.take_error()) {
    out_.log.push_back("cannot vote or replicate until this start is recorded: " + *error);
  }
  update_peers();
  report_leader();
  if (graceful_stop_.begun() &&
      graceful_stop_.poll(connected_slots(), !pending_.empty(), server_.executed())) {
    stopped_ = stop_reason_;
  }
}

void ReplicaCore::Impl::transfer_if_behind() {
  const bool behind = leads() && pacer().far_behind();
  const ServerSet avoided =
      behind ? lagging_followers_.slots(now_) | (configuration().voters - connected_slots())
             : ServerSet{};
  const auto successor = lagging_leader_.poll(behind, avoided);
  if (!successor) return;
  out_.log.push_back(
      "transferring the leadership to replica " +
      std::to_string(node().roster().holder(*successor).value) + ", because the state machine is " +
      std::to_string(commit_index().value - server_.executed().value) + " entries behind");
}

void ReplicaCore::Impl::run_server(RaftServer::Outputs& outputs) {
  if (!leads()) lagging_followers_.clear();
  const bool slow_down = lagging_followers_.poll(now_, server_.executed());
  server_.onlooker().begin_turn(slow_down && !graceful_stop_.begun());
  server_.proceed(outputs);
  server_.onlooker().end_turn(node().log, server_.executed(), commit_index());
  if (pacer().paused() && pacer().behind())
    lagging_followers_.slowed_down(now_, server_.executed());
}

void ReplicaCore::Impl::send(std::vector<Message> messages) {
  const bool far_behind = pacer().far_behind();
  if ((far_behind || reported_backlog_) && !messages.empty() && knows_leader() && !leads()) {
    out_.frames.emplace_back(leader(), encode(BacklogNotice{server_.executed(), far_behind}));
    reported_backlog_ = far_behind;
  }
  const bool ticked = std::exchange(last_turn_, now_) != now_;
  const bool release = ticked || graceful_stop_.begun();
  for (Message& message : commit_notices_.filter(std::move(messages), node(), release)) {
    if (!admission_.may_send(message)) continue;
    const ReplicaId receiver = message.to_member.value;
    const std::string datagram = wire::encode({.cluster = settings_.log.owner.cluster,
                                               .sender = self(),
                                               .receiver = receiver,
                                               .message = std::move(message)});
    out_.frames.emplace_back(receiver, encode(RaftFrame{datagram}));
  }
}

ServerSet ReplicaCore::Impl::connected_slots() const {
  ServerSet slots;
  for (const ReplicaId id : reachable_) {
    if (const auto peer = find_peer(id)) slots.add(*peer);
  }
  return slots;
}

// As the leader, a replica that is far behind could answer nothing until it had caught up.
ServerSet ReplicaCore::Impl::voters_to_avoid() const {
  const ServerSet avoided = lagging_followers_.slots(now_) & configuration().voters;
  if (avoided.empty()) return avoided;
  const ServerSet others = (connected_slots() & configuration().voters).without(slot());
  return avoided.contains_all(others) ? ServerSet{} : avoided;
}

void ReplicaCore::Impl::report_leader() {
  if (std::exchange(reported_leader_, leader()) == leader()) return;
  out_.log.push_back(leader() == 0 ? "lost the leader"
                                   : "replica " + std::to_string(leader()) +
                                         " is the leader in term " + to_string(term()));
}

void ReplicaCore::Impl::stop(std::string reason) {
  out_.log.push_back("stopped: " + reason);
  stopped_ = std::move(reason);
}

std::expected<ReplicaCore, std::string> ReplicaCore::start(const Settings& settings,
                                                           StateMachine& machine,
                                                           const storage::DiskReader& disk) {
  const ReplicaId id = settings.log.owner.member;
  const Setup setup{.me = slot_of(id),
                    .member = {id},
                    .voters = settings.initial.voters,
                    .roster = settings.initial.roster,
                    .timing = settings.timing,
                    .seed = settings.log.salt,
                    .entries_per_snapshot = settings.entries_per_snapshot,
                    .entries_kept = settings.entries_kept,
                    .parallel_write = true};
  auto server = Impl::RaftServer::start(setup, disk, settings.log);
  if (!server) return std::unexpected(to_string(server.error()));
  server->machine().attach(machine);
  if (const auto& failure = server->machine().failure()) return std::unexpected(*failure);
  return ReplicaCore(std::make_unique<Impl>(settings, *std::move(server)));
}

ReplicaCore::ReplicaCore(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
ReplicaCore::ReplicaCore(ReplicaCore&&) noexcept = default;
ReplicaCore::~ReplicaCore() = default;

RequestId ReplicaCore::submit(Request request) {
  return impl_->accept(std::move(request), std::nullopt);
}

void ReplicaCore::tick() {
  if (impl_->stopped_) return;
  if (!impl_->is_idle()) impl_->server_.handle(Tick{});
  if (impl_->admission_.should_report_founders()) {
    impl_->out_.log.push_back(describe_missing_founders(impl_->admission_.missing_founders()));
  }
  const Timing& timing = impl_->timing();
  impl_->pending_.tick(++impl_->now_, impl_->leader(), timing.election_timeout_min,
                       impl_->pacer().behind());
  impl_->probe_.tick();
  if (impl_->now_ % timing.heartbeat_interval == 0) impl_->review_due_ = true;
}

// Deadlines follow the real time. The node gets only enough ticks for the next heartbeat, because
// it has not yet seen the messages that arrived meanwhile, and must not take its peers for dead.
void ReplicaCore::missed_ticks(std::uint64_t count) {
  if (impl_->stopped_) return;
  impl_->now_ += count;
  impl_->review_due_ = true;
  if (impl_->is_idle()) return;
  const auto made_up = std::min<std::uint64_t>(count, impl_->timing().heartbeat_interval);
  for (std::uint64_t i = 0; i < made_up; ++i) impl_->server_.handle(Tick{});
}

bool ReplicaCore::receive(ReplicaId sender, std::string_view frame) {
  auto decoded = decode_replica_frame(frame);
  if (!decoded || impl_->stopped_) return decoded.has_value();
  impl_->note_contact(sender);
  if (const auto* const raft = std::get_if<RaftFrame>(&*decoded)) {
    return impl_->receive_raft(sender, raft->datagram);
  }
  if (auto* const forwarded = std::get_if<ForwardFrame>(&*decoded)) {
    impl_->receive_forwarded(sender, std::move(*forwarded));
  } else if (const auto* const notice = std::get_if<BacklogNotice>(&*decoded)) {
    impl_->lagging_followers_.receive(sender, *notice, impl_->now_);
  } else if (auto* const report = std::get_if<MembersFrame>(&*decoded)) {
    impl_->reported_members_.receive(slot_of(sender), std::move(report->members));
  } else {
    impl_->receive_response(sender, std::get<ResponseFrame>(*decoded));
  }
  return true;
}

void ReplicaCore::completed(const storage::DiskCompletion& completion) {
  if (!impl_->stopped_) impl_->server_.completed(completion);
}

std::expected<void, std::string> ReplicaCore::admit(const Peer& peer) { return impl_->admit(peer); }

coordination::Announcement ReplicaCore::announcement_for(ReplicaId peer) const {
  return impl_->admission_.announcement_for(member_of(peer));
}

void ReplicaCore::connected(ReplicaId peer, std::uint32_t version) {
  impl_->reachable_.insert(peer);
  if (version >= members_frame_version) impl_->accepts_members_.insert(peer);
}

void ReplicaCore::disconnected(ReplicaId peer, std::string_view reason) {
  impl_->reachable_.erase(peer);
  impl_->accepts_members_.erase(peer);
  if (peer == impl_->leader_) impl_->leader_in_doubt_ = true;
  if (const auto kind = parse_rejection(reason)) impl_->admission_.rejected_by(peer, *kind);
  impl_->stop_if_refused();
}

void ReplicaCore::shut_down(std::string reason) {
  if (impl_->stopped_) return;
  impl_->stop_reason_ = std::move(reason);
  impl_->graceful_stop_.begin();
}

bool ReplicaCore::stopped() const { return impl_->stopped_.has_value(); }

ReplicaCore::Outputs ReplicaCore::proceed() {
  if (!impl_->stopped_) impl_->advance();
  if (impl_->stopped_) impl_->pending_.fail_all(*impl_->stopped_);
  // A server with the wrong directory has nothing more to tell its peers.
  if (impl_->admission_.refusal()) impl_->out_.peers.emplace();
  impl_->out_.announce = impl_->admission_.take_changed();
  return std::exchange(impl_->out_, {});
}

bool ReplicaCore::busy() const {
  if (impl_->stopped_) return false;
  const bool can_apply = impl_->pacer().behind() && !impl_->pacer().paused();
  return impl_->server_.begins_snapshot() || can_apply || !impl_->queries_.empty() ||
         (impl_->pending_.has_held() && impl_->room_for_commands() > 0 &&
          impl_->has_room_for_bytes());
}

Usage ReplicaCore::pending() const { return impl_->pending_.usage(); }

ReplicaStatus ReplicaCore::status() const {
  const Raft& node = impl_->node();
  const ReplicaId leader = impl_->leader();
  return {.leader = leader != 0 && !impl_->stopped_ ? std::optional(leader) : std::nullopt,
          .term = node.current_term.value,
          .applied_index = impl_->server_.executed().value,
          .members = to_members(node.configuration().roster, node.configuration().voters),
          .stopped = impl_->stopped_,
          .waiting_for = impl_->admission_.missing_founders()};
}

}  // namespace raft::net
