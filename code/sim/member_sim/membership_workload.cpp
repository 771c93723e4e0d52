// An operator who adds, starts, promotes, moves and removes members, and moves the leadership.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/member_sim/disk_replacement.h"
#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

using member::AddressBook;
using member::MemberChange;

constexpr int rotations = 6;
// A leader's probe cannot have reached a host that has been down for this long.
constexpr Millis certainly_down{1500};

class MembershipWorkload final : public Workload {
 public:
  explicit MembershipWorkload(World& world) : Workload(world) {
    world.cluster.hooks.voters_changed = [this](const Host& leader, ServerSet old_voters) {
      check_quorum(leader, old_voters);
    };
    world.cluster.hooks.turn_ended = [this](Host& host) {
      committed_.observe(host);
      if (interruption_ && interruption_->leader == &host) interrupt_if_appended(host);
    };
  }

  void perform(Action action, Dice& dice) override {
    if (action == Action::move_leader) move_leader(dice, /*is_step=*/true);
    if (action == Action::rotate_leaders && !std::exchange(rotating_, true)) {
      world_.send(world_.any_host(dice), member::WriteRequest{store::LeaseGrant{.ttl = 3}});
      world_.note("move the leadership every 2.5 s, {} times", rotations);
      rotate_leaders(rotations, dice);
    }
    if (action == Action::interrupt_change) return interrupt_change(dice);
    if (action == Action::erase_disk) return replacement_.start(dice);
    if (action < Action::add_member || action > Action::change_member) return;
    Host& host = world_.any_host(dice);
    const std::vector<AddressBook::Entry> members = members_at(host);
    if (members.empty() || client_.busy()) return;
    if (action == Action::add_member) {
      if (members.size() < 6) add(host, dice);
    } else if (action == Action::remove_member) {
      remove(host, members, dice);
    } else {
      promote_or_update(host, members, dice);
    }
  }

  void poll() override {
    for (Host& host : world_.cluster.hosts()) committed_.check_address_book(host);
    move_members();
    start_members();
    replacement_.poll();
    if (world_.ending()) stop_orphans();
  }

  std::optional<std::string> unfinished() override {
    const Host* const leader = world_.cluster.leader();
    if (leader == nullptr || rotating_) return "there is no lasting leader";
    const Configuration& current = leader->member->configuration();
    for (const AddressBook::Entry& entry : members_at(*leader)) {
      const Host* const host = world_.cluster.find(entry.id);
      if (host == nullptr || world_.health.served_for(*host) == Millis(0)) {
        return to_string(entry.seat) + " is not a working member";
      }
      if (!entry.stays_learner && !current.voters.contains(entry.seat)) {
        return host->name + " has not been promoted";
      }
    }
    for (const Host& host : world_.cluster.hosts()) {
      if (host.member && !host.is_in(current)) {
        return host.name + " has not noticed its removal";
      }
    }
    return std::nullopt;
  }

 private:
  // A fault that waits for this leader to append a configuration.
  struct Interruption {
    const Host* leader;
    Millis until;
    Dice dice;
  };

  static std::vector<AddressBook::Entry> members_at(const Host& host) {
    std::vector<AddressBook::Entry> members;
    if (!host.member) return members;
    const Configuration& current = host.member->configuration();
    for (const Roster::Place& place : current.roster.places()) {
      if (current.everyone().contains(place.seat)) members.push_back(member::entry_of(place));
    }
    return members;
  }

  // Starts the members that have been added, also those whose addition seemed to time out.
  void start_members() {
    if (joining_ && via_->member && via_->incarnation == via_incarnation_) return;
    if (!dice_.chance(20)) return;
    via_ = &world_.any_host(dice_);
    via_incarnation_ = via_->incarnation;
    joining_ = false;
    if (!via_->member) return;
    const Configuration& current = via_->member->configuration();
    for (const Roster::Place& place : current.roster.places()) {
      const std::uint64_t id = place.member.value;
      if (!current.everyone().contains(place.seat) || world_.cluster.find(id) != nullptr) continue;
      joining_ = true;
      return world_.cluster.join(*via_, id, [this] { joining_ = false; });
    }
  }

  // A member moves once its new address has committed.
  void move_members() {
    for (const Roster::Place& place : committed_.configuration().roster.places()) {
      Host* const host = world_.cluster.find(place.member.value);
      std::string url = member::entry_of(place).peer_urls.at(0);
      if (host != nullptr && host->url != url) world_.cluster.move(*host, std::move(url));
    }
  }

  // A member can learn of its removal only from a peer whose address it knows.
  void stop_orphans() {
    for (Host& host : world_.cluster.hosts()) {
      const auto can_ask = [&](const Host& peer) {
        return committed_.is_member(peer) && host.has_route_to(peer);
      };
      if (committed_.is_member(host) || std::ranges::any_of(world_.cluster.hosts(), can_ask)) {
        continue;
      }
      world_.cluster.crash(host, /*power_failure=*/false);
    }
  }

