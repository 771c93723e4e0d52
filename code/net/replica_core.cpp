#include "net/replica_core.h"

#include <algorithm>
#include <memory>
#include <variant>

#include "net/replica_core_impl.h"
#include "wire/datagram.h"

namespace raft::net {
namespace {

constexpr std::size_t max_introductions = 2 * std::size_t{ServerId::highest};
// A leader ignores a forwarded attempt that this many later ones of its sender have overtaken.
constexpr std::uint64_t max_reordering = 1024;
constexpr const char* restore_failed = "the state machine could not restore a snapshot";

Result rejection(std::string message) {
  return std::unexpected(Error{Error::Kind::rejected, std::move(message)});
}

bool is_change(const Request& request) {
  return request.kind == Request::Kind::add_member || request.kind == Request::Kind::remove_member;
}

const char* describe_refusal(Refusal refusal) {
  switch (refusal) {
    case Refusal::transfer_in_progress:
      return "the leader is transferring its leadership";
    case Refusal::too_much_uncommitted:
      return "the leader has too many uncommitted entries";
    default:
      return "no leader";
  }
}

}  // namespace

class ReplicaCore::Impl::QueuedChange final : public coordination::ChangeRequest {
 public:
  QueuedChange(Impl& core, std::uint64_t tag, Request request)
      : core_(core), tag_(tag), request_(std::move(request)) {}

  bool is_live() const override {
    const auto found = core_.attempts_.find(tag_);
    return found != core_.attempts_.end() &&
           core_.pending_.find(found->second.request) != nullptr && core_.leads() &&
           core_.term() == found->second.attempt.term;
  }
  std::optional<coordination::ChangePlan> plan(const Configuration& current) override {
    previous_configuration_ = core_.configuration_index();
    const auto next = plan_change(current, request_);
    if (next) return coordination::ChangePlan{.next = *next};
    core_.pending_.finish(core_.end_attempt(tag_), rejection(next.error()));
    return std::nullopt;
  }
  void reject(coordination::ChangeError error) override {
    std::string reason = error == coordination::ChangeError::unhealthy
                             ? describe_lost_quorum(request_)
                             : "the new replica did not catch up; check that it is running at " +
                                   request_.bytes + " with the join option";
    core_.pending_.finish(core_.end_attempt(tag_), rejection(std::move(reason)));
  }
  void started() override { core_.change_ = StartedChange{tag_, previous_configuration_}; }
  void dropped() override { core_.pending_.retry(core_.end_attempt(tag_), "the leader changed"); }

