#include "sim/member_sim/health.h"

#include <algorithm>

namespace raft::member_sim {

void Health::sample() {
  const Host* const leader = cluster_.leader();
  const member::Status status = leader != nullptr ? leader->member->status() : member::Status{};
  if (status.term != term_) {
    term_ = status.term;
    first_index_ = status.last_index;
    commits_.clear();
    stable_since_.reset();
    served_since_.clear();
  }
  if (leader == nullptr) return;
  commits_.push_back(status.commit_index);
  if (commits_.size() > 4) commits_.pop_front();

  ServerSet sound;
  for (const Host& host : cluster_.hosts()) {
    if (follows(host, *leader)) {
      sound.add(host.slot());
      served_since_.try_emplace(host.id, cluster_.now());
    } else {
      served_since_.erase(host.id);
    }
  }
  const auto has_quorum = [&](ServerSet voters) {
    return voters.empty() || 2 * (voters & sound).size() > voters.size();
  };
  const Configuration& members = leader->member->configuration();
  if (!sound.contains(leader->slot()) || !has_quorum(members.voters) ||
      !has_quorum(members.outgoing) || status.applied_index < first_index_ ||
      cluster_.now() < transfers_until_[leader->id]) {
    stable_since_.reset();
  } else if (!stable_since_) {
    stable_since_ = cluster_.now();
  }
}

bool Health::follows(const Host& host, const Host& leader) const {
  const Millis since = std::max(host.sound_since(), cluster_.connected_since(host, leader));
  // A workload can restart a host in the same millisecond as the last sample, but after it.
  if (!host.member || since >= cluster_.now() - poll_interval) return false;
  const member::Status status = host.member->status();
  return status.leader == leader.id && status.term == term_ &&
         status.applied_index >= commits_.front() && host.is_in(leader.member->configuration());
}

void Health::expect_transfer(const Host& leader) {
  Millis& until = transfers_until_[leader.id];
  until = std::max({until, cluster_.now(), leader.paused_until}) + Millis(1000);
}

Millis Health::served_for(const Host& host) const {
  const auto since = served_since_.find(host.id);
  if (since == served_since_.end()) return Millis(0);
  return std::min(stable_for(), cluster_.now() - since->second);
}

}  // namespace raft::member_sim
