// The machines of an Environment: their driver loop, disks and faults. simulated_network.cpp has
// the messages, and directories.cpp has the announcements.

#include "sim/member_sim/environment.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <variant>

namespace raft::member_sim {

member::Settings ClusterSettings::default_member_settings() {
  member::Settings settings;
  settings.tick = Millis(100);
  settings.raft.timing = {
      .election_timeout_min = 6, .election_timeout_max = 12, .heartbeat_interval = 1};
  settings.request_timeout = 50;
  settings.log.segment_size = 8192;
  return settings;
}

void Environment::run_to(Millis time) {
  while (!report_.failure && scheduler_.run_next(time)) {
  }
}

// The choice changes little when a shorter plan has other machines running.
Machine& Environment::any_machine(Dice& dice) {
  const std::size_t first = dice.number(0, 719);
  for (std::size_t i = first; i < first + machines_.size(); ++i) {
    if (machines_[i % machines_.size()]->running) return *machines_[i % machines_.size()];
  }
  return *machines_[first % machines_.size()];
}

Machine& Environment::leader_or_any(Dice& dice, unsigned percent) {
  Machine& any = any_machine(dice);
  Machine* const current = leader();
  return dice.chance(percent) && current != nullptr ? *current : any;
}

// ---- the driver loop

void Environment::start(Machine& machine) {
  if (machine.running || machine.removed || !boot(machine)) return;
  machine.running = true;
  machine.changed_at = now();
  ++machine.incarnation;
  schedule_tick(machine);
  schedule_turn(machine);
}

void Environment::post(Machine& machine, std::uint64_t incarnation, Scheduler::Task call) {
  if (!machine.running || machine.incarnation != incarnation) return;
  if (now() < machine.paused_until) {
    return after(machine.paused_until - now(),
                 [this, &machine, incarnation, call = std::move(call)]() mutable {
                   post(machine, incarnation, std::move(call));
                 });
  }
  call();
  schedule_turn(machine);
}

void Environment::schedule_tick(Machine& machine) {
  const auto interval = std::chrono::duration_cast<Millis>(settings_.member.tick);
  // Members that start together must not tick in lockstep.
  const Millis delay = machine.changed_at == now() ? between(Millis(1), interval)
                                                   : machine.clock.true_duration(interval);
  after(delay, [this, &machine, incarnation = machine.incarnation] {
    if (machine.incarnation != incarnation) return;
    schedule_tick(machine);
    if (now() < machine.paused_until) return;
    dial_peers(machine);
    report_busy_links(machine);
    tick(machine);
    schedule_turn(machine);
  });
}

void Environment::schedule_turn(Machine& machine) {
  if (std::exchange(machine.turn_due, true)) return;
  const Millis delay =
      std::max(between({}, settings_.max_turn_delay), machine.paused_until - now());
  after(delay, [this, &machine, incarnation = machine.incarnation] {
    if (machine.incarnation != incarnation) return;
    machine.turn_due = false;
    if (now() < machine.paused_until) return schedule_turn(machine);
    take_turn(machine);
  });
}

void Environment::ask_disk(Machine& machine, const storage::DiskOperations& operations) {
  machine.disk.ask(operations);
  drive_disk(machine);
}

void Environment::drive_disk(Machine& machine) {
  if (machine.disk.idle() || std::exchange(machine.disk_busy, true)) return;
  const storage::DiskWork& work = machine.disk.next()->work;
  Millis latency{0};
  if (std::holds_alternative<storage::Sync>(work) ||
      std::holds_alternative<storage::SyncDirectory>(work)) {
    const Millis slow = std::min(machine.slow_disk_latency, machine.slow_disk_until - now());
    latency = std::max(between({}, settings_.max_sync_latency), slow);
  }
  after(latency, [this, &machine, incarnation = machine.incarnation] {
    if (machine.incarnation != incarnation) return;
    machine.disk_busy = false;
    post(machine, incarnation,
         [this, &machine, done = *machine.disk.perform_next()] { disk_completed(machine, done); });
    drive_disk(machine);
  });
}

void Environment::stop(Machine& machine) {
  kill(machine);
  machine.running = false;
  machine.disk.kill();
  ++machine.incarnation;
  machine.changed_at = now();
  machine.paused_until = {};
  machine.turn_due = machine.disk_busy = false;
  machine.announced.clear();
  machine.admitted.clear();
  std::erase_if(links_, [&](const auto& link) {
    return link.first.first == machine.id || link.first.second == machine.id;
  });
}

// ---- faults

void Environment::crash(Machine& machine, bool power_failure) {
  if (!machine.running) return;
  record(machine, trace::Crashed{});
  stop(machine);
  if (power_failure) {
    machine.disk.crash(random());
    ++report_.coverage["power failures"];
  } else {
    ++report_.coverage["crashes"];
  }
}

void Environment::move(Machine& machine, std::string url) {
  ++report_.coverage["members moved"];
  machine.url = std::move(url);
  if (!machine.running) return;
  crash(machine, /*power_failure=*/false);
  start(machine);
}

void Environment::pause(Machine& machine, Millis duration) {
  if (!machine.running || now() < machine.paused_until) return;
  ++report_.coverage["pauses"];
  machine.paused_until = now() + duration;
  record(machine, trace::Paused{});
  after(duration, [this, &machine, incarnation = machine.incarnation] {
    if (machine.incarnation == incarnation) record(machine, trace::Resumed{});
  });
}

void Environment::slow_disk(Machine& machine, Millis latency, Millis duration) {
  ++report_.coverage["slow or stuck disks"];
  machine.slow_disk_latency = latency;
  machine.slow_disk_until = std::max(machine.slow_disk_until, now() + duration);
  record(machine, trace::DiskChanged{latency >= duration ? "stuck" : "slow"});
  after(duration, [this, &machine] {
    if (now() == machine.slow_disk_until) record(machine, trace::DiskChanged{"normal"});
  });
}

void Environment::slow_jobs(Machine& machine, Millis duration) {
  machine.slow_jobs_until = std::max(machine.slow_jobs_until, now() + duration);
}

void Environment::set_clock(Machine& machine, std::int64_t rate, std::int64_t skew_seconds) {
  ++report_.coverage["clock changes"];
  machine.clock.set(now(), rate, skew_seconds);
  record(machine, trace::ClockRate{static_cast<std::uint32_t>(rate)});
}

// Each millisecond has its own stream, so that leaving a step out of a plan changes few delays.
Random& Environment::random() {
  if (std::exchange(seeded_at_, now()) != now()) {
    random_ = Random(stirred(stirred(settings_.seed) + static_cast<std::uint64_t>(now().count())));
  }
  return random_;
}

void Environment::record(const Machine& machine, trace::What what) {
  report_.record(now(), machine.slot(), std::move(what));
}

}  // namespace raft::member_sim
