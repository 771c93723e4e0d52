#include "raft/testing/fuzz_run.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <deque>
#include <set>
#include <utility>

#include "raft/replica/request.h"
#include "raft/testing/simulation.h"

namespace raft::testing {
namespace {

using namespace std::chrono_literals;
using net::ReplicaId;
using net::Request;

constexpr ReplicaId founders = 3;
constexpr std::size_t max_open_calls = 8;

class FuzzRun {
 public:
  FuzzRun(const FuzzOptions& options, std::uint64_t seed);
  RunOutcome run() &&;

 private:
  // A client's command, which may take several attempts.
  struct Operation {
    std::uint64_t number = 0;
    std::string command = {};
  };

  bool one_in(std::uint64_t chances) { return random_.between(1, chances) == 1; }
  ReplicaId any_member();
  void record(ReplicaId id, Recording::What what);
  void start(ReplicaId id);

  void run_clients();
  void attempt(const Operation& operation);
  void upgrade();
  void replace_member();
  void inject_fault();
  void end_faults();
  bool has_settled();
  bool may_be_outdated(ReplicaId id) const;
  void check_running();

  const FuzzOptions& options_;
  const std::uint64_t seed_;
  Random random_{stirred(seed_)};
  Recording recording_;
  Checker checker_;
  Simulation simulation_;
  std::vector<ReplicaId> members_{1, 2, 3};  // with a new one, and until a removal has succeeded

  const std::uint64_t total_ =
      random_.between((options_.max_commands + 9) / 10, options_.max_commands);
  const std::uint64_t ticks_per_fault_ = random_.between(10, 40);
  std::uint64_t begun_ = 0;
  std::size_t open_ = 0;
  std::deque<Operation> to_repeat_;