 private:
  Impl& core_;
  std::uint64_t tag_;
  Request request_;
  LogIndex previous_configuration_;
};

// A leader appends a configuration only after the previous one has committed.
const Configuration& ReplicaCore::Impl::committed_configuration() const {
  const bool is_latest = node().configurations.size() == 1 || node().members_committed(node());
  return is_latest ? node().members() : node().before();
}

ReplicaId ReplicaCore::Impl::leader() const {
  const auto known = node().known_leader();
  if (!known) return 0;
  if (*known == slot()) return self();
  // A joining or removed replica starts no election, so Raft never makes it forget a dead leader.
  return node().silence > timing().election_timeout_max ? 0 : leader_;
}

RequestId ReplicaCore::Impl::accept(Request request,
                                    std::optional<PendingRequests::Origin> origin) {
  const std::uint64_t timeout =
      is_change(request) ? settings_.membership_timeout : settings_.request_timeout;
  return pending_.add(
      {.request = std::move(request), .origin = origin, .deadline = now_ + timeout});
}

bool ReplicaCore::Impl::receive_raft(ReplicaId sender, std::string_view datagram) {
  auto decoded = wire::decode(datagram, settings_.log.owner);
  if (!decoded || decoded->sender != sender || decoded->message.from != slot_of(sender)) {
    return false;
  }
  Message& message = decoded->message;
  message.from_member = {sender};
  message.to_member = {self()};
  const auto leadership = [this] { return std::pair(term(), node().known_leader()); };
  const auto before = leadership();
  server_.handle(message);
  // The roster may not have the leader yet, or have an uncommitted member in its slot.
  if (leadership() != before && node().known_leader() == slot_of(sender)) leader_ = sender;
  if (message.term != term()) return true;
  if (std::holds_alternative<AppendEntries>(message.body) ||
      std::holds_alternative<InstallSnapshot>(message.body)) {
    leader_in_doubt_ = false;
  } else if (std::holds_alternative<AppendEntriesReply>(message.body) ||
             std::holds_alternative<InstallSnapshotReply>(message.body)) {
    probe_.receive(sender);
  }
  return true;
}

// It ignores an attempt for an earlier term or run, because it may have accepted a copy then.
void ReplicaCore::Impl::receive_forwarded(ReplicaId sender, ForwardFrame frame) {
  const AttemptTag tag{frame.id};
  if (tag.is_valid()) {
    if (!tag.has_term(led_term_)) return;
    // Each run of the sender counts from a random number, so the high bits tell the runs apart.
    const std::uint64_t sequence = tag.sequence();
    const coordination::AttemptId id{stirred(sender) ^ (sequence >> 24U), sequence, 1};
    if (!duplicates_.is_new(id, led_term_, sequence - std::min(sequence, max_reordering))) return;
  }
  accept(std::move(frame.request), PendingRequests::Origin{sender, frame.id, led_term_});
}

void ReplicaCore::Impl::receive_response(ReplicaId sender, const ResponseFrame& response) {
  const auto found = attempts_.find(response.id);
  if (found == attempts_.end() || found->second.receiver != sender) return;
  const RequestId id = end_attempt(response.id);
  std::string bytes(response.bytes);
  switch (response.outcome) {
    case ResponseFrame::Outcome::applied:
      return pending_.finish(id, std::move(bytes));
    case ResponseFrame::Outcome::rejected:
      return pending_.finish(id, rejection(std::move(bytes)));
    case ResponseFrame::Outcome::unknown:
      return pending_.finish(id, std::unexpected(Error{Error::Kind::unknown, bytes}));
    case ResponseFrame::Outcome::retry:
      return pending_.retry(id, bytes);
  }
}

void ReplicaCore::Impl::advance() {
  for (const RequestId id : pending_.take_ready()) attempt(id);
  settle_change();  // before the next change can replace the configuration
  change_queue_.poll();
  successor_.poll();
  RaftServer::Outputs outputs;
  server_.proceed(outputs);
  if (server_.machine().failed()) return stop(restore_failed);
  if (const auto& error = server_.stopped()) return stop(error->text);
  if (leads()) led_term_ = term();
  out_.disk = std::move(outputs.disk);
  for (Message& message : outputs.messages) {
    const ReplicaId receiver = message.to_member.value;
    const std::string datagram = wire::encode({.cluster = settings_.log.owner.cluster,
                                               .sender = self(),
                                               .receiver = receiver,
                                               .message = std::move(message)});
    out_.frames.emplace_back(receiver, encode(RaftFrame{datagram}));
  }
  for (Reply& reply : outputs.replies) handle_reply(reply);
  settle_change();
  review_attempts();
  if (const auto file = server_.take_corrupt_snapshot()) {
    out_.log.push_back("snapshot " + *file + " is corrupt and will be replaced; check the disk");
  }
  update_peers();
  report_leader();
}

void ReplicaCore::Impl::attempt(RequestId id) {
  const PendingRequests::Entry& entry = *pending_.find(id);
  const Request& request = entry.request;
  if (entry.origin && !(leads() && term() == entry.origin->term)) {
    return pending_.retry(id, "no leader");
  }
  if (!leads() && is_removed(self())) {
    return pending_.finish(id, rejection("this replica was removed from the cluster"));
  }
  if (!knows_leader()) return pending_.retry(id, "no leader");
  // Reads are served here. A request that waits for the connection keeps a known outcome.
  const ReplicaId receiver = request.kind == Request::Kind::read ? self() : leader();
  if (receiver != self() && (leader_in_doubt_ || !reachable_.contains(receiver))) {
    return pending_.retry(id, "the leader is unreachable");
  }
  const std::uint64_t tag = AttemptTag::make(term(), ++last_sequence_).value;
  const coordination::Attempt sent{coordination::Attempt::State::in_flight, tag, term(), now_};
  attempts_.emplace_hint(attempts_.end(), tag, InFlight{id, receiver, sent, commit_index()});
  if (receiver != self()) {
    out_.frames.emplace_back(receiver, encode(ForwardFrame{tag, request}));
  } else if (request.kind == Request::Kind::read) {
    server_.read({tag}, request.bytes, ReadPolicy::verified);
  } else if (request.kind == Request::Kind::propose) {
    server_.request({tag}, Command(request.bytes));
  } else {
    change_queue_.add(std::make_unique<QueuedChange>(*this, tag, request));
  }
}

// Returns the attempt's request, or 0 if the attempt has ended before.
RequestId ReplicaCore::Impl::end_attempt(std::uint64_t tag) {
  const auto ended = attempts_.extract(tag);
  return ended.empty() ? 0 : ended.mapped().request;
}

void ReplicaCore::Impl::handle_reply(Reply& reply) {
  const RequestId id = end_attempt(reply.ticket.number);
  if (auto* const executed = std::get_if<Executed>(&reply.outcome)) {
    pending_.finish(id, std::move(executed->result));
  } else if (const auto* const refused = std::get_if<Refused>(&reply.outcome)) {
    pending_.retry(id, describe_refusal(refused->why));
  } else if (std::holds_alternative<Replaced>(reply.outcome)) {
    pending_.retry(id, "the leader changed");
  } else if (std::holds_alternative<Unknown>(reply.outcome)) {
    pending_.finish(id, std::unexpected(Error{Error::Kind::unknown,
                                              "a snapshot replaced the command's log entry"}));
  }
}

void ReplicaCore::Impl::review_attempts() {
  const Term before = applied_term_;
  const Log& log = node().log;
  if (server_.executed() >= log.start()) applied_term_ = log.term_at(server_.executed());
  if (!std::exchange(review_due_, false) && applied_term_ == before) return;
  for (auto next = attempts_.begin(); next != attempts_.end();) {
    next = review(next->second) ? std::next(next) : attempts_.erase(next);
  }
}

// Returns whether the attempt is still in flight.
bool ReplicaCore::Impl::review(InFlight& in_flight) {
  PendingRequests::Entry* const entry = pending_.find(in_flight.request);
  if (entry == nullptr) return false;
  // Entries do not name their request, so a replica recognizes only the commands that it appended.
  in_flight.attempt.maybe_applied = is_change(entry->request)
                                        ? configuration_index() > in_flight.commit_index
                                        : in_flight.receiver != self();
  const bool is_read = entry->request.kind == Request::Kind::read;
  switch (coordination::next_step(in_flight.attempt, is_read, *this)) {
    case coordination::NextStep::send:
      pending_.retry(in_flight.request, "the leader changed");
      return false;
    case coordination::NextStep::give_up:
      entry->leader = in_flight.receiver;
      return true;
    case coordination::NextStep::resend:  // a leader of release 5fd52e7f would perform both copies
    case coordination::NextStep::wait:
      break;
  }
  return true;
}

void ReplicaCore::Impl::settle_change() {
  if (!change_) return;
  const auto found = attempts_.find(change_->tag);
  const PendingRequests::Entry* const entry =
      found != attempts_.end() ? pending_.find(found->second.request) : nullptr;
  if (entry == nullptr) return change_.reset();
  const bool appended = configuration_index() > change_->previous_configuration;
  if (appended && node().members_committed(node()) &&
      reflects_change(configuration(), entry->request)) {
    pending_.finish(end_attempt(change_->tag), "");
  }
}

bool ReplicaCore::Impl::is_removed(ReplicaId id) const {
  return coordination::was_removed(slot_of(id), {id}, committed_configuration());
}

void ReplicaCore::Impl::note_contact(ReplicaId id) {
  if (is_removed(id)) dial_removed_until_ = now_ + timing().election_timeout_max;
}

// A removed replica is dialed only while it shows signs of life, so that it learns of its removal.
ServerSet ReplicaCore::Impl::slots_to_dial() const {
  ServerSet slots = node().peers;
  if (now_ < dial_removed_until_) return slots;
  for (const ServerId peer : node().peers) {
    const ReplicaId id = node().roster().holder(peer).value;
    if (is_removed(id) && !reachable_.contains(id)) slots = slots.without(peer);
  }
  return slots;
}

void ReplicaCore::Impl::update_peers() {
  const Roster& roster = node().roster();
  const ServerSet slots = slots_to_dial();
  if (peer_inputs_.roster == roster && peer_inputs_.slots == slots &&
      peer_inputs_.introduced == introduced_) {
    return;
  }
  peer_inputs_ = {roster, slots, introduced_};
  Members peers = to_members(roster, slots);
  // A leader appends a configuration only after the previous one has committed.
  const bool has_previous = node().configurations.size() > 1;
  const Roster& committed = (has_previous ? node().before() : node().members()).roster;
  for (const auto& [id, address] : introduced_) {
    // A peer knows its own address better than a log that may be out of date.
    if (peers.contains(id) || id > committed.holder(slot_of(id)).value) peers[id] = address;
  }
  std::erase_if(reachable_, [&](ReplicaId id) { return id != self() && !peers.contains(id); });
  out_.peers = std::move(peers);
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
                    .entries_kept = settings.entries_kept};
  auto server = Impl::RaftServer::start(setup, disk, settings.log);
  if (!server) return std::unexpected(to_string(server.error()));
  server->machine().attach(machine);
  if (server->machine().failed()) return std::unexpected(restore_failed);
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
  impl_->server_.handle(Tick{});
  const Timing& timing = impl_->timing();
  impl_->pending_.tick(++impl_->now_, impl_->leader(), timing.election_timeout_min);
  impl_->probe_.tick();
  if (impl_->now_ % timing.heartbeat_interval == 0) impl_->review_due_ = true;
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
  } else {
    impl_->receive_response(sender, std::get<ResponseFrame>(*decoded));
  }
  return true;
}

