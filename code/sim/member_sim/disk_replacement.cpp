#include "sim/member_sim/disk_replacement.h"

#include <optional>
#include <utility>

namespace raft::member_sim {

void DiskReplacement::start(Dice& dice) {
  Host& victim = world_.leader_or_any(dice, 20);
  if (lost_ != nullptr || !can_lose(victim)) return;
  world_.note("erase the disk of {}, try to start it again, and then replace it", victim.name);
  world_.cluster.erase_disk(victim);
  lost_ = &victim;
  must_rejoin_ = true;
  dice_ = dice;
}

// No log may have a configuration that needs the victim's vote, and no leader may be about to
// append one because the victim has responded to its probe.
bool DiskReplacement::can_lose(const Host& victim) const {
  const Configuration& members = committed_.configuration();
  if (!client_.quiet() || !committed_.is_member(victim) || members.joint()) return false;
  if (members.voters.contains(victim.slot()) && members.voters.size() < 3) return false;
  for (const Host& host : world_.cluster.hosts()) {
    if (!committed_.is_member(host)) continue;
    if (!host.member || host.member->configuration() != members) return false;
    if (host.member->describe_missing_founders()) return false;  // it needs every founder
  }
  return true;
}

void DiskReplacement::poll() {
  if (lost_ == nullptr || waiting_ || client_.busy() || !dice_.chance(40)) return;
  using Kind = member::MemberChange::Kind;
  Host& via = world_.any_host(dice_);
  if (!committed_.is_member(*lost_)) {
    const Host& old = *std::exchange(lost_, nullptr);
    if (!world_.ending()) client_.send(via, {Kind::add, {.peer_urls = {old.url}}});
  } else if (std::exchange(must_rejoin_, false)) {
    rejoin(via);
  } else {
    waiting_ = true;
    client_.send(via, {Kind::remove, {.id = lost_->id}},
                 [this](std::optional<std::uint64_t>) { waiting_ = false; });
  }
}

// As raftd does with `--initial-cluster-state existing`: each new directory has its own number.
void DiskReplacement::rejoin(Host& via) {
  const member::MemberChange change{
      .kind = member::MemberChange::Kind::start,
      .member = {.name = lost_->name, .first_start = lost_->id + 1, .id = lost_->id}};
  const auto check = [this](const Call& call, const member::Response& response) {
    waiting_ = false;
    if (response.result) {
      world_.fail(Guarantee::membership_results, "{} let {} join again with an empty disk.",
                  call.host->name, lost_->name);
    } else if (response.result.error() == store::Error::member_exists) {
      world_.count("empty disks rejected");
    }
  };
  waiting_ = true;
  world_.clients.send(via, member::MemberChangeRequest{change}, check, {{member::Internal{}}});
}

}  // namespace raft::member_sim
