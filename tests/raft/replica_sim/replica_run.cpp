#include "raft/replica_sim/replica_run.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/linearizability/linearizability.h"
#include "raft/replica/replica_membership.h"
#include "raft/replica_sim/simulated_replicas.h"
#include "sim/member_sim/faults.h"

namespace raft::replica_sim {
namespace {

using member_sim::Action;
using member_sim::any_millis;
using net::ReplicaId;
using Kind = net::Request::Kind;

constexpr Millis poll_interval{100};
constexpr Millis max_recovery{40'000};
constexpr Millis max_message_delay{3100};
constexpr Millis certainly_down{1500};  // no probe can have reached a replica since
constexpr Millis max_hand_over{300};    // half of the shortest election timeout

// Every second seed has state machines that take time. These limits let a few commands reach them.
const net::Pacing tight_pacing{
    .max_queue_time = Millis(20), .max_backlog_bytes = 400, .chunk_bytes = 300};

bool is_rejected(const net::Result& result) {
  return !result && result.error().kind == net::Error::Kind::rejected;
}

std::string describe(const net::Result& result) {
  if (result) return "'" + *result + "'";
  return (is_rejected(result) ? "rejected: " : "unknown: ") + result.error().message;
}

class Run {
 public:
  Run(const member_sim::Plan& plan, member_sim::Report& report)
      : plan_(plan),
        report_(report),
        cluster_(plan.cluster, report, Millis(plan.seed % 2 * (plan.seed % 30)), tight_pacing),
        dice_(plan.seed) {
    cluster_.authenticates = plan.seed % 4 < 2;
    for (const Machine* const founder : cluster_.machines()) added_.insert(founder->id);
    cluster_.turn_ended = [this](Replica& replica, const net::Members& before) {
      replica.blocks = replica.id % 2 == 0;
      // Slow snapshots are a fault: a leader that is removed during one leaves outcomes unknown.
      replica.snapshot_time = replica.restore_time =
          must_succeed_ ? Millis(0) : 10 * replica.max_call_time;
      if (replica.members() != before) members_changed(replica, before);
    };
  }

  void perform() {
    for (const member_sim::Step& step : plan_.steps) {
      run_to(step.at);
      if (report_.failure) return;
      Dice dice(step.seed);
      member_sim::inject_fault(cluster_, plan_, step.action, dice);
      if (step.action < Action::crash) act(step.action, dice);
    }
    run_to(plan_.length + max_message_delay);
    if (!recover()) return;
    must_succeed_ = true;
    for (Replica* const replica : members()) {
      write(*replica, "k0=last");
      read(*replica, "k1");
    }
    if (!recover()) return;
    check_hand_over();
    if (!recover()) return;
    check_members();
    check_history();
  }

 private:
  struct Call {
    KeyOperation operation;
    std::string command = {};  // empty for a read
    bool rejected = false;
  };
  // A fault that waits for this leader to append a configuration.
  struct Interruption {
    const Replica* leader;
    Millis until;
    Dice dice;
  };

  template <class... Arguments>
  void fail(Guarantee guarantee, fmt::format_string<Arguments...> text, Arguments&&... arguments) {
    report_.fail(cluster_.now(), guarantee,
                 fmt::format(text, std::forward<Arguments>(arguments)...));
  }
  void count(member_sim::Counter counter) { ++report_.coverage[counter]; }

  // According to the leader, if there is one.
  std::vector<Replica*> members() {
    const Replica* const leader = cluster_.leader();
    return leader != nullptr ? members_known_to(*leader) : std::vector<Replica*>{};
  }
  std::vector<Replica*> members_known_to(const Replica& replica) {
    std::vector<Replica*> replicas;
    for (const auto& [id, address] : replica.members()) replicas.push_back(cluster_.find(id));
    return replicas;
  }
  // Mostly a member.
  Replica& any_replica(Dice& dice) {
    const std::vector<Replica*> all = members();
    if (all.empty() || dice.chance(15)) return *cluster_.find(cluster_.any_machine(dice).id);
    return *all[dice.number(0, all.size() - 1)];
  }

  // ---- clients

  void act(Action action, Dice& dice) {
    Replica& at = any_replica(dice);
    if (!at.running) return;
    const std::string key = fmt::format("k{}", dice.number(0, plan_.keys - 1));
    switch (action) {
      case Action::put:
        return write(at, fmt::format("{}={}", key, calls_.size()));
      case Action::delete_keys:
        return write(at, "del " + key);
      case Action::transaction:
        return write(at, fmt::format("cas {} nothing {}", key, calls_.size()));
      case Action::read:
        return read(at, key);
      case Action::add_member:
        return add(at, dice);
      case Action::remove_member:
        return remove(at, any_replica(dice));
      case Action::move_leader:
        return remove(at, *cluster_.find(cluster_.leader_or_any(dice, 100).id));
      case Action::change_member:
        return move(at);
      case Action::interrupt_change:
        return interrupt_change(dice);
      default:  // only raftd has the others
        if (dice.chance(3)) add(at, dice);
    }
  }

  void submit(Replica& at, const std::string& text, net::Request request, Replica::Callback done) {
    cluster_.note("{} at {}", text, at.name);
    ++in_flight_;
    const auto finish = [this, &at, text, done = std::move(done)](const net::Result& result) {
      cluster_.note("{} at {}: {}", text, at.name, describe(result));
      --in_flight_;
      if (must_succeed_ && !result) {
        fail(Guarantee::availability, "Without any fault, '{}' at {} was {}.", text, at.name,
             describe(result));
      }
      done(result);
    };
    cluster_.submit(at, std::move(request), finish);
  }

  void call(Replica& at, const std::string& text, const net::Request& request) {
    Call& call = calls_.emplace_back(Call{parse_command(text)});
    call.operation.client = static_cast<std::uint32_t>(calls_.size());
    call.operation.called = ++events_;
    if (request.kind == Kind::propose) call.command = request.bytes;
    submit(at, text, request, [this, &call](const net::Result& result) {
      call.rejected = is_rejected(result);
      if (!result) return;
      call.operation.returned = ++events_;
      call.operation.result = *result;
    });
  }
  void write(Replica& at, const std::string& text) {
    call(at, text, {.kind = Kind::propose, .bytes = fmt::format("#{} {}", calls_.size(), text)});
  }
  void read(Replica& at, const std::string& key) {
    call(at, "get " + key, {.kind = Kind::read, .bytes = key});
  }

  void check_history() {
    const std::set<std::string> applied(cluster_.log().begin(), cluster_.log().end());
    std::vector<KeyOperation> history;
    for (const auto& [operation, command, rejected] : calls_) {
      const bool was_applied = applied.contains(command);
      if (operation.returned || was_applied) history.push_back(operation);
      if (command.empty()) {
        if (operation.returned) count("linearizable reads");
      } else if (operation.returned) {
        count("writes acknowledged");
        if (!was_applied) fail(Guarantee::exactly_once, "'{}' was acknowledged and lost.", command);
      } else if (rejected) {
        count("writes rejected");
        if (was_applied) fail(Guarantee::exactly_once, "'{}' was rejected and applied.", command);
      } else {
        count("ambiguous writes");
        if (was_applied) count("ambiguous writes applied");
      }
    }
    // Callbacks wait behind a machine that hangs, so many operations can overlap.
    const Linearizability found = check_linearizability(history, 50 * usual_search_limit);
    if (found.verdict == Verdict::linearizable) return;
    fail(Guarantee::strict_serializability, "{}", explanation(found));
  }

  // ---- the operator

  // Most IDs share their slot with an earlier one.
  void add(Replica& at, Dice& dice) {
    std::set<ServerId> used;
    for (const auto& [id, address] : at.members()) used.insert(net::slot_of(id));
    if (used.size() >= 6 || cluster_.machines().size() >= 12) return;
    ReplicaId id = 1;
    while (used.contains(net::slot_of(id))) ++id;
    id += ServerId::highest * (cluster_.machines().size() + dice.number(0, 3));
    if (cluster_.find(id) != nullptr) return;
    Replica& added = cluster_.join(id);
    change(at, "add " + added.name, {Kind::add_member, id, added.url},
           [this, &added](const net::Result& result) {
             if (result) count("members added");
             if (result) added_.insert(added.id);
             if (is_rejected(result)) retire(added);
           });
  }

  void remove(Replica& at, Replica& target) {
    ++removals_[target.id];
    change(at, "remove " + target.name, {Kind::remove_member, target.id},
           [this, &target, led = target.leads()](const net::Result& result) {
             if (is_rejected(result)) --removals_[target.id];
             if (!result) return;
             count("members removed");
             if (led) count("leaders removed");
             retire(target);
           });
  }

  void change(Replica& at, const std::string& text, net::Request request, Replica::Callback done) {
    ++changes_in_flight_;
    submit(at, text, std::move(request), [this, done = std::move(done)](const net::Result& result) {
      --changes_in_flight_;
      done(result);
    });
  }

  // It must not be a member. The operator sometimes forgets to stop it.
  void retire(Replica& replica) {
    retired_.insert(replica.id);
    if (dice_.chance(30)) return;
    cluster_.after(any_millis(dice_, 0, 1500), [this, &replica] {
      cluster_.crash(replica, false);
      replica.removed = true;
    });
  }

  // Each replica moves at most once, and only while all members agree on the addresses.
  void move(Replica& replica) {
    const std::vector<Replica*> all = members();
    const auto agrees = [&](const Replica* other) { return other->members() == replica.members(); };
    if (moving_ != nullptr || changes_in_flight_ > 0 || replica.url.starts_with("moved") ||
        std::ranges::count(all, &replica) == 0 || !std::ranges::all_of(all, agrees)) {
      return;
    }
    cluster_.note("restart {} at another address", replica.name);
    cluster_.move(replica, "moved-" + replica.url);
    moving_ = &replica;
  }

  void announce_move() {
    if (moving_ == nullptr || changes_in_flight_ > 0) return;
    std::vector<Replica*> all = members();
    // The cluster may need the moved replica for a majority.
    if (all.empty()) all = members_known_to(*moving_);
    if (all.empty()) return;
    Replica& at = *all[moves_announced_++ % all.size()];  // in turn, as one may be unable to help
    if (std::ranges::count(all, moving_) == 0) moving_ = nullptr;
    if (moving_ == nullptr || !at.running) return;
    change(at, "move " + moving_->name, {Kind::add_member, moving_->id, moving_->url},
           [this](const net::Result& result) { moving_ = result ? nullptr : moving_; });
  }

  // Random faults rarely hit the few milliseconds in which a change is uncommitted.
  void interrupt_change(Dice& dice) {
    Replica* const leader = cluster_.leader();
    const Millis until = cluster_.now() + any_millis(dice, 1500, 4000);
    if (leader == nullptr || until > plan_.length) return;
    if (dice.chance(60)) {
      add(*leader, dice);
    } else {
      remove(*leader, any_replica(dice));
    }
    interruption_ = {leader, until, dice};
  }

  void cut_off(const Replica& leader, Millis duration, Dice dice) {
    cluster_.note("cut off {} for {}", leader.name, member_sim::in_seconds(duration));
    // The entry may still reach one replica, which then has to discard it too, or commits it.
    const Machine* const spared = dice.chance(30) ? &cluster_.any_machine(dice) : nullptr;
    const bool both_ways = dice.chance(70);
    for (const Machine* const other : cluster_.machines()) {
      if (other != spared) cluster_.cut(leader, *other, duration);
      if (both_ways) cluster_.cut(*other, leader, duration);
    }
    // The next leader gives the same slot to another replica.
    cluster_.after(Millis(1400), [this, dice]() mutable {
      if (Replica* const next = cluster_.leader()) add(*next, dice);
    });
  }

  void members_changed(Replica& replica, const net::Members& before) {
    if (const auto earlier = before_interruption_.extract(replica.id)) {
      if (earlier.mapped() == replica.members()) count("membership changes overwritten");
    }
    if (!replica.leads()) return;
    check_quorum(replica, before);
    if (!interruption_ || interruption_->leader != &replica) return;
    const Interruption interruption = *std::exchange(interruption_, std::nullopt);
    if (cluster_.now() >= interruption.until) return;
    before_interruption_[replica.id] = before;
    cut_off(replica, interruption.until - cluster_.now(), interruption.dice);
  }

  void check_quorum(const Replica& leader, const net::Members& before) {
    const Millis long_ago = cluster_.now() - certainly_down;
    const auto has_quorum = [&](const net::Members& voters) {
      const auto up = std::ranges::count_if(voters, [&](const auto& voter) {
        const Replica* const replica = cluster_.find(voter.first);
        return replica->running || replica->changed_at > long_ago;
      });
      return 2 * static_cast<std::size_t>(up) > voters.size();
    };
    // An addition can wait for longer, until the new replica has caught up.
    if (leader.sound_since() > long_ago || leader.members().size() > before.size()) return;
    if (has_quorum(leader.members()) || !has_quorum(before)) return;
    fail(Guarantee::quorum_preservation, "{} left the running members without a quorum.",
         leader.name);
  }

  void check_members() {
    const net::Members present = cluster_.leader()->members();
    for (const ReplicaId id : retired_) {
      if (!present.contains(id)) continue;
      fail(Guarantee::membership_results, "Replica {} was removed or rejected, but is a member.",
           id);
    }
    for (const ReplicaId id : added_) {
      if (present.contains(id) || removals_[id] > 0) continue;
      fail(Guarantee::membership_results, "Replica {} is gone, and was not removed.", id);
    }
  }

  // ---- liveness

  void run_to(Millis time) {
    for (; next_poll_ <= time && !report_.failure; next_poll_ += poll_interval) {
      cluster_.run_to(next_poll_);
      announce_move();
    }
    cluster_.run_to(time);
  }

  std::optional<std::string> unfinished() {
    const Replica* const leader = cluster_.leader();
    if (leader == nullptr) return "there is no leader";
    if (in_flight_ > 0 || moving_ != nullptr) return "a request has not finished";
    const net::ReplicaStatus expected = leader->core->status();
    for (const Replica* const replica : members()) {
      if (!replica->running) return replica->name + " is a member, although it was stopped";
      const net::ReplicaStatus status = replica->core->status();
      if (status.leader != expected.leader || status.members != expected.members ||
          status.applied_index != expected.applied_index) {
        return replica->name + " does not follow the leader";
      }
    }
    return std::nullopt;
  }

  // The cluster must stay settled for a second, because a change can outlive its request.
  bool recover() {
    const Millis deadline = cluster_.now() + max_recovery;
    for (int settled = 0; settled < 10 && !report_.failure;) {
      run_to(next_poll_);
      cluster_.update_stale_options();
      const auto what = unfinished();
      settled = what ? 0 : settled + 1;
      if (what && cluster_.now() >= deadline) {
        fail(Guarantee::recovery, "Long after the last fault, {}.", *what);
      }
    }
    return !report_.failure;
  }

  // The leader is removed while the others take writes.
  void check_hand_over() {
    std::vector<Replica*> others = members();
    if (others.size() < 2) return;
    Replica& leader = *cluster_.leader();
    remove(*others[dice_.number(0, others.size() - 1)], leader);
    std::erase(others, &leader);
    constexpr Millis step{20};
    Millis without_leader{0};
    for (std::size_t i = 0; i < 60; ++i) {
      if (i % 3 == 0) write(*others[i / 3 % others.size()], fmt::format("k0={}", calls_.size()));
      run_to(cluster_.now() + step);
      if (cluster_.leader() == nullptr) without_leader += step;
    }
    if (without_leader <= max_hand_over) return;
    fail(Guarantee::availability, "The removal of {} left the cluster without a leader for {}.",
         leader.name, member_sim::in_seconds(without_leader));
  }

  const member_sim::Plan& plan_;
  member_sim::Report& report_;
  SimulatedReplicas cluster_;
  Dice dice_;  // for what is not a step of the plan
  Millis next_poll_ = poll_interval;
  bool must_succeed_ = false;

  std::deque<Call> calls_;
  std::int64_t events_ = 0;  // the history's clock
  int in_flight_ = 0;

  int changes_in_flight_ = 0;
  std::set<ReplicaId> added_;          // the founders, and acknowledged additions
  std::set<ReplicaId> retired_;        // acknowledged removals, and rejected additions
  std::map<ReplicaId, int> removals_;  // that may have succeeded
  Replica* moving_ = nullptr;          // until its new address is acknowledged
  std::size_t moves_announced_ = 0;
  std::optional<Interruption> interruption_;
  std::map<ReplicaId, net::Members> before_interruption_;
};

}  // namespace

member_sim::Report run_plan(const member_sim::Plan& plan, bool record) {
  member_sim::Report report{.recording = record};
  Run(plan, report).perform();
  return report;
}

}  // namespace raft::replica_sim
