#include "raftd/member/request_path.h"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "analysis/trace/cases.h"
#include "raftd/member/authorization.h"
#include "raftd/security/guard.h"
#include "raftd/store/fields_as_bytes.h"
#include "raftd/store/read_cost.h"
#include "raftd/store/request_check.h"

namespace raft::member {
namespace {

using store::Error;

// Each retry means that another client changed users or roles in the meantime.
constexpr int max_auth_retries = 8;
// A member's name and URLs are in every configuration entry, and must fit in a peer handshake.
constexpr std::size_t max_member_bytes = 2048;

std::optional<Error> validate(const Request& request, std::size_t max_txn_ops) {
  if (const auto* write = std::get_if<WriteRequest>(&request)) {
    return store::objection_to(write->request, max_txn_ops);
  }
  if (const auto* change = std::get_if<MemberChangeRequest>(&request)) {
    if (place_of(change->change.member).about.size() <= max_member_bytes) return std::nullopt;
    return Error::bad_member_urls;
  }
  const auto* const read = std::get_if<ReadRequest>(&request);
  if (read == nullptr) return std::nullopt;
  const auto* const txn = std::get_if<store::Txn>(&read->question);
  if (txn != nullptr && !store::only_reads(*txn)) return Error::no_command;
  return store::objection_to(read->question, max_txn_ops);
}

bool needs_user(const Request& request) {
  const auto* const inspect = std::get_if<InspectRequest>(&request);
  if (inspect != nullptr) return inspect->privilege != Privilege::anyone;
  return !std::holds_alternative<LoginRequest>(request);
}

// Without room for the fields that follow a put's value, the string would grow and copy the value.
std::size_t expected_size(const store::Request& request) {
  constexpr std::size_t other_fields = 32;
  const auto* const put = std::get_if<store::Put>(&request);
  return other_fields + (put != nullptr ? put->key.size() + put->value.size() : 0);
}

// Whether a member that has just started may have other users and roles than it should.
bool starts_with_stale_users(const Core& core) {
  const bool joining = core.raft.configuration().roster.holder(core.settings.me).value != core.id;
  const auto about_users = [](const Entry& entry) {
    return entry.kind == EntryKind::command &&
           security::about_users(security::signed_in(entry.command.bytes()).request);
  };
  return joining ||
         std::ranges::any_of(core.raft.log().from(core.raft.applied_index().next()), about_users);
}

void trace_read(Tracer* tracer, const PendingRequest& request) {
  const auto* const read = std::get_if<ReadRequest>(&request.request);
  if (tracer == nullptr || read == nullptr || read->serializable) return;
  tracer->read_started(request.id, read->question);
}

template <class Value>
std::expected<Result, Error> outcome_of(std::expected<Value, Error> value) {
  if (!value) return std::unexpected(value.error());
  return Result(*std::move(value));
}

}  // namespace

RequestPath::RequestPath(Core& core, const Handlers& handlers)
    : core_(core),
      to_(handlers),
      starts_behind_(!core.settings.founder || core.raft.log().last_index() != LogIndex{} ||
                     core.settings.book.members().size() > 1),
      starts_with_stale_users_(starts_with_stale_users(core)) {
  // Catch up even if no client asks, so that backups and serializable reads survive quorum loss.
  if (starts_behind_) to_.barrier.wait(std::numeric_limits<std::uint64_t>::max(), [] {});
}

RequestId RequestPath::submit(Request request, RequestContext context, Callback callback) {
  PendingRequest& added =
      to_.pending.add(std::move(request), std::move(context), std::move(callback));
  const RequestId id = added.id;
  if (stopped_) {
    to_.pending.fail(added, Error::stopped);
  } else if (const auto error = validate(added.request, core_.settings.max_txn_ops)) {
    to_.pending.fail(added, *error);
  } else if (const auto leaderless = check_leader(added)) {
    to_.pending.fail(added, *leaderless);
  } else {
    trace_read(core_.raft.tracer(), added);
    advance(added);
  }
  return id;
}

// A request comes back here after each wait, and is authenticated against the state of that time.
void RequestPath::advance(PendingRequest& request) {
  const Credentials& credentials = request.context.credentials;
  const bool shut_out = is_anonymous_remote_client(request.context.connection, core_.users()) &&
                        needs_user(request.request);
  // An anonymous client may not tie up memory while it waits for an election. During a replay,
  // authentication may only seem to be enabled.
  if (std::holds_alternative<Anonymous>(credentials) && !core_.raft.leader() && !is_replaying() &&
      needs_user(request.request)) {
    if (core_.users().enabled()) return to_.pending.fail(request, Error::user_empty);
    if (shut_out) return to_.pending.fail(request, Error::anonymous_remote_client);
  }
  if (!request.caught_up && must_catch_up(request)) return catch_up(request);
  if (shut_out) return fail(request, Error::anonymous_remote_client);
  auto caller = authenticate(credentials, core_.users(), core_.now.unix_seconds);
  if (!caller) return fail(request, caller.error());
  request.caller = *std::move(caller);
  const auto* const token = std::get_if<SimpleToken>(&credentials);
  // rule: use-renews-token
  if (token != nullptr && core_.users().enabled()) to_.tokens.used(token->hash);
  std::visit([&](auto& typed) { serve(request, typed); }, request.request);
}

// A restart takes the state back to the last snapshot, a new member starts with no users, and a
// founder's directory may only seem to be new. Serving such a state would let revisions,
// permissions and the store's size go backwards.
bool RequestPath::is_replaying() const { return starts_behind_ && !to_.barrier.passed_once(); }

std::optional<Error> RequestPath::check_leader(const PendingRequest& request) const {
  // A backup waits for an election, but not at a member that has been cut off for longer.
  const auto* const backup = std::get_if<BackupRequest>(&request.request);
  const bool cut_off =
      backup != nullptr && !backup->local && to_.leader_check.ends_streams(is_replaying());
  if (!request.context.require_leader && !cut_off) return std::nullopt;
  return to_.leader_check.objection_to(request.request, is_replaying());
}

// Checks again the requests that were allowed to wait for a leader. Only one that was never sent is
// certain to have no effect.
void RequestPath::tick() {
  if (const auto missing = to_.admission.describe_missing_founders()) fail_unfounded(*missing);
  const bool search_ended = is_replaying() && core_.ticks == to_.leader_check.search_ticks();
  if (!search_ended && !to_.leader_check.ends_streams(is_replaying())) return;
  to_.pending.for_each([&](PendingRequest& request) {
    const bool waited = search_ended || std::holds_alternative<KeepAliveRequest>(request.request);
    if (!waited || request.attempt.number != 0) return;
    if (const auto error = check_leader(request)) to_.pending.fail(request, *error);
  });
}

// Founders that start together meet in less time than this. A client that waited until its own
// deadline would not learn the cause.
void RequestPath::fail_unfounded(const std::string& message) {
  to_.pending.for_each([&](PendingRequest& request) {
    const std::uint64_t waited = core_.ticks - request.arrived_at;
    if (waited < core_.settings.raft.timing.election_timeout_max) return;
    to_.pending.fail(request, Error::unfounded, message);
  });
}

bool RequestPath::must_catch_up(const PendingRequest& pending) const {
  const Request& request = pending.request;
  const bool replaying = is_replaying();
  // The leader's own decisions cannot wait, because they depend on their position in the log.
  if (pending.context.leader_term) return false;
  // The status and the member list wait only for permissions. Operators need them without a quorum.
  if (replaying && starts_with_stale_users_ && needs_user(request) &&
      (std::holds_alternative<InspectRequest>(request) ||
       std::holds_alternative<HashRequest>(request))) {
    return true;
  }
  return std::visit(Cases{[&](const ReadRequest& read) { return !read.serializable || replaying; },
                          [&](const WriteRequest&) { return replaying; },
                          [&](const LoginRequest&) { return replaying; },
                          [&](const KeepAliveRequest&) { return replaying; },
                          [&](const MoveLeaderRequest&) { return replaying; },
                          [&](const CreateWatchRequest&) { return replaying; },
                          [](const TimeToLiveRequest&) { return true; },
                          [](const MemberChangeRequest&) { return true; },
                          [](const HashRequest& hash) { return hash.linearizable; },
                          [&](const BackupRequest& backup) { return !backup.local || replaying; },
                          [](const InspectRequest& inspect) { return inspect.linearizable; },
                          [](const auto&) { return false; }},
                    request);
}

void RequestPath::catch_up(PendingRequest& request) {
  request.attempt.state = Attempt::State::idle;
  to_.barrier.wait(request.deadline, [this, id = request.id] {
    PendingRequest* const waiting = to_.pending.find(id);
    if (waiting == nullptr) return;
    waiting->caught_up = true;
    advance(*waiting);
  });
}

// Some errors may only mean that this member is behind: another member has just issued the token,
// added the user, changed a role or enabled authentication. The request had no effect, so it can be
// tried again.
void RequestPath::fail(PendingRequest& request, Error error) {
  const bool may_retry =
      error == Error::auth_old_revision && ++request.auth_retries <= max_auth_retries;
  // rule: retry-after-auth-change
  if (may_retry) return catch_up(request);
  const auto* const certificate = std::get_if<CommonName>(&request.context.credentials);
  const bool unknown_user = error == Error::permission_denied && certificate != nullptr &&
                            !core_.users().users().contains(certificate->name);
  const bool unknown = unknown_user || error == Error::invalid_auth_token ||
                       error == Error::user_empty || error == Error::anonymous_remote_client;
  if (unknown && !request.caught_up) return catch_up(request);
  to_.pending.fail(request, error);
}

bool RequestPath::denied(PendingRequest& request, const InspectRequest& privilege) {
  const auto error = check_privilege(request.caller, privilege, core_.raft.state());
  if (error) fail(request, *error);
  return error.has_value();
}

// The answer depends on the size of stored keys, so only a caller who may access them gets it.
bool RequestPath::response_too_large(const PendingRequest& request,
                                     const WriteRequest& write) const {
  const store::Store& store = core_.store();
  return store.response_would_exceed(write.request, core_.settings.max_response_bytes) &&
         !security::Guard(request.caller, core_.users(), store.leases())
              .objection_to(write.request);
}

// [write]
// Permissions are checked when the command is applied. This check only keeps anonymous clients
// from filling the log.
void RequestPath::serve(PendingRequest& request, WriteRequest& write) {
  if (denied(request, {Privilege::any_user})) return;
  // A write that waits for a large delete would hold up every later log entry. The leader's
  // own decisions cannot wait, because they depend on their position in the log.
  if (!request.context.leader_term && core_.store().blocks(write.request)) {
    return parked_.push_back(request.id);
  }
  if (auto* grant = std::get_if<store::LeaseGrant>(&write.request)) to_.lessor.prepare(*grant);
  std::string command = security::command_prefix({core_.origin, request.id}, request.caller);
  const std::size_t prefix_size = command.size();
  command.reserve(prefix_size + expected_size(write.request));
  store::FieldWriter(command).add(write.request);
  if (too_large(request, command.size() - prefix_size)) return;
  if (!to_.quota.admits(write.request)) return fail(request, Error::no_space);
  if (response_too_large(request, write)) return fail(request, Error::response_too_large);
  propose(request, command);
}

void RequestPath::propose(PendingRequest& request, const std::string& command) {
  const bool internal = std::holds_alternative<Internal>(request.context.credentials);
  if (!internal && to_.pending.command_bytes() > core_.settings.max_pending_bytes) {
    return fail(request, Error::too_many_requests);
  }
  Tracer* const tracer = core_.raft.tracer();
  if (tracer != nullptr && !internal) tracer->write_started(request.id, command);
  to_.pending.set_command(request, Command(command));
  to_.forwarder.send(request);
}

void RequestPath::applied(ProposalApplied proposal) {
  PendingRequest* const request = to_.pending.find(proposal.id);
  if (request == nullptr) return;
  if (!proposal.answer) return fail(*request, proposal.answer.error());
  if (proposal.deferred) return build_response(*request, std::move(proposal.deferred));
  to_.pending.complete(*request, *std::move(proposal.answer));
}
// [write]-end

bool RequestPath::too_large(PendingRequest& request, std::size_t bytes) {
  const bool internal = std::holds_alternative<Internal>(request.context.credentials);
  if (internal || bytes <= core_.settings.max_request_bytes) return false;
  fail(request, Error::request_too_large);
  return true;
}

void RequestPath::propose(PendingRequest& request, const security::UsersRequest& change) {
  const std::string bytes = security::encoded(change);
  if (too_large(request, bytes.size())) return;
  propose(request, security::command_prefix({core_.origin, request.id}, request.caller) + bytes);
}

void RequestPath::serve(PendingRequest& request, const AuthRequest& auth) {
  if (!denied(request, {Privilege::any_user})) propose(request, auth.request);
}

// The password may have changed while it was being checked.
void RequestPath::serve(PendingRequest& request, const LoginRequest& login) {
  const auto user = core_.users().again(login.user);
  if (!user) return fail(request, Error::auth_failed);
  request.caller = *user;
  if (login.token_hash.empty()) return to_.pending.complete(request, request.caller);
  propose(request, security::KeepSession{.token_hash = login.token_hash, .until = no_expiry});
}

void RequestPath::serve(PendingRequest& request, const ReadRequest& read) {
  const store::Store& store = core_.store();
  if (store.blocks(read.question)) return parked_.push_back(request.id);
  const security::Guard guard(request.caller, core_.users(), store.leases());
  // rule: authorize-reads
  if (const auto error = guard.objection_to(read.question)) return fail(request, *error);
  const std::uint64_t max_bytes = core_.settings.max_response_bytes;
  if (!store::is_large(read.question, store, core_.settings.max_inline_reads)) {
    return to_.pending.complete(
        request, outcome_of(store.read(read.question, max_bytes, store::any_operations)));
  }
  run_in_background(request, [question = read.question, max_bytes](const store::Store& view) {
    return outcome_of(view.read(question, max_bytes, store::any_operations));
  });
}

void RequestPath::serve(PendingRequest& request, const HashRequest& hash) {
  if (denied(request, {Privilege::root})) return;
  run_in_background(request, [revision = hash.revision](const store::Store& view) {
    return outcome_of(view.hash(revision));
  });
}

// A read waits until no job is running. Meanwhile it has no view, so it keeps no old state alive,
// and costs nothing if it is canceled.
void RequestPath::run_in_background(PendingRequest& request,
                                    std::function<Outcome(const store::Store&)> work) {
  if (jobs_running_ > 0 || core_.store().has_backlog()) return parked_.push_back(request.id);
  request.revision = core_.store().revision();
  start_job(request, [view = core_.store(), work = std::move(work)] { return work(view); });
}

void RequestPath::build_response(PendingRequest& request,
                                 std::shared_ptr<const DeferredResponse> deferred) {
  request.attempt.state = Attempt::State::idle;  // it has been applied, and must not be retried
  const std::uint64_t max_bytes = core_.settings.max_response_bytes;
  start_job(request, [deferred = std::move(deferred), max_bytes] {
    return outcome_of(
        deferred->before.preview(deferred->request, max_bytes, store::any_operations));
  });
}

void RequestPath::start_job(const PendingRequest& request, std::function<Outcome()> work) {
  const auto outcome = std::make_shared<Outcome>();
  ++jobs_running_;
  const auto finish = [this, outcome, id = request.id] {
    --jobs_running_;
    if (PendingRequest* const waiting = to_.pending.find(id)) {
      to_.pending.complete(*waiting, std::move(*outcome));
    }
  };
  core_.out.jobs.push_back({[outcome, work = std::move(work)] { *outcome = work(); }, finish});
}

void RequestPath::resume() {
  const bool backlog_ended = std::exchange(had_backlog_, core_.store().has_backlog());
  if (core_.store().has_backlog() || (jobs_running_ > 0 && !backlog_ended)) return;
  for (const RequestId id : std::exchange(parked_, {})) {
    if (PendingRequest* const request = to_.pending.find(id)) advance(*request);
  }
}

void RequestPath::serve(PendingRequest& request, const BackupRequest&) {
  if (denied(request, {Privilege::root})) return;
  if (core_.store().has_backlog()) return parked_.push_back(request.id);
  to_.pending.complete(request, std::make_shared<const security::GuardedStore>(core_.raft.state()));
}

void RequestPath::serve(PendingRequest& request, const InspectRequest& inspect) {
  if (inspect.privilege == Privilege::read_leased_keys && core_.store().has_backlog()) {
    return parked_.push_back(request.id);
  }
  if (!denied(request, inspect)) to_.pending.complete(request, request.caller);
}

// The header has the revision from before the renewal. A later one could be that of the lease's
// revocation, and the response would then claim that the lease outlived it.
void RequestPath::serve(PendingRequest& request, const KeepAliveRequest& keep_alive) {
  if (denied(request, {Privilege::any_user})) return;
  // rule: revision-before-renewal
  request.revision = core_.store().revision();
  request.operation = QueryLease{keep_alive.lease, /*renew=*/true, request.caller};
  to_.forwarder.send(request);
}

// Only the leader knows the remaining time. Everything else is read here first.
void RequestPath::serve(PendingRequest& request, const TimeToLiveRequest& time_to_live) {
  if (denied(request, {Privilege::any_user})) return;
  const store::Leases& leases = core_.store().leases();
  const store::Lease* const lease = leases.find(time_to_live.lease);
  if (lease == nullptr) return to_.pending.complete(request, LeaseStatus{.ttl = -1});
  request.lease = {.granted_ttl = lease->ttl};
  if (time_to_live.keys) {
    if (core_.store().has_backlog()) return parked_.push_back(request.id);
    const security::Guard guard(request.caller, core_.users(), leases);
    if (const auto error = guard.objection_to_keys_of(lease->id, security::Access::read)) {
      return fail(request, *error);
    }
    request.lease.keys = leases.keys_of(lease->id);
  }
  request.revision = core_.store().revision();
  request.operation = QueryLease{lease->id};
  to_.forwarder.send(request);
}

void RequestPath::receive(const LeaderReply& reply) {
  if (reply.id.origin != core_.origin) return;
  PendingRequest* const request = to_.pending.find(reply.id.request);
  if (request == nullptr || !request->attempt.awaits(reply.attempt)) return;
  if (reply.error == Error::not_leader && !request->context.leader_term) {
    request->attempt.state = Attempt::State::unsent;
  } else if (reply.error) {
    fail(*request, *reply.error);
  } else if (std::holds_alternative<QueryLease>(request->operation)) {
    LeaseStatus status = reply.ttl < 0 ? LeaseStatus{} : std::move(request->lease);
    status.ttl = reply.ttl;
    to_.pending.complete(*request, std::move(status));
  }
}

void RequestPath::serve(PendingRequest& request, MemberChangeRequest& change) {
  if (!denied(request, {Privilege::root})) to_.member_changes.start(request, change.change);
}

void RequestPath::serve(PendingRequest& request, const MoveLeaderRequest& move) {
  if (!denied(request, {Privilege::root})) to_.transfer.move_leader(request, move.target);
}

void RequestPath::serve(PendingRequest& request, CreateWatchRequest& create) {
  if (denied(request, {Privilege::any_user})) return;
  to_.watches.create(create.stream, std::move(create.watch), request.caller, request.context);
  to_.pending.complete(request, {});
}

void RequestPath::stop() {
  stopped_ = true;
  to_.pending.for_each(
      [this](PendingRequest& request) { to_.pending.fail(request, Error::stopped); });
}

}  // namespace raft::member
