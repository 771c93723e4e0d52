#include "raft/replica_sim/directory_mistakes.h"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/member_sim/faults.h"

namespace raft::replica_sim {
namespace {

using member_sim::any_millis;
using member_sim::Guarantee;
using Machines = std::span<Machine* const>;

constexpr Millis longest_fault{8000};
// Well within an election timeout, so that a running peer counts as reachable.
constexpr Millis longest_delay{150};

class Operator {
 public:
  Operator(const member_sim::Plan& plan, DirectoryRun& run)
      : plan_(plan), run_(run), cluster_(run.cluster()), dice_(plan.seed), order_(run.machines()) {
    for (std::size_t i = order_.size(); i > 1; --i) {
      std::swap(order_[i - 1], order_[dice_.number(0, i - 1)]);
    }
  }

  void perform(Mistake mistake) {
    switch (mistake) {
      case Mistake::before_founding:
        return start_over_before_founding();
      case Mistake::lost_directories:
        return lose_directories();
      case Mistake::late_founders:
        return lose_directory_as_founders_start();
      case Mistake::old_copies:
        return use_old_copies();
      case Mistake::old_copy_and_absent_peers:
        return use_old_copy_as_peers_return();
      case Mistake::old_copy_known_by_hearsay:
        return use_old_copy_after_peers_return();
      case Mistake::recent_copy:
        return use_recent_copy(/*of_leader=*/false);
      case Mistake::recent_copy_of_leader:
        return use_recent_copy(/*of_leader=*/true);
      case Mistake::old_copy_without_witness:
        return use_old_copy_without_witness();
      case Mistake::forgotten_machine:
        return forget_machine();
    }
  }

 private:
  // ---- the mistakes

  void start_over_before_founding() {
    Machine& last = victim();
    Directory unused;
    cluster_.swap_directory(last, unused);
    delay_messages();
    for (auto wipes = dice_.number(1, 5); wipes > 0; --wipes) {
      if (run_.write_for(any_millis(dice_, 0, 2500)) > 0) {
        run_.fail(Guarantee::exactly_once, "A write was acknowledged before all founders had met.");
      }
      Machine& founder = *order_[dice_.number(1, order_.size() - 1)];
      cluster_.note("restart {} with an empty directory", founder.name);
      Directory empty;
      cluster_.swap_directory(founder, empty);
      cluster_.start(founder);
    }
    start_in_any_order(Machines(order_).first(1));
    run_.write_for(Millis(300));
    expect_no_harm();
  }

  void lose_directories() {
    expect_all_to_write();
    schedule_mistakes([this] {
      for (Machine* const machine : order_ | std::views::drop(1)) {
        if (dice_.chance(60)) use_wrong_directory(*machine, {}, "an empty directory");
      }
    });
    expect_no_harm();
  }

  // Release 0.9 lets a majority found a cluster, so the others' numbers are unknown.
  void lose_directory_as_founders_start() {
    run_.wipe_cluster();
    const std::vector<Machine*> early = witnesses_and_victim();
    coordination::Incarnations numbers;
    for (const Machine* const founder : early) numbers.set(founder->owner(), ~founder->id);
    for (Machine* const founder : early) {
      founder->records.numbers = numbers;
      cluster_.start(*founder);
    }
    run_.expect_write_at(victim());
    delay_messages();
    cluster_.crash(victim(), /*power_failure=*/false);
    if (dice_.chance(50)) kill_for(witnesses(), any_millis(dice_, 0, 3000));
    return_with_absent_peers({}, "an empty directory");
    run_.write_for(Millis(4000));
    expect_refusal();
    for (Machine* const late : absent_peers()) run_.expect_write_at(*late);
    expect_no_harm();
  }

  void use_old_copies() {
    expect_all_to_write();
    schedule_mistakes([this] {
      const auto is_known_to_be_old = [&](const Directory& copy) {
        return std::ranges::all_of(order_ | std::views::drop(1), [&](const Machine* peer) {
          return copy.records.own_starts.lacks(peer->records.peer_starts.of(victim().owner()));
        });
      };
      const auto old = std::ranges::find_if(copies_, is_known_to_be_old);
      if (old != copies_.end()) use_wrong_directory(victim(), *old, "an old copy");
    });
    expect_no_harm();
  }

  void use_old_copy_as_peers_return() {
    const Directory copy = copy_and_restart_while_peers_are_absent();
    // After a restart, a witness knows only what it has stored.
    kill_for(witnesses(), Millis(0));
    return_with_absent_peers(copy, "an old copy");
    run_.write_for(Millis(4000));
    expect_refusal();
    expect_no_harm();
  }

