#include "raft/replica/lagging_followers.h"

#include <algorithm>
#include <utility>

#include "raft/replica/replica_membership.h"

namespace raft::net {
namespace {

// A follower that is too slow gets another chance after this many election timeouts.
constexpr std::uint64_t timeouts_until_retry = 30;

// A follower with the leader's speed applies 1.5 entries for each of the slowed leader's. Below
// 1.25, it would slow the leader down most of the time.
bool is_catching_up(std::uint64_t by_follower, std::uint64_t by_leader) {
  return 4 * by_follower >= 5 * by_leader;
}

std::uint64_t distance(LogIndex from, LogIndex to) { return std::max(from, to).value - from.value; }

}  // namespace

void LaggingFollowers::receive(ReplicaId id, const BacklogNotice& notice, std::uint64_t now) {
  Follower& follower = followers_[id];
  follower.applied = notice.applied;
  follower.has_new_notice = true;
  follower.behind_until = notice.far_behind ? now + election_timeout_ / 2 : now;
}

bool LaggingFollowers::contains(ReplicaId id, std::uint64_t now) const {
  const auto found = followers_.find(id);
  return found != followers_.end() && now < found->second.behind_until;
}

ServerSet LaggingFollowers::slots(std::uint64_t now) const {
  ServerSet behind;
  for (const auto& [id, follower] : followers_) {
    if (now < follower.behind_until) behind.add(slot_of(id));
  }
  return behind;
}

LogIndex LaggingFollowers::applied_by(ReplicaId id) const { return followers_.at(id).applied; }

bool LaggingFollowers::poll(std::uint64_t now, LogIndex applied) {
  bool slow_down = false;
  for (auto& [id, follower] : followers_) {
    update(id, follower, now, applied);
    if (follower.sample) slow_down = true;
  }
  return slow_down;
}

void LaggingFollowers::update(ReplicaId id, Follower& follower, std::uint64_t now,
                              LogIndex applied) {
  if (now >= follower.behind_until)
    return end_slowdown(id, follower, "no longer reports a backlog");
  // Between notices, our copy of the follower's index is out of date.
  if (!std::exchange(follower.has_new_notice, false) || now < follower.ignored_until) return;
  if (const auto& sample = follower.sample) {
    if (!follower.slowed_down || now - sample->tick < election_timeout_) return;
    const std::uint64_t by_follower = distance(sample->follower, follower.applied);
    if (!is_catching_up(by_follower, distance(sample->leader, applied))) {
      follower.ignored_until = now + timeouts_until_retry * election_timeout_;
      return end_slowdown(id, follower, "applies commands too slowly to catch up");
    }
  }
  follower.sample = {.tick = now, .follower = follower.applied, .leader = applied};
}

void LaggingFollowers::slowed_down(std::uint64_t now, LogIndex applied) {
  for (auto& [id, follower] : followers_) {
    if (!follower.sample || std::exchange(follower.slowed_down, true)) continue;
    follower.sample = {.tick = now, .follower = follower.applied, .leader = applied};
    log_.push_back("slowing down so that replica " + std::to_string(id) +
                   " can catch up; its state machine is " +
                   std::to_string(distance(follower.applied, applied)) + " entries behind");
  }
}

void LaggingFollowers::end_slowdowns() {
  for (auto& [id, follower] : followers_) {
    follower = {.applied = follower.applied, .behind_until = follower.behind_until};
  }
}

void LaggingFollowers::end_slowdown(ReplicaId id, Follower& follower, const char* reason) {
  follower.sample.reset();
  if (!std::exchange(follower.slowed_down, false)) return;
  log_.push_back("no longer slowing down for replica " + std::to_string(id) + ", which " + reason);
}

}  // namespace raft::net
