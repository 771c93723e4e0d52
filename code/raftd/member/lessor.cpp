#include "raftd/member/lessor.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <variant>

#include "raftd/security/guard.h"
#include "raftd/store/encoding.h"

namespace raft::member {
namespace {

using std::chrono::seconds;

constexpr std::size_t checkpoints_per_revocation = 10;  // see Settings::max_leases_per_poll

}  // namespace

// As in etcd, the minimum lets a lease outlast an election.
void Lessor::prepare(store::LeaseGrant& grant) {
  // rule: random-lease-id
  while (grant.id == 0) grant.id = static_cast<store::LeaseId>(core_.random.next() >> 1);
  const auto minimum = core_.duration_of(core_.election_timeout() * 3 / 2);
  grant.ttl = std::max<std::int64_t>(grant.ttl, std::chrono::ceil<seconds>(minimum).count());
}

void Lessor::update() {
  if (active()) return;
  term_.reset();
  timers_.clear();
  expiries_ = {};
  checkpoints_ = {};
  if (!core_.raft.leads_and_is_current()) return;
  term_ = core_.raft.term();
  expiries_ = store::LeaseDeadlines(core_.store().leases(), core_.now.monotonic);
  for (const store::Lease& lease : core_.store().leases().all()) {
    timers_[lease.id] = {.started = core_.now.monotonic, .checkpointed = lease.remaining};
    // rule: inherit-checkpoints
    if (lease.remaining != 0) timers_[lease.id].checkpoint = ++last_checkpoint_;
    // Checkpoint early, so that even a short-lived leader uses up some of the lease.
    schedule_checkpoint(lease.id, seconds(1));
  }
}

void Lessor::changed(store::LeaseId id) {
  if (!active()) return;
  const auto old = timers_.extract(id);
  expiries_.forget(id);
  checkpoints_.forget(id);
  if (const store::Lease* const lease = core_.store().leases().find(id)) restart(*lease);
  if (old.empty()) return;
  for (const auto& [call, query] : old.mapped().waiting) receive(call, query);
}

// Clients usually renew after a third of the TTL, so their leases need no checkpoints.
void Lessor::restart(const store::Lease& lease) {
  timers_[lease.id].started = core_.now.monotonic;
  expiries_.renew(lease, core_.now.monotonic);
  schedule_checkpoint(lease.id, seconds(lease.ttl / 2 + 1));
}

void Lessor::schedule_checkpoint(store::LeaseId id, seconds after) {
  const seconds interval = std::clamp(after, seconds(1), core_.settings.checkpoint_interval);
  checkpoints_.renew({.id = id, .ttl = interval.count()}, core_.now.monotonic);
}

// A deposed leader would promise time that its successor does not give.
void Lessor::receive(const LeaderCall& call, QueryLease query) {
  barrier_.wait(call.deadline, [this, call, query = std::move(query)] { answer(call, query); });
}

void Lessor::answer(const LeaderCall& call, const QueryLease& query) {
  if (!core_.is_live(call) || !active()) return;  // the sender will ask the next leader
  const store::Lease* const lease = core_.store().leases().find(query.lease);
  if (!query.renew) {
    if (lease == nullptr) return reply(call, -1);
    auto left = std::chrono::floor<seconds>(*expiries_.deadline(lease->id) - core_.now.monotonic);
    // A renewal survives a change of leader only after it has cleared the checkpoint.
    const Timer& timer = timers_.at(lease->id);
    if (timer.checkpoint != 0) left = std::min(left, seconds(timer.checkpointed));
    return reply(call, std::max(left, seconds(0)).count());
  }
  const security::Guard guard(query.caller, core_.users(), core_.store().leases());
  if (const auto error = guard.objection_to_keys_of(query.lease, security::Access::write)) {
    // rule: authorize-renewals
    return core_.reject(call, *error);
  }
  if (lease == nullptr) return reply(call, 0);
  Timer& timer = timers_.at(lease->id);
  if (!timer.revoking) return renew(call, *lease);
  // The revocation may still fail, so the lease cannot be reported as gone yet.
  timer.waiting.emplace_back(call, query);
}

void Lessor::renew(const LeaderCall& call, const store::Lease& lease) {
  restart(lease);
  const std::uint64_t checkpoint = timers_.at(lease.id).checkpoint;
  if (checkpoint == 0) return reply(call, lease.ttl);
  const auto cleared = [this, call, lease, checkpoint](const Response& response) {
    if (!response.result) return core_.reject(call, response.result.error());
    const auto timer = timers_.find(lease.id);
    if (timer != timers_.end() && timer->second.checkpoint == checkpoint) {
      timer->second.checkpoint = 0;
    }
    reply(call, lease.ttl);
  };
  core_.propose_as_leader(WriteRequest{store::LeaseCheckpoint{{{.id = lease.id}}}}, cleared);
}

void Lessor::reply(const LeaderCall& call, std::int64_t ttl) {
  core_.send(call.from, LeaderReply{.id = call.id, .attempt = call.attempt, .ttl = ttl});
}

void Lessor::poll() {
  if (!active() || core_.raft.transferring()) return;
  if (core_.store().alarmed(store::AlarmType::corrupt)) return;  // the store would reject them
  const auto due = [this](const store::LeaseDeadlines& deadlines) {
    return deadlines.next() && *deadlines.next() <= core_.now.monotonic;
  };
  if (!due(expiries_) && !due(checkpoints_)) return;
  // A client may have revoked a lease and granted its ID again. A decision about the old lease
  // must not follow that grant in the log.
  std::set<store::LeaseId> regranted;
  // rule: skip-regranted-leases
  regranted = unapplied_grants();
  revoke_expired(regranted);
  // rule: lease-checkpoints
  write_checkpoints(regranted);
}

std::set<store::LeaseId> Lessor::unapplied_grants() const {
  static const char grant_tag = store::encoded(store::Request(store::LeaseGrant{})).front();
  std::set<store::LeaseId> ids;
  for (const Entry& entry : core_.raft.log().from(core_.raft.applied_index().next())) {
    if (entry.kind != EntryKind::command) continue;
    const std::string_view bytes = security::signed_in(entry.command.bytes()).request;
    if (!bytes.starts_with(grant_tag)) continue;
    if (const auto request = store::request_in(bytes)) {
      ids.insert(std::get<store::LeaseGrant>(*request).id);
    }
  }
  return ids;
}

void Lessor::revoke_expired(const std::set<store::LeaseId>& except) {
  std::size_t proposed = 0;
  for (const store::LeaseId id : expiries_.expired(core_.now.monotonic)) {
    if (except.contains(id) || std::exchange(timers_.at(id).revoking, true)) continue;
    const auto finished = [this, id, term = term_](const Response& response) {
      const auto timer = timers_.find(id);
      if (response.result || term != term_ || timer == timers_.end()) return;
      // After these the revocation may be in the log, and will be applied or end the term.
      const store::Error error = response.result.error();
      if (error == store::Error::timeout || error == store::Error::stopped) return;
      timer->second.revoking = false;
      for (auto& [call, query] : std::exchange(timer->second.waiting, {})) answer(call, query);
    };
    core_.propose_as_leader(WriteRequest{store::LeaseRevoke{id}}, finished);
    if (++proposed == core_.settings.max_leases_per_poll) return;
  }
}

void Lessor::write_checkpoints(const std::set<store::LeaseId>& except) {
  const auto now = core_.now.monotonic;
  const std::size_t limit = checkpoints_per_revocation * core_.settings.max_leases_per_poll;
  store::LeaseCheckpoint checkpoint;
  for (const store::LeaseId id : checkpoints_.expired(now)) {
    if (except.contains(id)) continue;
    Timer& timer = timers_.at(id);
    schedule_checkpoint(id, std::chrono::floor<seconds>(now - timer.started));
    const std::int64_t remaining = *expiries_.remaining(id, now);
    if (remaining == 0) continue;
    if (timer.checkpoint == 0 || remaining < timer.checkpointed) timer.checkpointed = remaining;
    timer.checkpoint = ++last_checkpoint_;
    checkpoint.remaining.push_back({id, remaining});
    if (checkpoint.remaining.size() == limit) break;
  }
  if (checkpoint.remaining.empty()) return;
  core_.propose_as_leader(WriteRequest{std::move(checkpoint)}, [](const Response&) {});
}

}  // namespace raft::member
