#include "raft/replica_sim/directory_run.h"

#include <algorithm>
#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/replica_sim/simulated_replicas.h"
#include "raft/storage/saved_state.h"
#include "sim/member_sim/faults.h"

namespace raft::replica_sim {
namespace {

using member_sim::any_millis;
using member_sim::Directory;

// What differs between the programs.
struct ProgramAccess {
  // Writes a command that contains the marker, and calls `acknowledged` if that succeeds.
  std::function<void(Machine&, const std::string& marker, std::function<void()> acknowledged)>
      write;
  std::function<storage::LogOwner(Machine&)> owner;
};

class DirectoryRun {
 public:
  DirectoryRun(const member_sim::Plan& plan, member_sim::Environment& cluster,
               ProgramAccess program, member_sim::Report& report, DirectoryCoverage& coverage)
      : plan_(plan),
        cluster_(cluster),
        program_(std::move(program)),
        report_(report),
        coverage_(coverage),
        dice_(plan.seed),
        all_meet_(dice_.chance(40)) {}

  void perform() {
    if (all_meet_) {
      cluster_.run_to(calm_start);
    } else {
      delay_first_starts();
    }
    schedule_faults();
    write_until(plan_.length + longest_fault);
    if (all_meet_) check_recovery();
    if (!report_.failure) check_directories();
  }

 private:
  static constexpr Millis calm_start{3000};  // enough for an election and its first heartbeats
  static constexpr Millis longest_fault{8000};

  struct Write {
    std::string marker;
    Millis sent_at;
    std::optional<Millis> acknowledged_at = {};
  };
  using Contents = std::set<const Write*>;  // the acknowledged writes in one directory

  void count(std::string_view situation, bool occurred = true) {
    coverage_[situation] += occurred ? 1 : 0;
  }
  std::size_t majority() const { return (cluster_.machines().size() / 2) + 1; }
  Machine& any_of_the_first(std::size_t count) {
    return *cluster_.machines()[dice_.number(0, count - 1)];
  }
  void at(Millis time, member_sim::Scheduler::Task task) {
    cluster_.after(std::max(time - cluster_.now(), Millis(0)), std::move(task));
  }

  // ---- the operator

  // These servers have met no peer until then, and have written nothing.
  void delay_first_starts() {
    for (std::size_t i = majority(); i < cluster_.machines().size(); ++i) {
      Machine& late = *cluster_.machines()[i];
      Directory unused;
      cluster_.swap_directory(late, unused);
      late.removed = true;
      late_.push_back(&late);
    }
  }

  void start_late_servers() {
    for (Machine* const late : std::exchange(late_, {})) {
      cluster_.note("start {} for the first time", late->name);
      late->removed = false;
      cluster_.start(*late);
    }
  }

  void schedule_faults() {
    for (const member_sim::Step& step : plan_.steps) {
      if (step.at < cluster_.now()) continue;
      at(step.at, [this, &step] {
        Dice dice(step.seed);
        member_sim::inject_fault(cluster_, plan_, step.action, dice);
      });
    }
    const auto length = static_cast<std::uint64_t>(plan_.length.count());
    for (auto mistakes = dice_.number(1, 4); mistakes > 0; --mistakes) {
      at(any_millis(dice_, 2000, length), [this] { make_mistake(); });
    }
  }

  // It does the most harm while the servers that know better are down.
  void make_mistake() {
    const std::size_t servers = cluster_.machines().size();
    Machine& victim = any_of_the_first(all_meet_ ? majority() - 1 : servers - late_.size());
    const Millis duration = any_millis(dice_, 200, longest_fault.count() / 2);
    for (Machine* const peer : cluster_.machines()) {
      if (peer == &victim || !peer->running || dice_.chance(40)) continue;
      cluster_.note("kill {} for {}", peer->name, member_sim::in_seconds(duration));
      cluster_.crash(*peer, /*power_failure=*/false);
      cluster_.after(duration, [this, peer] { cluster_.start(*peer); });
    }
    use_another_directory(victim);
    start_late_servers();
    if (!dice_.chance(50)) return;
    cluster_.after(any_millis(dice_, 200, longest_fault.count()),
                   [this, &victim] { use_first_directory(victim); });
  }

