#include "raft/replica/membership_changes.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace raft::net {

class MembershipChanges::QueuedChange final : public coordination::ChangeRequest {
 public:
  QueuedChange(MembershipChanges& owner, RequestId id)
      : owner_(owner),
        replica_(owner.replica_),
        pending_(owner.pending_),
        id_(id),
        request_(pending_.find(id)->request),
        applied_(replica_.applied_index()) {}

  bool is_live() const override {
    const PendingRequest* const found = pending_.find_in_flight(id_);
    return found != nullptr && replica_.leads() && replica_.term() == found->attempt.term;
  }
  std::optional<coordination::ChangePlan> plan(const Configuration& current) override {
    previous_configuration_ = replica_.configuration_index();
    const auto next = plan_change(current, request_);
    if (next) return coordination::ChangePlan{.next = *next};
    finish(rejection(Cause::invalid, next.error()));
    return std::nullopt;
  }
  // A new replica restores a snapshot much faster than it applies a long log.
  bool prepare() override {
    if (replica_.configuration().voters.contains(slot_of(request_.member))) return true;
    // A slow snapshot would end our leadership, and the next leader would start another.
    if (owner_.snapshots_.is_slow()) return true;
    const std::uint64_t kept = replica_.settings.entries_kept;
    const LogIndex needed{applied_.value - std::min(applied_.value, kept)};
    owner_.snapshots_.require(needed);
    return owner_.snapshots_.covers(needed);
  }
  void reject(coordination::ChangeError error) override {
    if (error == coordination::ChangeError::unhealthy) {
      return finish(rejection(Cause::not_ready, describe_lost_quorum(request_)));
    }
    // The node gives up after ten election timeouts, but the caller has a deadline of its own.
    if (is_pending() && owner_.new_replica_responds()) return owner_.add(id_);
    finish(rejection(Cause::not_ready, owner_.describe_catch_up(request_)));
  }
  void started() override {
    owner_.started_ = StartedChange{id_, previous_configuration_, request_.member};
  }
  void dropped() override {
    if (is_pending()) pending_.retry(id_, "the leader changed");
  }

 private:
  bool is_pending() const { return pending_.find_in_flight(id_) != nullptr; }
  void finish(Result result) {
    if (is_pending()) pending_.finish(id_, std::move(result));
  }

  MembershipChanges& owner_;
  LocalReplica& replica_;
  PendingRequests& pending_;
  RequestId id_;
  Request request_;
  LogIndex applied_;  // when the request was queued
  LogIndex previous_configuration_;
};

void MembershipChanges::add(RequestId id) { queue_.add(std::make_unique<QueuedChange>(*this, id)); }

// The node would give a new replica its vote once it has stored the log. We also wait for its state
// machine, so that it can serve, and lead, as soon as add_member() returns.
void MembershipChanges::note_reply(ReplicaId sender) {
  if (!replica_.node().pending_change) return;
  ServerSet held = lagging_.slots(replica_.now);
  for (const CatchUp& joining : replica_.node().pending_change->new_voters) {
    if (upgrades_.obstacle_to_joining(replica_.id_in(joining.server))) held.add(joining.server);
  }
  replica_.server.handle(HoldPromotion{held});
  if (started_ && started_->member == sender) started_->replied_at = replica_.now;
}

void MembershipChanges::poll() {
  reject_outdated_replica();
  settle();  // before the next change can replace the configuration
  queue_.poll();
}

void MembershipChanges::reject_outdated_replica() {
  const auto& change = replica_.node().pending_change;
  if (!change || change->new_voters.empty()) return;
  const auto obstacle = upgrades_.obstacle_to_joining(replica_.id_in(change->new_voters[0].server));
  if (!obstacle || obstacle->may_pass) return;
  replica_.server.handle(AbandonChange{});
  if (started_) pending_.finish(started_->id, rejection(Cause::not_ready, obstacle->reason));
}

void MembershipChanges::settle() {
  if (!started_) return;
  PendingRequest* const request = pending_.find_in_flight(started_->id);
  if (request == nullptr) return started_.reset();
  const Raft& node = replica_.node();
  const bool appended = replica_.configuration_index() > started_->previous_configuration;
  if (appended && node.configuration_committed() &&
      reflects_change(node.configuration(), request->request)) {
    pending_.finish(started_->id, "");
  } else if (appended) {
    request->reason.clear();
  } else if (node.pending_change && (started_->replied_at || request->reason.empty())) {
    request->reason = describe_catch_up(request->request);
    request->cause = Cause::not_ready;
  }
}

// Its replies wait for its disk, which may be slow.
bool MembershipChanges::new_replica_responds() const {
  const std::uint64_t max_silence = 5 * std::uint64_t{replica_.timing().election_timeout_min};
  return started_ && started_->replied_at && replica_.now - *started_->replied_at < max_silence;
}

std::string MembershipChanges::describe_catch_up(const Request& request) const {
  const std::string name = "replica " + std::to_string(request.member);
  if (!started_ || !started_->replied_at) {
    return name + " has not responded; check that it is running at " + request.bytes +
           " with the join option, and read its log";
  }
  if (!new_replica_responds()) return name + " stopped responding while it was catching up";
  const std::string progress =
      lagging_.contains(request.member, replica_.now)
          ? " has applied only " + to_string(lagging_.applied_by(request.member))
          : " has stored only " + to_string(replica_.match_index(slot_of(request.member)));
  return name + progress + " of " + to_string(replica_.last_index()) +
         " entries; reduce the load, or raise membership_timeout";
}

}  // namespace raft::net
