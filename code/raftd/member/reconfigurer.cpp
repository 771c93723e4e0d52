#include "raftd/member/reconfigurer.h"

#include <memory>
#include <utility>

namespace raft::member {
namespace {

class QueuedChange final : public coordination::ChangeRequest {
 public:
  QueuedChange(Core& core, const LeaderCall& call, ChangeMembers request)
      : core_(core), call_(call), request_(std::move(request)) {}

  // If the term or the configuration has changed, the sender validates its request again.
  bool is_live() const override {
    return core_.is_live(call_) &&
           request_.configuration_index == core_.raft.configuration_index().value;
  }

  std::optional<coordination::ChangePlan> plan(const Configuration& current) override {
    const MemberChange& change = request_.change;
    const auto next = reconfiguration(current, change, core_.settings.max_slots);
    if (!next) {
      core_.reject(call_, next.error());
      return std::nullopt;
    }
    // As in etcd, a failed voter must be removed before its replacement is added.
    const bool adds_voter = change.kind == MemberChange::Kind::add && !change.member.stays_learner;
    return coordination::ChangePlan{.next = *next, .needs_all_voters = adds_voter};
  }

  void reject(coordination::ChangeError error) override {
    const bool unhealthy = error == coordination::ChangeError::unhealthy;
    core_.reject(call_, unhealthy ? store::Error::unhealthy : store::Error::learner_not_ready);
  }

 private:
  Core& core_;
  LeaderCall call_;
  ChangeMembers request_;
};

}  // namespace

void Reconfigurer::receive(const LeaderCall& call, ChangeMembers request) {
  queue_.add(std::make_unique<QueuedChange>(core_, call, std::move(request)));
}

void Reconfigurer::promote_learners() {
  const auto round = std::exchange(promotion_probe_, std::nullopt);
  if (!queue_.idle()) return;
  const Configuration& current = core_.raft.configuration();
  const auto has_caught_up = [this](ServerId learner) { return queue_.has_caught_up(learner); };
  if (!next_vote(current, has_caught_up)) return;
  promotion_probe_ = round && !probe_.expired(*round) ? *round : probe_.start();
  const ServerSet responsive = probe_.responsive(*promotion_probe_);
  const auto next = next_vote(current, [&](ServerId learner) {
    return has_caught_up(learner) && responsive.contains(learner);
  });
  if (next) core_.raft.reconfigure(*next);
}

}  // namespace raft::member
