#include "raft/replica_sim/recovery_run.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "raft/directory/incarnations_file.h"
#include "raft/directory/recovery_plan.h"
#include "raft/replica_sim/simulated_replicas.h"
#include "raft/storage/recovery.h"
#include "raft/storage/snapshot_recovery.h"
#include "raft/storage/whole_file.h"
#include "sim/member_sim/faults.h"

namespace raft::replica_sim {
namespace {

using member_sim::Action;
using member_sim::any_millis;
using storage::SimulatedDisk;
using Kind = net::Request::Kind;

// Performs the operations, or as many as `budget` allows. Returns false if one fails.
bool perform_up_to(const std::vector<storage::DiskWork>& works, SimulatedDisk& disk,
                   std::size_t& budget) {
  for (const storage::DiskWork& work : works) {
    if (budget == 0) break;
    --budget;
    disk.ask(storage::DiskOperations{{.work = work}});
    if (disk.perform_next().value().error) return false;
  }
  return true;
}

class RecoveryRun {
 public:
  RecoveryRun(const member_sim::Plan& plan, member_sim::Report& report, RecoveryCoverage& coverage)
      : plan_(plan),
        report_(report),
        coverage_(coverage),
        cluster_(plan.cluster, report, Millis(plan.seed % 2 * (plan.seed % 10))),
        dice_(plan.seed) {
    cluster_.turn_ended = [this](const Replica& replica, const net::Members&) {
      check_no_former_members(replica);
    };
  }

  void perform() {
    const std::size_t disaster = dice_.number(plan_.steps.size() / 4, plan_.steps.size() - 1);
    for (std::size_t i = 0; i < plan_.steps.size() && !report_.failure; ++i) {
      const member_sim::Step& step = plan_.steps[i];
      if (step.at >= cluster_.now()) perform(step);
      if (i == disaster && !lose_majority_and_recover()) return;
    }
    cluster_.run_to(std::max(cluster_.now(), plan_.length) + Millis(3100));  // the longest delay
    if (!report_.failure) check_new_cluster();
    if (!report_.failure) check_former_peer_cannot_be_added();
  }

 private:
  void fail(Guarantee guarantee, std::string text) {
    report_.fail(cluster_.now(), guarantee, std::move(text));
  }
  void count(std::string_view situation, bool occurred = true) {
    coverage_[situation] += occurred ? 1 : 0;
  }
  void run_for(Millis duration) { cluster_.run_to(cluster_.now() + duration); }
  Replica& replica_of(const Machine& machine) { return *cluster_.find(machine.id); }

  // ---- the workload, in both clusters

  void perform(const member_sim::Step& step) {
    cluster_.run_to(step.at);
    Dice dice(step.seed);
    member_sim::inject_fault(cluster_, plan_, step.action, dice);
    if (step.action < Action::crash) act(dice, 6);
  }

  void act(Dice& dice, unsigned percent_changes) {
    Replica& at = replica_of(cluster_.leader_or_any(dice, 50));
    if (!at.running) return;
    net::Request request = new_write();
    if (dice.chance(percent_changes)) {
      const bool adds = cluster_.machines().size() < 9 && dice.chance(60);
      request = adds ? addition_of(new_replica(at.cluster))
                     : net::Request{Kind::remove_member, cluster_.any_machine(dice).id};
    }
    cluster_.note("request '{}' for member {} at {}", request.bytes, request.member, at.name);
    cluster_.submit(at, std::move(request), [](const net::Result&) {});
  }

  net::Request new_write() { return {.bytes = fmt::format("#{0} k0={0}", ++writes_)}; }
  Replica& new_replica(std::uint64_t cluster) {
    return cluster_.join(cluster_.machines().size() + 1, cluster);
  }
  static net::Request addition_of(const Replica& replica) {
    return {Kind::add_member, replica.id, replica.url};
  }

  // ---- the disaster

  // Returns false if the run has ended.
  bool lose_majority_and_recover() {
    Replica& survivor = replica_of(cluster_.leader_or_any(dice_, 30));
    for (auto burst = dice_.number(0, 6); burst > 0; --burst) {
      act(dice_, 25);
      run_for(any_millis(dice_, 0, 15));
    }
    cluster_.note("lose every replica but {}", survivor.name);
    for (Machine* const peer : cluster_.machines()) {
      if (peer == &survivor) continue;
      cluster_.crash(*peer, true);
      cluster_.after(any_millis(dice_, 0, 3000), [this, peer] { cluster_.start(*peer); });
    }
    if (survivor.running && dice_.chance(70)) begin_large_write(survivor);
    const std::uint64_t applied = survivor.core ? survivor.core->status().applied_index : 0;
    count("survivors that were not voters",
          survivor.running && !survivor.members().contains(survivor.id));
    cluster_.crash(survivor, dice_.chance(70));
    if (report_.failure) return false;

    const LogIndex last = read_expected_commands(survivor);
    if (last.value < applied) fail(Guarantee::recovery, "The survivor lost applied entries.");
    return recover(survivor, last);
  }

