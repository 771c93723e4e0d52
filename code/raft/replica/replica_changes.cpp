// The leader's side of add_member() and remove_member().

#include <memory>
#include <string>
#include <utility>

#include "raft/replica/replica_core_impl.h"

namespace raft::net {

class ReplicaCore::Impl::QueuedChange final : public coordination::ChangeRequest {
 public:
  QueuedChange(Impl& core, std::uint64_t tag, Request request)
      : core_(core), tag_(tag), request_(std::move(request)), applied_(core.server_.executed()) {}

  bool is_live() const override {
    const InFlight* const found = core_.find_attempt(tag_);
    return found != nullptr && core_.pending_.find(found->request) != nullptr && core_.leads() &&
           core_.term() == found->attempt.term;
  }
  std::optional<coordination::ChangePlan> plan(const Configuration& current) override {
    previous_configuration_ = core_.configuration_index();
    const auto next = plan_change(current, request_);
    if (next) return coordination::ChangePlan{.next = *next};
    core_.pending_.finish(core_.end_attempt(tag_), permanent_rejection(next.error()));
    return std::nullopt;
  }
  // A new replica restores a snapshot much faster than it applies a long log.
  bool prepare() override {
    const bool is_new = !core_.configuration().voters.contains(slot_of(request_.member));
    return !is_new || core_.compact_up_to(applied_);
  }
  void reject(coordination::ChangeError error) override {
    if (error == coordination::ChangeError::unhealthy) {
      return core_.pending_.finish(core_.end_attempt(tag_),
                                   rejection(describe_lost_quorum(request_)));
    }
    // The node gives up after ten election timeouts, but the caller has a deadline of its own.
    if (core_.new_replica_responds()) return core_.queue_change(tag_, request_);
    core_.pending_.finish(core_.end_attempt(tag_), rejection(core_.describe_catch_up(request_)));
  }
  void started() override {
    core_.change_ = StartedChange{tag_, previous_configuration_, request_.member};
  }
  void dropped() override { core_.pending_.retry(core_.end_attempt(tag_), "the leader changed"); }

 private:
  Impl& core_;
  std::uint64_t tag_;
  Request request_;
  LogIndex applied_;  // when the request was queued
  LogIndex previous_configuration_;
};

void ReplicaCore::Impl::queue_change(std::uint64_t tag, const Request& request) {
  change_queue_.add(std::make_unique<QueuedChange>(*this, tag, request));
}

// Returns true once a snapshot covers the log up to about `index`, or if snapshots are turned off.
bool ReplicaCore::Impl::compact_up_to(LogIndex index) {
  if (settings_.entries_per_snapshot == 0) return true;
  if (node().snapshot.last.index.after(settings_.entries_kept) >= index) return true;
  server_.make_snapshot();
  return false;
}

// The node gives a new replica its vote once it has stored the log. If its state machine is still
// far behind then, it could hold up every commit. So we drop its replies until it has caught up.
bool ReplicaCore::Impl::is_early_acknowledgment(ReplicaId sender, const Message& message) const {
  return message.is<AppendEntriesReply>() && lagging_followers_.contains(sender, now_) &&
         !configuration().voters.contains(slot_of(sender));
}

// Restoring a snapshot can keep it from replying for a while.
bool ReplicaCore::Impl::new_replica_responds() const {
  const std::uint64_t max_silence = 5 * std::uint64_t{timing().election_timeout_min};
  return change_ && change_->replied_at && now_ - *change_->replied_at < max_silence;
}

std::string ReplicaCore::Impl::describe_catch_up(const Request& request) const {
  const std::string name = "replica " + std::to_string(request.member);
  if (!change_ || !change_->replied_at) {
    return name + " has not responded; check that it is running at " + request.bytes +
           " with the join option, and read its log";
  }
  if (!new_replica_responds()) return name + " stopped responding while it was catching up";
  const std::string progress =
      lagging_followers_.contains(request.member, now_)
          ? " has applied only " + to_string(lagging_followers_.applied_by(request.member))
          : " has stored only " + to_string(match_index(slot_of(request.member)));
  return name + progress + " of " + to_string(last_index()) +
         " entries; reduce the load, or raise membership_timeout";
}

void ReplicaCore::Impl::settle_change() {
  if (!change_) return;
  const InFlight* const found = find_attempt(change_->tag);
  PendingRequests::Entry* const entry = found != nullptr ? pending_.find(found->request) : nullptr;
  if (entry == nullptr) return change_.reset();
  const bool appended = configuration_index() > change_->previous_configuration;
  if (appended && node().configuration_committed() &&
      reflects_change(configuration(), entry->request)) {
    pending_.finish(end_attempt(change_->tag), "");
  } else if (appended) {
    entry->reason.clear();
  } else if (node().pending_change && (change_->replied_at || entry->reason.empty())) {
    entry->reason = describe_catch_up(entry->request);
  }
}

}  // namespace raft::net
