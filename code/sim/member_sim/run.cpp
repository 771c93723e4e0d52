#include "sim/member_sim/run.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "sim/member_sim/faults.h"
#include "sim/member_sim/request_words.h"
#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

constexpr std::chrono::seconds max_recovery{40};

SavedState state_with_auth() {
  const std::array<security::UsersRequest, 8> requests{
      security::AddUser{"root", "hash"},
      security::AddRole{"root"},
      security::GrantRole{"root", "root"},
      security::AddUser{limited_user, "hash"},
      security::AddRole{limited_user},
      security::GrantRole{limited_user, limited_user},
      security::GrantPermission{limited_user, {security::Access::read_write, "k0", "k2"}},
      security::EnableAuth{}};
  const auto state = std::make_shared<security::GuardedStore>();
  Model model;
  for (const security::UsersRequest& request : requests) {
    const std::string command = security::signed_by(security::Nobody{}, security::encoded(request));
    state->apply(command);
    std::ignore = model.apply(command, {});
  }
  return {state, std::move(model)};
}

class Run {
 public:
  Run(const Plan& plan, Report& report) : plan_(plan), report_(report) {}

  void perform() {
    start_cluster({}, plan_.auth ? state_with_auth() : SavedState{});
    for (const Step& step : plan_.steps) {
      run_to(step.at);
      if (report_.failure) return;
      Dice dice(step.seed);
      if (step.action == Action::restore) restore();
      if (step.action == Action::fail_disk) fail_disk(dice);
      inject_fault(world_->cluster, plan_, step.action, dice);
      for (const auto& workload : workloads_) workload->perform(step.action, dice);
    }
    run_to(plan_.length);
    if (!recover()) return;
    probe_members();
    if (!recover()) return;
    for (const auto& workload : workloads_) workload->finish();
    compare_members();
  }

 private:
  void start_cluster(Millis now, const SavedState& state) {
    workloads_.clear();
    world_ = std::make_unique<World>(plan_, report_, now, state);
    World& world = *world_;
    workloads_.push_back(membership_workload(world));
    workloads_.push_back(key_value_workload(world, backup_));
    workloads_.push_back(compaction_workload(world));
    workloads_.push_back(watch_workload(world));
    workloads_.push_back(lease_workload(world, issued_leases_));
    workloads_.push_back(lock_workload(world));
    workloads_.push_back(token_workload(world));
    workloads_.push_back(permission_workload(world));
    workloads_.push_back(invalid_workload(world));
  }

  void restore() {
    if (!backup_) return;
    world_->note("destroy the cluster, and restore the backup of revision {} into a new one",
                 backup_->model.revision());
    world_->count("restores");
    for (Host& host : world_->cluster.hosts()) world_->cluster.crash(host, false);
    start_cluster(world_->now(), *std::exchange(backup_, std::nullopt));
  }

  // The library's replicas do not run this fault, so it is not in faults.h.
  void fail_disk(Dice& dice) {
    Host& host = world_->leader_or_any(dice, 30);
    const bool sync = dice.chance(50);
    world_->note("fail the next {} on {}", sync ? "sync" : "write", host.name);
    world_->cluster.fail_disk(host, sync, std::min(Millis(1000), plan_.length - world_->now()));
  }

  void run_to(Millis time) {
    for (; next_poll_ <= time && !report_.failure; next_poll_ += poll_interval) {
      world_->cluster.run_to(next_poll_);
      world_->health.sample();
      world_->clients.poll();
      for (const auto& workload : workloads_) workload->poll();
    }
    world_->cluster.run_to(time);
  }

  std::optional<std::string> unfinished() {
    for (const auto& workload : workloads_) {
      if (auto what = workload->unfinished()) return what;
    }
    if (auto what = world_->clients.unfinished()) return what;
    const LogIndex last = world_->cluster.leader()->member->status().last_index;
    for (const Host* const host : members()) {
      if (host->member->status().applied_index != last) return host->name + " is behind";
      if (host->member->has_work()) return host->name + " still has work";
    }
    return std::nullopt;
  }

  bool recover() {
    const Millis deadline = world_->now() + max_recovery;
    do {
      run_to(next_poll_ + poll_interval);
      if (report_.failure) return false;
      const auto what = unfinished();
      if (!what) return true;
      if (world_->now() < deadline) continue;
      world_->fail(Guarantee::recovery, "{} after the last fault, {}.",
                   in_seconds(world_->now() - plan_.length), *what);
    } while (!report_.failure);
    return false;
  }

  // There must be a leader.
  std::vector<Host*> members() {
    const Configuration& current = world_->cluster.leader()->member->configuration();
    std::vector<Host*> hosts;
    for (Host& host : world_->cluster.hosts()) {
      if (host.member && host.is_in(current)) hosts.push_back(&host);
    }
    return hosts;
  }

  // A delete is allowed even when the store is full.
  void probe_members() {
    const auto must_succeed = [this](const Call& call, const member::Response& response) {
      if (response.result) return;
      // Clients decides whether a timeout was excusable.
      const store::Error error = response.result.error();
      if (error == store::Error::timeout || error == store::Error::too_many_requests) return;
      world_->fail(Guarantee::recovery, "After the last fault, {} responded to '{}' with '{}'.",
                   call.host->name, describe(call.request), describe(response));
    };
    for (Host* const host : members()) {
      world_->clients.send(*host, member::WriteRequest{store::DeleteRange{"k0"}}, must_succeed);
      world_->clients.send(*host, member::ReadRequest{store::Range{"k1"}}, must_succeed);
    }
  }

  void compare_members() {
    const auto expected = world_->cluster.leader()->member->state().store().hash();
    for (const Host* const host : members()) {
      const security::GuardedStore& state = host->member->state();
      if (const auto part = world_->model().difference(state)) {
        world_->fail(Guarantee::identical_state, "{} differs from the model in its {}.", host->name,
                     *part);
      } else if (state.store().hash() != expected) {
        world_->fail(Guarantee::identical_state, "{} has another hash than the leader.",
                     host->name);
      }
    }
  }

  const Plan& plan_;
  Report& report_;
  std::optional<SavedState> backup_;
  std::set<store::LeaseId> issued_leases_;
  std::unique_ptr<World> world_;
  std::vector<std::unique_ptr<Workload>> workloads_;
  Millis next_poll_ = poll_interval;
};

}  // namespace

Report run_plan(const Plan& plan, const RunOptions& options) {
  Report report{.recording = options.record};
  report.trace.header = {.title = "A simulation of whole members",
                         .node = {.name = "raftd"},
                         .servers = ServerSet::first(plan.cluster.members),
                         .seed = plan.seed};
  disabled_rule = options.bug != nullptr ? options.bug->rule : "";
  Run(plan, report).perform();
  disabled_rule = {};
  return report;
}

}  // namespace raft::member_sim