  // Random faults rarely hit the few milliseconds in which a change is uncommitted.
  void interrupt_change(Dice& dice) {
    Host* const leader = world_.cluster.leader();
    const Millis duration = any_millis(dice, 1500, 4000);
    if (leader == nullptr || client_.in_flight() > 0 ||
        world_.now() + duration > world_.plan.length)
      return;
    const std::vector<AddressBook::Entry> members = members_at(*leader);
    if (members.size() < 3 || members.size() > 5) return;
    if (dice.chance(60)) {
      add(*leader, dice);
    } else if (dice.chance(50)) {
      remove(*leader, members, dice);
    } else {
      promote_or_update(*leader, members, dice);
    }
    world_.note("cut off {} as it appends that change, and then add a member elsewhere",
                leader->name);
    interruption_ = {leader, world_.now() + duration, dice};
  }

  void interrupt_if_appended(Host& leader) {
    if (!leader.leads() || world_.now() >= interruption_->until) return interruption_.reset();
    const View view = leader.member->view();
    if (view.members_since <= view.commit_index) return;
    committed_.expect_overwrite(view);
    Dice dice = interruption_->dice;
    const Millis duration = std::exchange(interruption_, std::nullopt)->until - world_.now();
    // The entry may still reach one member, which then has to discard it too, or commits it.
    const Host* const spared = dice.chance(30) ? &world_.any_host(dice) : nullptr;
    const bool both_ways = dice.chance(70);
    for (const Host& other : world_.cluster.hosts()) {
      if (&other != spared) world_.cluster.cut(leader, other, duration);
      if (both_ways) world_.cluster.cut(other, leader, duration);
    }
    // The next leader gives the same slot to another member. Only a learner can be added now.
    world_.cluster.after(Millis(1400), [this, &leader, dice]() mutable {
      Host& host = world_.leader_or_any(dice, 100);
      if (&host == &leader || client_.busy() || world_.ending()) return;
      client_.send(host, addition(/*learner=*/true));
    });
  }

  MemberChange addition(bool learner) {
    return {MemberChange::Kind::add, {.peer_urls = {client_.new_url()}, .stays_learner = learner}};
  }

  void add(Host& host, Dice& dice) {
    const bool learner = dice.chance(45);
    const bool promotes = learner && dice.chance(70);
    world_.note("add a {} at {}{}", learner ? "learner" : "voter", host.name,
                promotes ? ", and promote it as soon as possible" : "");
    CallOptions options{{world_.any_caller(dice, 20)}};
    if (world_.plan.auth && dice.chance(40)) options.context.credentials = doomed_token(host, dice);
    const auto added = [this, promotes, dice](std::optional<std::uint64_t> id) {
      if (id && promotes) promote_soon(*id, dice);
    };
    client_.send(host, addition(learner), added, options);
  }

  // A change is not authorized again when it commits, so its sender must wait for the outcome.
  member::SignedToken doomed_token(Host& host, Dice& dice) {
    world_.note("use a JWT for that, and invalidate it by changing the password of root");
    world_.cluster.after(any_millis(dice, 0, 30), [this, &host] {
      world_.clients.send(host, member::AuthRequest{security::ChangePassword{"root", "new hash"}});
    });
    return {{{"root", world_.model().auth().revision}}};
  }

  // Each attempt races with the learner's start.
  void promote_soon(std::uint64_t id, Dice dice) {
    const Millis delay = any_millis(dice, 50, 800);
    world_.cluster.after(delay, [this, id, dice]() mutable {
      Host* const learner = world_.cluster.find(id);
      if (world_.ending() || client_.busy()) return;
      if (learner != nullptr) {
        if (!committed_.configuration().learners.contains(learner->slot())) return;
        if (dice.chance(50)) stall(*learner, dice);
      }
      Host& host = world_.any_host(dice);
      client_.send(host, {MemberChange::Kind::promote, {.id = id}},
                   [this, id, dice](std::optional<std::uint64_t> promoted) {
                     if (!promoted) promote_soon(id, dice);
                   });
    });
  }

  // The learner may pass the leader's health check, and then fail to store the latest writes.
  void stall(Host& learner, Dice& dice) {
    const Millis duration = any_millis(dice, 500, 1500);
    if (world_.now() + duration + Millis(50) > world_.plan.length) return;
    for (int i = 0; i < 4; ++i) {
      Host& host = world_.leader_or_any(dice, 100);
      world_.cluster.after(any_millis(dice, 0, 40), [this, &host] {
        world_.clients.send(host, member::WriteRequest{store::DeleteRange{"k0"}});
      });
    }
    world_.cluster.after(any_millis(dice, 0, 40), [this, &learner, duration] {
      world_.cluster.slow_disk(learner, duration, duration);
    });
  }