  // A power failure can tear a batch only if it has several sectors, and only during its sync.
  void begin_large_write(Replica& at) {
    net::Request request = new_write();
    request.bytes.append(1500, '0');
    cluster_.submit(at, std::move(request), [](const net::Result&) {});
    const bool until_sync = dice_.chance(60);
    for (int i = 0; i < 20 && (!until_sync || at.disk.idle()); ++i) run_for(Millis(1));
  }

  // Returns the index of the survivor's last entry.
  LogIndex read_expected_commands(const Replica& survivor) {
    const storage::LogOwner owner{survivor.cluster, survivor.id};
    std::string state;
    const auto append = [&](std::string_view piece) { state += piece; };
    const LogPosition snapshot =
        storage::recover_snapshot(survivor.disk, owner, append).value().snapshot.last;
    for (const auto line : std::views::split(state, '\n')) {
      if (!line.empty()) expected_.emplace_back(std::string_view(line));
    }
    const storage::Recovered found = storage::recover(survivor.disk, {.owner = owner}).value();
    const Log& log = found.saved.log;
    const bool continues = log.holds(snapshot);
    const auto entries = continues ? log.from(snapshot.index.next()) : std::span<const Entry>();
    for (const Entry& entry : entries) {
      if (entry.kind == EntryKind::command) expected_.emplace_back(entry.command.bytes());
      count("configuration entries", entry.kind == EntryKind::configuration);
    }
    count("survivors that had joined", survivor.initial.voters.empty());
    count("survivors without a snapshot", snapshot == LogPosition{} && !entries.empty());
    count("survivors with only a snapshot", snapshot != LogPosition{} && entries.empty());
    count("survivors with a torn tail", found.torn.has_value());
    count("survivors with commands that no replica had applied",
          expected_.size() > cluster_.log(survivor.cluster).size());
    return snapshot.index.after(entries.size());
  }

  bool recover(Replica& survivor, LogIndex last) {
    SimulatedDisk old_root;
    std::size_t unlimited = SIZE_MAX;
    const std::string identity =
        net::encode_identity({{survivor.cluster, survivor.id}, survivor.initial});
    perform_up_to(storage::replace_whole_file(net::replica_file, identity, {}), old_root,
                  unlimited);
    if (dice_.chance(30)) survivor.url = "moved-" + survivor.url;
    const net::ReplicaOptions options{.id = survivor.id,
                                      .members = {{survivor.id, survivor.url}},
                                      .directory = "new",
                                      .cluster_name = "new"};
    const auto read = net::read_survivor({"old", &old_root, &survivor.disk}, options);
    if (read.has_value() == (last == LogIndex{})) {
      fail(Guarantee::recovery, read ? "An empty log was recovered." : read.error());
    }
    if (!read) return false;

    for (auto crashes = dice_.number(0, 3); crashes > 0; --crashes) {
      write_directory(*read, /*interrupt=*/true);
      check_interrupted_directory();
    }
    write_directory(*read, /*interrupt=*/false);
    cut_power();
    const auto stored = net::read_identity(target());
    if (!stored || !stored->has_value()) fail(Guarantee::recovery, "The recovery was not durable.");
    if (report_.failure) return false;

    count("recoveries");
    const net::ReplicaIdentity& recovered = stored->value();
    new_cluster_ = survivor.cluster = recovered.owner.cluster;
    survivor.initial = recovered.initial;
    survivor.disk = log_;
    survivor.records = {.numbers = net::read_incarnations(root_).value()};
    if (!survivor.records.numbers.find(net::Incarnations::origin)) {
      fail(Guarantee::recovery, "There is no origin.");
    }
    cluster_.start(survivor);
    return true;
  }

  net::DirectoryView target() const { return {"new", &root_, &log_}; }

  void cut_power() {
    Random random(dice_.number(0, UINT32_MAX));
    root_.crash(random);
    log_.crash(random);
  }

  void write_directory(const net::Survivor& survivor, bool interrupt) {
    const auto plan = net::plan_recovery(survivor, target(),
                                         {.owner = survivor.identity.owner,
                                          .segment_size = plan_.cluster.member.log.segment_size,
                                          .salt = dice_.number(0, UINT32_MAX)});
    if (!plan) return fail(Guarantee::recovery, plan.error());
    count("calls that found the recovery finished", plan->copy.empty());
    const std::size_t total = plan->begin.size() + plan->copy.size() + plan->commit.size();
    // A uniform choice would rarely end between the last rename and its sync.
    const std::size_t earliest = dice_.chance(30) ? total - 1 : 0;
    std::size_t budget = interrupt ? dice_.number(earliest, total) : total;
    cluster_.note("perform {} of the recovery's {} disk operations", budget, total);
    if (!perform_up_to(plan->begin, root_, budget) || !perform_up_to(plan->copy, log_, budget) ||
        !perform_up_to(plan->commit, root_, budget)) {
      fail(Guarantee::recovery, "A disk operation of the recovery failed.");
    }
    if (interrupt && dice_.chance(70)) cut_power();  // otherwise only the process is killed
  }