  void use_old_copy_after_peers_return() {
    const Directory copy = copy_and_restart_while_peers_are_absent();
    start_in_any_order(absent_peers());
    run_.write_for(Millis(1000));
    kill_for(witnesses(), Millis(5000));
    use_wrong_directory(victim(), copy, "an old copy");
    run_.write_for(Millis(4000));
    expect_refusal();
    expect_no_harm();
  }

  void use_recent_copy(bool of_leader) {
    expect_all_to_write();
    const auto victim_or_witness = of_leader ? order_.begin() : order_.end() - 1;
    std::ranges::iter_swap(std::ranges::find(order_, cluster_.leader()), victim_or_witness);
    kill(absent_peers());
    const Directory copy = copy_of(victim());
    run_.expect_write_at(victim());
    if (of_leader) run_.write_for(Millis(1000));  // until it has announced its progress
    cluster_.crash(victim(), /*power_failure=*/false);
    delay_messages();
    run_.write_for(any_millis(dice_, 0, 3000));  // the leader may step down
    return_with_absent_peers(copy, "a recent copy");
    run_.write_for(Millis(4000));
    expect_refusal();
    // The copy stays refused, although the witnesses' knowledge ends with their processes.
    kill_for(witnesses(), Millis(4000));
    cluster_.start(victim());
    run_.write_for(Millis(3000));
    expect_refusal();
    expect_no_harm();
  }

  void use_old_copy_without_witness() {
    const Directory copy = copy_and_restart_while_peers_are_absent();
    kill_for(witnesses(), any_millis(dice_, 0, 5000));
    return_with_absent_peers(copy, "an old copy");
    run_.write_for(Millis(7000));
    run_.start_with_own_directory(victim());
    run_.write_for(Millis(5000));
    if (victim().records.refused_by != 0) {
      run_.fail(Guarantee::recovery, victim().name + "'s own directory can never start again.");
    }
    run_.check_directories();
  }

  void forget_machine() {
    expect_all_to_write();
    const auto position = std::ranges::find(run_.machines(), &victim()) - run_.machines().begin();
    const Directory forgotten = run_.wipe_cluster().at(static_cast<std::size_t>(position));
    delay_messages();
    start_in_any_order(order_);
    expect_all_to_write();
    use_wrong_directory(victim(), forgotten, "its directory of the earlier cluster");
    for (Machine* const peer : order_ | std::views::drop(1)) {
      run_.write_for(any_millis(dice_, 0, 1500));
      kill_for({&peer, 1}, any_millis(dice_, 0, 500));
      run_.expect_write_at(*peer);
    }
    expect_no_harm();
  }

  // ---- their parts

  // The victim and the witnesses are a bare majority, and so are the victim and the absent peers.
  Machine& victim() { return *order_.front(); }
  Machines absent_peers() const { return Machines(order_).subspan(1, order_.size() / 2); }
  Machines witnesses() const { return Machines(order_).last(order_.size() / 2); }
  std::vector<Machine*> witnesses_and_victim() {
    std::vector<Machine*> majority(witnesses().begin(), witnesses().end());
    majority.push_back(&victim());
    return majority;
  }

  void kill(Machines machines) {
    for (Machine* const machine : machines) {
      cluster_.note("kill {}", machine->name);
      cluster_.crash(*machine, /*power_failure=*/dice_.chance(50));
    }
  }
  void kill_for(Machines machines, Millis duration) {
    kill(machines);
    for (Machine* const machine : machines) {
      cluster_.after(duration, [this, machine] { cluster_.start(*machine); });
    }
  }
  void start_in_any_order(Machines machines) {
    for (Machine* const machine : machines) {
      cluster_.after(any_millis(dice_, 0, 300), [this, machine] { cluster_.start(*machine); });
    }
  }
  void delay_messages() {
    cluster_.degrade({.duplicated = 10, .delayed = 50, .max_delay = longest_delay}, Millis(6000));
  }

  // As a snapshot of its volume would be.
  Directory copy_of(const Machine& machine) {
    Directory copy{machine.disk, machine.records};
    Random random(dice_.number(0, UINT32_MAX));
    copy.disk.crash(random);
    return copy;
  }