  void remove(Host& host, const std::vector<AddressBook::Entry>& members, Dice& dice) {
    const AddressBook::Entry* target = &members[dice.number(0, 59) % members.size()];
    const auto leader =
        std::ranges::find(members, host.member->status().leader, &AddressBook::Entry::id);
    if (dice.chance(30) && leader != members.end()) target = &*leader;
    if (members.size() <= 2 && dice.chance(80)) return;
    const bool replaces = dice.chance(30);
    const char* const verb = replaces ? "replace" : "remove";
    const auto request = [this, &host, replaces, id = target->id] {
      if (client_.busy()) return;
      // The old member may still be running when a new one gets its slot.
      const auto removed = [this, &host, replaces](std::optional<std::uint64_t> done) {
        if (done && replaces && !world_.ending()) client_.send(host, addition(/*learner=*/false));
      };
      client_.send(host, {MemberChange::Kind::remove, {.id = id}}, removed);
    };
    Host& victim = world_.any_host(dice);
    if (!dice.chance(30) || &victim == &host || world_.now() + Millis(3000) > world_.plan.length) {
      world_.note("{} {} at {}", verb, to_string(target->seat), host.name);
      return request();
    }
    world_.note("kill {} for 3 s, and after 2 s {} {} at {}", victim.name, verb,
                to_string(target->seat), host.name);
    world_.cluster.crash(victim, false);
    world_.cluster.after(Millis(2000), request);
    world_.cluster.after(Millis(3000), [this, &victim] { world_.cluster.start(victim); });
  }

  void promote_or_update(Host& host, const std::vector<AddressBook::Entry>& members, Dice& dice) {
    const ServerSet learners = host.member->configuration().learners;
    const AddressBook::Entry* target = &members[dice.number(0, 59) % members.size()];
    for (const AddressBook::Entry& entry : members) {
      if (learners.contains(entry.seat)) target = &entry;
    }
    if (dice.chance(learners.empty() ? 20 : 80)) {
      world_.note("promote {} at {}", to_string(target->seat), host.name);
      client_.send(host, {MemberChange::Kind::promote, {.id = target->id}});
    } else {
      world_.note("change the address of {} at {}", to_string(target->seat), host.name);
      const AddressBook::Entry& other = members[dice.number(0, 59) % members.size()];
      const bool conflicts = &other != target && dice.chance(15);
      const std::string url = conflicts ? other.peer_urls.at(0) : client_.new_url();
      client_.send(host, {MemberChange::Kind::update, {.peer_urls = {url}, .id = target->id}});
    }
  }

  void check_quorum(const Host& leader, ServerSet old_voters) {
    const Millis long_ago = world_.now() - certainly_down;
    if (leader.sound_since() > long_ago) return;
    const Roster& roster = leader.member->configuration().roster;
    ServerSet up;
    for (const Host& host : world_.cluster.hosts()) {
      if (host.removed || roster.holder(host.slot()).value != host.id) continue;
      if (host.member || host.changed_at > long_ago) up.add(host.slot());
    }
    const auto has_quorum = [&](ServerSet voters) {
      return 2 * (voters & up).size() > voters.size();
    };
    const ServerSet voters = leader.member->configuration().voters;
    if (has_quorum(voters) || !has_quorum(old_voters)) return;
    world_.fail(Guarantee::quorum_preservation,
                "{} changed the voters from {} to {}, of which only {} is running.", leader.name,
                to_string(old_voters), to_string(voters), to_string(voters & up));
  }

  void move_leader(Dice& dice, bool is_step) {
    Host& from = world_.leader_or_any(dice, is_step ? 90 : 100);
    const Host* to = &world_.any_host(dice);
    for (int tries = 0; to == &from && tries < 8; ++tries) to = &world_.any_host(dice);
    if (is_step) world_.note("move the leadership to {} at {}", to->name, from.name);
    world_.health.expect_transfer(from);
    const auto moved = [this](const Call&, const member::Response& response) {
      if (response.result) world_.count("leader transfers");
    };
    world_.clients.send(from, member::MoveLeaderRequest{to->id}, moved,
                        {{world_.any_caller(dice, is_step ? 20 : 0)}});
  }

  // Terms that are shorter than a lease must still use it up.
  void rotate_leaders(int times, Dice dice) {
    rotating_ = times > 0;
    if (!rotating_) return;
    move_leader(dice, /*is_step=*/false);
    world_.cluster.after(Millis(2500), [=, this] { rotate_leaders(times - 1, dice); });
  }

  CommittedMembers committed_{world_};
  MembershipClient client_{world_, committed_};
  DiskReplacement replacement_{world_, committed_, client_};
  std::optional<Interruption> interruption_;
  Dice dice_{world_.plan.seed + 1};  // for joins, which are not steps of the plan
  Host* via_ = nullptr;              // of the join in flight
  std::uint64_t via_incarnation_ = 0;
  bool joining_ = false;
  bool rotating_ = false;
};

}  // namespace

std::unique_ptr<Workload> membership_workload(World& world) {
  return std::make_unique<MembershipWorkload>(world);
}

}  // namespace raft::member_sim