  void use_another_directory(Machine& machine) {
    std::deque<Directory>& spares = spares_[&machine];
    const bool wipes = spares.empty() || dice_.chance(50);
    if (wipes) spares.emplace_back();
    const std::size_t chosen = wipes ? spares.size() - 1 : dice_.number(0, spares.size() - 1);
    cluster_.note("restart {} with {} directory", machine.name, wipes ? "an empty" : "an earlier");
    count(wipes ? "wiped directories" : "swapped directories");
    restart_with(machine, chosen);
    cluster_.after(Millis(150), [this, &machine] { count("stopped servers", !machine.running); });
  }

  void use_first_directory(Machine& machine) {
    const auto first = first_directory_.find(&machine);
    if (first == first_directory_.end()) return cluster_.start(machine);
    cluster_.note("restart {} with its first directory", machine.name);
    restart_with(machine, first->second);
  }

  void restart_with(Machine& machine, std::size_t spare) {
    const auto [first, was_in_use] = first_directory_.try_emplace(&machine, spare);
    if (!was_in_use && first->second == spare) first_directory_.erase(first);
    cluster_.swap_directory(machine, spares_[&machine][spare]);
    cluster_.start(machine);
  }

  // ---- the client

  void write_until(Millis end) {
    while (cluster_.now() < end && !report_.failure) {
      Machine& receiver = cluster_.any_machine(dice_);
      Write& write = writes_.emplace_back(fmt::format("<{}>", writes_.size()), cluster_.now());
      if (receiver.running) {
        program_.write(receiver, write.marker,
                       [this, &write] { write.acknowledged_at = cluster_.now(); });
      }
      cluster_.run_to(cluster_.now() + any_millis(dice_, 50, 300));
    }
  }

  // ---- the checks