  // If a replica can start here, the next call changes nothing, and the run checks its state.
  void check_interrupted_directory() {
    const auto identity = net::read_identity(target());
    count("unfinished directories rejected", !identity);
    if (!identity || identity->has_value()) return;
    if (root_.list()->empty() && log_.list()->empty()) return;
    fail(Guarantee::recovery, "An unfinished directory would start as a new replica.");
  }

  // ---- the new cluster

  void check_no_former_members(const Replica& replica) {
    if (replica.cluster != new_cluster_) return;
    const auto is_former = [&](const auto& peer) {
      return cluster_.find(peer.first)->cluster != new_cluster_;
    };
    if (std::ranges::any_of(replica.members(), is_former) ||
        std::ranges::any_of(replica.routes, is_former)) {
      fail(Guarantee::membership_results, replica.name + " has a peer from the old cluster.");
    }
  }

  Replica* new_leader() {
    for (const Machine* const machine : cluster_.machines()) {
      Replica& replica = replica_of(*machine);
      if (replica.cluster == new_cluster_ && replica.leads()) return &replica;
    }
    return nullptr;
  }

  // Repeats the request until it succeeds, at `at` or else at the leader.
  bool insist(Replica* at, const net::Request& request) {
    const Millis deadline = cluster_.now() + Millis(60'000);
    const auto succeeded = std::make_shared<std::optional<bool>>(false);
    while (*succeeded != true && !report_.failure) {
      Replica* const receiver = at != nullptr ? at : new_leader();
      if (*succeeded == false && receiver != nullptr && receiver->running) {
        succeeded->reset();
        cluster_.submit(*receiver, request, [succeeded](const net::Result& result) {
          *succeeded = result.has_value();
        });
      }
      run_for(Millis(50));
      if (cluster_.now() > deadline) fail(Guarantee::recovery, "The new cluster is unavailable.");
    }
    return !report_.failure;
  }

  // The cluster compares each command that a member applies with the log at that position, and a
  // member responds to a read only when it has applied all of them.
  void check_new_cluster() {
    Replica& added = new_replica(new_cluster_);
    if (!insist(nullptr, addition_of(added))) return;
    const net::Request read{.kind = Kind::read, .bytes = "k0"};
    if (!insist(&added, read)) return;
    for (const auto& [id, address] : added.members()) {
      if (!insist(cluster_.find(id), read)) return;
    }
    const std::vector<std::string>& applied = cluster_.log(new_cluster_);
    const auto missing = std::ranges::mismatch(expected_, applied).in1;
    if (missing != expected_.end()) {
      fail(Guarantee::exactly_once,
           "'" + *missing + "' of the survivor's log is not in its place.");
    }
    const std::vector<std::string>& old = cluster_.log(first_cluster);
    const auto [ours, theirs] = std::ranges::mismatch(applied, old);
    count("former peers that diverged", ours != applied.end() && theirs != old.end());
    count("frames between the clusters", cluster_.foreign_frames() > 0);
  }

  // An operator forgets to erase a former peer's directory before adding it.
  void check_former_peer_cannot_be_added() {
    Replica& former = replica_of(cluster_.any_machine(dice_));
    Replica* const leader = new_leader();
    if (former.cluster == new_cluster_ || leader == nullptr) return;
    cluster_.turn_ended = [](const Replica&, const net::Members&) {};
    cluster_.submit(*leader, addition_of(former), [this](const net::Result& result) {
      count("former peers rejected", !result);
      if (result) fail(Guarantee::membership_results, "A former peer was added with its old log.");
    });
    run_for(Millis(11'000));  // longer than a change's timeout
  }

  const member_sim::Plan& plan_;
  member_sim::Report& report_;
  RecoveryCoverage& coverage_;
  SimulatedReplicas cluster_;
  Dice dice_;  // for what is not a step of the plan
  int writes_ = 0;

  std::vector<std::string> expected_;  // the commands in the survivor's snapshot and log
  SimulatedDisk root_;                 // the new directory
  SimulatedDisk log_;                  // its subdirectory
  std::uint64_t new_cluster_ = 0;
};

}  // namespace

member_sim::Report run_recovery(const member_sim::Plan& plan, RecoveryCoverage& coverage,
                                bool record) {
  member_sim::Report report{.recording = record};
  RecoveryRun(plan, report, coverage).perform();
  return report;
}

}  // namespace raft::replica_sim