  // The operator acts once this many operations have begun.
  std::uint64_t upgrade_at_ = random_.between(0, total_ / 3);
  const std::uint64_t replace_at_ = random_.between(0, 3 * total_);
  std::set<ReplicaId> upgraded_;
  std::deque<Request> changes_;
  bool is_changing_ = false;
};

FuzzRun::FuzzRun(const FuzzOptions& options, std::uint64_t seed)
    : options_(options),
      seed_(seed),
      checker_(options, random_.split(),
               [this](ReplicaId id, Recording::What what) { record(id, std::move(what)); }),
      simulation_({.replicas = founders,
                   .seed = random_.split(),
                   .entries_per_snapshot = random_.between(3, 15)},
                  &recording_) {}

ReplicaId FuzzRun::any_member() { return members_[random_.between(0, members_.size() - 1)]; }

// The node comes first, so that an entry is committed before it is applied.
void FuzzRun::record(ReplicaId id, Recording::What what) {
  if (const net::ReplicaCore* const core = id != 0 ? simulation_.process(id).core() : nullptr) {
    recording_.add_node(simulation_.now(), id, core->node());
  }
  recording_.events.push_back({simulation_.now(), id, std::move(what)});
}

void FuzzRun::start(ReplicaId id) {
  if (simulation_.process(id).core() != nullptr) return;
  simulation_.start(id, checker_.factory(id, upgraded_.contains(id)));
  if (simulation_.process(id).core() != nullptr || may_be_outdated(id)) return;
  checker_.fail(0, {"S" + std::to_string(id) + " cannot start",
                    0,
                    {simulation_.process(id).status().stopped.value_or("")}});
}

RunOutcome FuzzRun::run() && {
  for (const ReplicaId id : members_) start(id);
  const auto step = [this] {
    run_clients();
    upgrade();
    replace_member();
    simulation_.tick();
    check_running();
  };
  while (begun_ < total_ && !checker_.symptom()) {
    if (one_in(ticks_per_fault_)) inject_fault();
    step();
  }
  for (const auto deadline = simulation_.now() + 60s; !checker_.symptom(); step()) {
    end_faults();
    if (has_settled()) break;
    if (simulation_.now() < deadline) continue;
    checker_.fail(0, {"The cluster did not finish its commands within a minute without faults"});
  }
  return {seed_, checker_.symptom(), checker_.commands(), checker_.queries(),
          std::move(recording_)};
}

// ---- The clients

void FuzzRun::run_clients() {
  for (const Operation& operation : std::exchange(to_repeat_, {})) attempt(operation);
  if (begun_ == total_ || open_ == max_open_calls || !one_in(3)) return;
  ++open_;
  attempt({++begun_, options_.command(random_)});
}

void FuzzRun::attempt(const Operation& operation) {
  net::CallOptions call{.timeout = 500ms};
  if (options_.retry == Retry::with_request_id) call.request_id = std::to_string(operation.number);
  Request request =
      net::make_proposal(std::move(call), with_call_number(operation.number, operation.command));
  simulation_.process(any_member())
      .submit(std::move(request), [=, this](const net::Result& result) {
        if (result) checker_.check_result(operation.number, *result);
        // A result can also be lost between the replica and its client.
        const bool is_unknown =
            result ? one_in(10) : result.error().kind == net::Error::Kind::unknown;
        if (is_unknown ? options_.retry != Retry::never : !result)
          return to_repeat_.push_back(operation);
        --open_;
      });
}

// ---- The operator

void FuzzRun::upgrade() {
  if (!options_.upgraded_machine || begun_ < upgrade_at_) return;
  const auto is_old = [this](ReplicaId id) { return !upgraded_.contains(id); };
  // A replica that is still being added would not hold the new version back, so it goes first.
  const auto next = std::find_if(members_.rbegin(), members_.rend(), is_old);
  if (next == members_.rend()) return;
  const ReplicaId id = *next;
  simulation_.stop(id);
  upgraded_.insert(id);
  record(0, Recording::Note{"S" + std::to_string(id) + " is upgraded."});
  start(id);
  upgrade_at_ = std::min(total_, begun_ + random_.between(0, total_ / 4));
}

void FuzzRun::replace_member() {
  if (begun_ >= replace_at_ && simulation_.size() == founders) {
    const ReplicaId id = simulation_.add_process();
    changes_ = {{Request::Kind::add_member, id, address_of(id)},
                {Request::Kind::remove_member, any_member()}};
    members_.push_back(id);
    if (!upgraded_.empty()) upgraded_.insert(id);
    start(id);
  }
  if (changes_.empty() || std::exchange(is_changing_, true)) return;
  simulation_.process(any_member()).submit(changes_.front(), [this](const net::Result& result) {
    is_changing_ = false;
    const Request& change = changes_.front();
    const bool removes = change.kind == Request::Kind::remove_member;
    // A removal is invalid if an earlier attempt has succeeded.
    if (!result && !(removes && result.error().cause == net::Error::Cause::invalid)) return;
    if (removes) std::erase(members_, change.member);
    changes_.pop_front();
  });
}

// ---- The faults

void FuzzRun::inject_fault() {
  const ReplicaId leader = simulation_.leader();
  const ReplicaId victim = leader != 0 && one_in(3) ? leader : any_member();
  switch (random_.between(1, 10)) {
    case 1:
    case 2:
      return simulation_.crash(victim, /*loses_power=*/one_in(2));
    case 3:
      simulation_.crash(victim, /*loses_power=*/one_in(2));
      return start(victim);
    case 4:
    case 5:
      return simulation_.partition({victim});
    case 6:
      return simulation_.lose_messages(static_cast<unsigned>(random_.between(1, 20)));
    case 7:
      return simulation_.process(victim).submit(net::make_transfer(std::nullopt), nullptr);
    default:
      return end_faults();
  }
}

void FuzzRun::end_faults() {
  simulation_.partition({});
  simulation_.lose_messages(0);
  for (const ReplicaId id : std::vector(members_)) start(id);
}

bool FuzzRun::has_settled() {
  if (open_ > 0 || !changes_.empty()) return false;
  const std::uint64_t last =
      checker_.commands().empty() ? 0 : checker_.commands().back().context.index;
  return std::ranges::all_of(members_, [&](ReplicaId id) {
    const bool is_upgraded = !options_.upgraded_machine || upgraded_.contains(id);
    return is_upgraded && simulation_.process(id).status().applied_index >= last;
  });
}

// A replica that is not a member yet, or any longer, does not hold a new version back.
bool FuzzRun::may_be_outdated(ReplicaId id) const {
  return options_.upgraded_machine && !upgraded_.contains(id) &&
         std::ranges::count(changes_, id, &Request::member) > 0;
}

void FuzzRun::check_running() {
  for (const ReplicaId id : members_) {
    const net::ReplicaCore* const core = simulation_.process(id).core();
    if (core == nullptr || !core->stopped() || may_be_outdated(id)) continue;
    const net::ReplicaStatus status = core->status();
    checker_.fail(id,
                  {"S" + std::to_string(id) + " stopped", status.applied_index, {*status.stopped}});
  }
}

}  // namespace

RunOutcome run_seed(const FuzzOptions& options, std::uint64_t seed) {
  return FuzzRun(options, seed).run();
}

}  // namespace raft::testing