void ReplicaCore::completed(const storage::DiskCompletion& completion) {
  if (!impl_->stopped_) impl_->server_.completed(completion);
}

void ReplicaCore::introduce(ReplicaId peer, std::string address) {
  if (slot_of(peer) == slot_of(impl_->self())) return;
  impl_->note_contact(peer);
  Impl::Introductions& known = impl_->introduced_;
  const auto found = std::ranges::find(known, peer, &Impl::Introductions::value_type::first);
  if (found != known.end()) {
    found->second = std::move(address);
    return;
  }
  if (known.size() == max_introductions) known.erase(known.begin());
  known.emplace_back(peer, std::move(address));
}

void ReplicaCore::set_reachable(ReplicaId peer, bool reachable) {
  if (reachable) {
    impl_->reachable_.insert(peer);
  } else {
    impl_->reachable_.erase(peer);
    if (peer == impl_->leader_) impl_->leader_in_doubt_ = true;
  }
}

void ReplicaCore::stop(std::string reason) {
  if (!impl_->stopped_) impl_->stopped_ = std::move(reason);
}

ReplicaCore::Outputs ReplicaCore::proceed() {
  if (!impl_->stopped_) impl_->advance();
  if (impl_->stopped_) impl_->pending_.fail_all(*impl_->stopped_);
  return std::exchange(impl_->out_, {});
}

bool ReplicaCore::busy() const { return !impl_->stopped_ && impl_->server_.begins_snapshot(); }

ReplicaStatus ReplicaCore::status() const {
  const Impl::RaftNode& node = impl_->node();
  const ReplicaId leader = impl_->leader();
  return {.leader = leader != 0 && !impl_->stopped_ ? std::optional(leader) : std::nullopt,
          .term = node.term_and_vote.current_term.value,
          .applied_index = impl_->server_.executed().value,
          .members = to_members(node.members().roster, node.members().voters),
          .stopped = impl_->stopped_};
}

}  // namespace raft::net
