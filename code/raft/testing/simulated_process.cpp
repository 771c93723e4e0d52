#include "raft/testing/simulated_process.h"

#include <stdexcept>

#include "raft/replica/errors.h"
#include "raft/replica/replica_membership.h"

namespace raft::testing {

SimulatedProcess::SimulatedProcess(net::ReplicaId id, const ClusterOptions& options,
                                   std::uint64_t seed)
    : id_(id), options_(options), random_(seed) {
  records_.numbers.set(net::member_of(id), random_.next());
}

const net::StateMachine& SimulatedProcess::machine() const {
  if (run_) return *run_->machine;
  throw std::logic_error("replica " + std::to_string(id_) + " has no state machine: " + why_down_);
}

net::ReplicaStatus SimulatedProcess::status() const {
  return run_ ? run_->core.status() : net::ReplicaStatus{.stopped = why_down_};
}

// ---- Starting and crashing

net::ReplicaCore::Settings SimulatedProcess::settings() {
  net::Members founders;
  for (net::ReplicaId id = 1; id <= options_.replicas; ++id) founders[id] = address_of(id);
  using Stored = std::expected<void, std::string>;
  return {
      .log = {.owner = {simulated_cluster_id, id_},
              .segment_size = 16 << 10,
              .salt = random_.next()},
      .initial = founders.contains(id_) ? net::to_configuration(founders).value() : Configuration{},
      .timing = {.election_timeout_min = 15, .election_timeout_max = 30, .heartbeat_interval = 3},
      .request_timeout = 200,
      .membership_timeout = 600,
      .entries_per_snapshot = options_.entries_per_snapshot,
      .entries_kept = 2,
      .address = address_of(id_),
      .directory = "the simulated directory",
      .admission = {.stored = records_,
                    .start = static_cast<std::uint32_t>(random_.next()),
                    .store =
                        [this](const coordination::DirectoryRecords& records) {
                          records_ = records;
                          return Stored();
                        }},
      .tick = tick_length,
      .request_id_lifetime = options_.request_id_lifetime,
      .request_id_table_bytes = options_.request_id_table_bytes,
      .store_verdict = [this](const std::string& verdict) {
        verdict_ = verdict;
        return Stored();
      }};
}

std::expected<SimulatedProcess::Run, std::string> SimulatedProcess::recover() {
  if (verdict_) return std::unexpected(*verdict_);
  std::unique_ptr<net::StateMachine> machine = options_.machine ? options_.machine() : nullptr;
  if (!machine) throw std::logic_error("set `machine` to a function that returns a state machine");
  auto core = net::ReplicaCore::start(settings(), disk_);
  if (!core) return std::unexpected(core.error());
  net::MachineRunner runner(*machine, disk_, {});
  if (const auto snapshot = core->initial_snapshot()) {
    if (auto failure = runner.restore(*snapshot)) return std::unexpected(*std::move(failure));
  }
  core->machine_started(runner.info());
  return Run{std::move(machine), std::move(runner), *std::move(core)};
}

void SimulatedProcess::start(MachineFactory upgrade) {
  if (upgrade) options_.machine = std::move(upgrade);
  auto run = recover();
  if (run) {
    run_.emplace(*std::move(run));
  } else {
    why_down_ = std::move(run.error());
    log_.push_back("cannot start: " + why_down_);
  }
}

void SimulatedProcess::crash(bool loses_power) {
  if (run_) why_down_ = "the replica is down";
  run_.reset();
  if (loses_power) {
    disk_.crash(random_);
  } else {
    disk_.kill();
  }
  for (auto& [request, done] : std::exchange(queued_, {})) {
    callers_[++calls_] = {request.kind == net::Request::Kind::read, std::move(done)};
  }
  for (auto& [number, caller] : std::exchange(callers_, {})) {
    caller.done(caller.is_read ? net::rejection(net::Cause::stopped, why_down_)
                               : net::unknown_outcome(net::Cause::stopped, why_down_));
  }
}

// ---- Running

void SimulatedProcess::submit(net::Request request, net::Callback done) {
  if (!done) done = [](const net::Result&) {};
  queued_.emplace_back(std::move(request), std::move(done));
}

void SimulatedProcess::submit_queued() {
  for (auto& [request, done] : std::exchange(queued_, {})) {
    if (!run_) {
      done(net::rejection(net::Cause::stopped, why_down_));
      continue;
    }
    callers_[++calls_] = {request.kind == net::Request::Kind::read, std::move(done)};
    net::Call call{std::move(request), [this, number = calls_](net::Result result) {
                     callers_.extract(number).mapped().done(std::move(result));
                   }};
    run_->core.submit(call);
  }
}

net::ReplicaCore::Outputs* SimulatedProcess::tick() {
  if (run_) run_->core.tick();
  submit_queued();
  if (!run_) return nullptr;
  auto& [machine, runner, core, work, views] = *run_;
  // Sometimes the disk does not get through its queue, so a crash can interrupt any operation.
  for (std::uint64_t count = random_.between(0, 30); count > 0 && !disk_.idle(); --count) {
    core.completed(disk_.perform_next().value());
  }
  for (core.proceed(); core.take_work(work); core.proceed()) {
    runner.run(work);
    core.finish_work(work);
  }
  // A view runs a few ticks late, as on another thread, so that commands are applied before it.
  while (views.poll(core, runner, random_.between(1, 4) == 1)) core.proceed();

  net::ReplicaCore::Outputs& out = core.outputs();
  disk_.ask(std::exchange(out.disk, {}));
  for (std::string& line : std::exchange(out.log, {})) log_.push_back(std::move(line));
  return &out;
}

}  // namespace raft::testing