  Directory copy_and_restart_while_peers_are_absent() {
    expect_all_to_write();
    cluster_.crash(victim(), /*power_failure=*/false);
    kill(absent_peers());
    Directory copy = copy_of(victim());
    for (auto restarts = dice_.number(1, 3); restarts > 0; --restarts) {
      cluster_.start(victim());
      run_.expect_write_at(victim());
      cluster_.crash(victim(), /*power_failure=*/false);
    }
    delay_messages();
    return copy;
  }

  void use_wrong_directory(Machine& machine, Directory directory, std::string_view what) {
    cluster_.note("restart {} with {}", machine.name, what);
    if (!wrong_.contains(&machine)) expect_no_refusal(machine);
    wrong_.insert(&machine);
    run_.start_with(machine, std::move(directory));
  }
  void use_own_directory(Machine& machine) {
    if (wrong_.erase(&machine) > 0) excused_[&machine] = machine.refusals;
    run_.start_with_own_directory(machine);
  }
  void return_with_absent_peers(const Directory& directory, std::string_view what) {
    start_in_any_order(absent_peers());
    cluster_.after(any_millis(dice_, 0, 300),
                   [this, directory, what] { use_wrong_directory(victim(), directory, what); });
  }

  // Runs the plan's faults. A mistake does the most harm while servers that know better are down.
  void schedule_mistakes(const std::function<void()>& mistake) {
    for (const member_sim::Step& step : plan_.steps) {
      if (step.at < cluster_.now()) continue;
      cluster_.after(step.at - cluster_.now(), [this, &step] {
        Dice dice(step.seed);
        member_sim::inject_fault(cluster_, plan_, step.action, dice);
      });
    }
    while (cluster_.now() < plan_.length) {
      copies_.push_front(copy_of(victim()));
      kill_for(Machines(order_).first(1), any_millis(dice_, 0, 300));
      if (!write_or_fail(any_millis(dice_, 500, 3000))) return;
      for (Machine* const& machine : order_) {
        if (dice_.chance(40)) kill_for({&machine, 1}, any_millis(dice_, 200, 4000));
      }
      mistake();
      if (!write_or_fail(any_millis(dice_, 200, 4000))) return;
      for (Machine* const machine : order_) use_own_directory(*machine);
    }
    run_.write_for(longest_fault);
  }
  // Time stands still once the run has failed.
  bool write_or_fail(Millis duration) {
    const Millis end = cluster_.now() + duration;
    run_.write_for(duration);
    return cluster_.now() >= end;
  }

  // ---- the checks

  void expect_all_to_write() {
    for (Machine* const machine : order_) run_.expect_write_at(*machine);
  }
  void expect_refusal() {
    if (!victim().running && victim().refusals > 0) return;
    run_.fail(Guarantee::exactly_once, victim().name + " runs with the wrong directory.");
  }
  void expect_no_refusal(const Machine& machine) {
    if (machine.refusals == excused_[&machine]) return;
    run_.fail(Guarantee::recovery, machine.name + " was refused with its own directory.");
  }
  void expect_no_harm() {
    for (Machine* const machine : order_) use_own_directory(*machine);
    expect_all_to_write();
    for (const Machine* const machine : order_) expect_no_refusal(*machine);
    if (run_.check_directories()) return;
    run_.fail(Guarantee::identical_state, "No directory has every acknowledged write.");
  }

  const member_sim::Plan& plan_;
  DirectoryRun& run_;
  member_sim::Environment& cluster_;
  Dice dice_;
  std::vector<Machine*> order_;
  std::deque<Directory> copies_;                // of the victim's directory, newest first
  std::set<const Machine*> wrong_;              // those that have a wrong directory now
  std::map<const Machine*, unsigned> excused_;  // refusals while they had one
};

member_sim::Plan plan_for(std::uint64_t seed) {
  member_sim::Plan plan = member_sim::generate_plan(seed);
  plan.cluster.members = seed % 4 == 0 ? 5 : 3;
  // These limits could reject every write.
  plan.cluster.member.quota_bytes = member::Settings{}.quota_bytes;
  plan.cluster.member.max_pending_bytes = member::Settings{}.max_pending_bytes;
  return plan;
}

}  // namespace

member_sim::Report run_with_mistake(Program program, Mistake mistake, std::uint64_t seed,
                                    bool record) {
  const member_sim::Plan plan = plan_for(seed);
  member_sim::Report report{.recording = record};
  DirectoryRun run(program, plan, report);
  Operator(plan, run).perform(mistake);
  return report;
}

}  // namespace raft::replica_sim