  void check_recovery() {
    for (Machine* const machine : cluster_.machines()) use_first_directory(*machine);
    const std::size_t before = writes_.size();
    write_until(cluster_.now() + Millis(10'000));
    const auto succeeded = [](const Write& write) { return write.acknowledged_at.has_value(); };
    const auto running = [](const Machine* machine) { return machine->running; };
    if (std::ranges::any_of(writes_ | std::views::drop(before), succeeded) &&
        std::ranges::all_of(cluster_.machines(), running)) {
      return count("clusters that recovered");
    }
    report_.fail(cluster_.now(), Guarantee::recovery,
                 "The cluster does not work again with its first directories.");
  }

  Contents contents_of(const storage::SimulatedDisk& disk, Machine& owner) {
    std::string bytes;
    const Saved saved = storage::read_saved_state(disk, program_.owner(owner), [&](auto piece) {
                          bytes += piece;
                        }).value();
    for (const Entry& entry : saved.log.entries()) bytes += entry.command.bytes();
    Contents contents;
    for (const Write& write : writes_) {
      if (write.acknowledged_at && bytes.contains(write.marker)) contents.insert(&write);
    }
    return contents;
  }

  void check_directories() {
    std::vector<Contents> directories;
    for (Machine* const machine : cluster_.machines()) {
      cluster_.crash(*machine, /*power_failure=*/false);
      directories.push_back(contents_of(machine->disk, *machine));
      for (const Directory& spare : spares_[machine]) {
        directories.push_back(contents_of(spare.disk, *machine));
      }
    }
    std::size_t acknowledged = 0;
    for (const Write& write : writes_) {
      if (!write.acknowledged_at) continue;
      ++acknowledged;
      check_write(write, directories);
    }
    const bool one_history =
        std::ranges::max(directories, {}, &Contents::size).size() == acknowledged;
    count("runs with two histories", !one_history);
    if (one_history || !all_meet_) return;
    report_.fail(cluster_.now(), Guarantee::identical_state,
                 "No directory has every acknowledged write, although all servers had met.");
  }

  // All directories that have a write must agree on the writes that preceded it.
  void check_write(const Write& write, const std::vector<Contents>& directories) {
    const auto precedes = [&](const Write* other) {
      return other->acknowledged_at < write.sent_at;
    };
    std::set<Contents> pasts;
    std::size_t copies = 0;
    for (const Contents& directory : directories) {
      if (!directory.contains(&write)) continue;
      ++copies;
      auto past = directory | std::views::filter(precedes);
      pasts.emplace(past.begin(), past.end());
    }
    if (copies < majority()) {
      report_.fail(cluster_.now(), Guarantee::exactly_once,
                   fmt::format("The acknowledged write {} has {} copies.", write.marker, copies));
    } else if (pasts.size() > 1) {
      report_.fail(cluster_.now(), Guarantee::identical_state,
                   fmt::format("The write {} is in two histories.", write.marker));
    }
  }

  const member_sim::Plan& plan_;
  member_sim::Environment& cluster_;
  ProgramAccess program_;
  member_sim::Report& report_;
  DirectoryCoverage& coverage_;
  Dice dice_;
  bool all_meet_;  // before the first mistake; only a minority then gets wrong directories

  std::vector<Machine*> late_;
  std::map<const Machine*, std::deque<Directory>> spares_;
  std::map<const Machine*, std::size_t> first_directory_;  // among the spares, unless it is in use
  std::deque<Write> writes_;
};

member_sim::Plan plan_for(std::uint64_t seed) {
  member_sim::Plan plan = member_sim::generate_plan(seed);
  plan.cluster.members = seed % 4 == 0 ? 5 : 3;
  // These limits could reject every write.
  plan.cluster.member.quota_bytes = member::Settings{}.quota_bytes;
  plan.cluster.member.max_pending_bytes = member::Settings{}.max_pending_bytes;
  return plan;
}

ProgramAccess access_to(SimulatedReplicas& cluster) {
  const auto write = [&cluster](Machine& at, const std::string& marker, const auto& acknowledged) {
    cluster.submit(*cluster.find(at.id), {.bytes = marker + " k0=0"},
                   [acknowledged](const net::Result& result) {
                     if (result) acknowledged();
                   });
  };
  return {write, [](Machine& machine) { return storage::LogOwner{first_cluster, machine.id}; }};
}

ProgramAccess access_to(member_sim::SimulatedCluster& cluster) {
  const auto write = [&cluster](Machine& at, const std::string& marker, const auto& acknowledged) {
    cluster.input(*cluster.find(at.id), [marker, acknowledged](member::Member& member) {
      member.submit(member::WriteRequest{store::Put{.key = marker, .value = marker}}, {},
                    [acknowledged](const member::Response& response) {
                      if (response.result) acknowledged();
                    });
    });
  };
  const auto owner = [&cluster](Machine& machine) {
    return storage::LogOwner{cluster.find(machine.id)->settings.book.cluster(), machine.id};
  };
  return {write, owner};
}

}  // namespace

member_sim::Report run_with_wrong_directories(Program program, std::uint64_t seed,
                                              DirectoryCoverage& coverage, bool record) {
  const member_sim::Plan plan = plan_for(seed);
  member_sim::Report report{.recording = record};
  if (program == Program::replica) {
    SimulatedReplicas cluster(plan.cluster, report);
    cluster.turn_ended = [](const Replica&, const net::Members&) {};
    DirectoryRun(plan, cluster, access_to(cluster), report, coverage).perform();
  } else {
    member_sim::SimulatedCluster cluster(plan.cluster, report);
    DirectoryRun(plan, cluster, access_to(cluster), report, coverage).perform();
  }
  return report;
}

}  // namespace raft::replica_sim
