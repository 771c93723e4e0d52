#include "sim/member_sim/faults.h"

#include <algorithm>
#include <cstdint>
#include <string>

namespace raft::member_sim {
namespace {

class FaultInjector {
 public:
  FaultInjector(Environment& cluster, const Plan& plan) : cluster_(cluster), plan_(plan) {}

  void perform(Action action, Dice& dice) {
    if (action < Action::crash) return;
    Machine& host = cluster_.leader_or_any(dice, 30);
    const std::uint64_t longest = dice.chance(40) ? 400 : dice.chance(70) ? 2500 : 7000;
    const Millis duration = std::min(any_millis(dice, 20, longest), plan_.length - cluster_.now());
    switch (action) {
      case Action::crash:
        return crash(host, dice.chance(50), duration);
      case Action::shut_down:
        return shut_down(host, duration);
      case Action::blackout:
        for (Machine* const each : cluster_.machines()) {
          crash(*each, true, std::min(duration, any_millis(dice, 0, 800)));
        }
        return;
      case Action::pause:
        cluster_.note("pause {} for {}", host.name, in_seconds(duration));
        return cluster_.pause(host, duration);
      case Action::partition:
        return partition(host, duration, dice);
      case Action::cut_link:
        return cut_link(host, duration, dice);
      case Action::degrade_network:
        return degrade_network(duration, dice);
      case Action::slow_disk:
        return slow_disk(host, duration, dice);
      case Action::slow_jobs:
        cluster_.note("hold up the background jobs of {} for {}", host.name, in_seconds(duration));
        return cluster_.slow_jobs(host, duration);
      default:
        return change_clock(host, dice);
    }
  }

 private:
  void crash(Machine& host, bool power_failure, Millis duration) {
    if (!host.running) return;
    cluster_.note("{} {} for {}", power_failure ? "cut the power of" : "kill", host.name,
                  in_seconds(duration));
    cluster_.crash(host, power_failure);
    cluster_.after(duration, [&cluster = cluster_, &host] { cluster.start(host); });
  }

  void shut_down(Machine& host, Millis duration) {
    cluster_.note("shut down {} for {}", host.name, in_seconds(duration));
    cluster_.shut_down(host);
    cluster_.after(Millis(100), [&cluster = cluster_, &host, duration] {
      cluster.crash(host, false);
      cluster.after(duration, [&cluster, &host] { cluster.start(host); });
    });
  }

  void partition(const Machine& first, Millis duration, Dice& dice) {
    ServerSet side{first.slot()};
    if (dice.chance(40)) side.add(cluster_.any_machine(dice).slot());
    const bool blocks_output = dice.chance(80);
    const bool blocks_input = !blocks_output || dice.chance(75);
    cluster_.note("drop all messages {} {} for {}",
                  !blocks_input    ? "from"
                  : !blocks_output ? "to"
                                   : "to and from",
                  to_string(side), in_seconds(duration));
    for (const Machine* const inside : cluster_.machines()) {
      for (const Machine* const outside : cluster_.machines()) {
        if (!side.contains(inside->slot()) || side.contains(outside->slot())) continue;
        if (blocks_output) cluster_.cut(*inside, *outside, duration);
        if (blocks_input) cluster_.cut(*outside, *inside, duration);
      }
    }
  }

  void cut_link(const Machine& from, Millis duration, Dice& dice) {
    const Machine& to = cluster_.leader_or_any(dice, 40);
    if (&from == &to) return;
    const bool both_ways = dice.chance(40);
    cluster_.note("drop messages {} {} {} {} for {}", both_ways ? "between" : "from", from.name,
                  both_ways ? "and" : "to", to.name, in_seconds(duration));
    cluster_.cut(from, to, duration);
    if (both_ways) cluster_.cut(to, from, duration);
  }

  void degrade_network(Millis duration, Dice& dice) {
    const auto percent = [&] { return dice.chance(60) ? unsigned(dice.number(1, 35)) : 0; };
    const NetworkFaults faults{percent(), percent(), percent(),
                               any_millis(dice, 20, dice.chance(70) ? 200 : 3000)};
    cluster_.note("for {}, lose {}% of messages, duplicate {}% and delay {}%, by up to {}",
                  in_seconds(duration), faults.lost, faults.duplicated, faults.delayed,
                  in_seconds(faults.max_delay));
    cluster_.degrade(faults, duration);
  }

  void slow_disk(Machine& host, Millis duration, Dice& dice) {
    const Millis latency =
        dice.chance(40) ? duration : std::min(duration, any_millis(dice, 30, 400));
    cluster_.note("for {}, a sync on {} takes {}", in_seconds(duration), host.name,
                  in_seconds(latency));
    cluster_.slow_disk(host, latency, duration);
  }

  void change_clock(Machine& host, Dice& dice) {
    const std::uint64_t drift = plan_.max_drift;
    const auto rate = static_cast<std::int64_t>(dice.chance(50) ? 1000 + drift : 1000 - drift);
    const auto skew = static_cast<std::int64_t>(dice.number(0, 7200)) - 3600;
    cluster_.note("run the clock of {} at {}/1000 of its speed, with the date {:+} s off",
                  host.name, rate, skew);
    cluster_.set_clock(host, rate, skew);
  }

  Environment& cluster_;
  const Plan& plan_;
};

}  // namespace

void inject_fault(Environment& cluster, const Plan& plan, Action action, Dice& dice) {
  FaultInjector(cluster, plan).perform(action, dice);
}

}  // namespace raft::member_sim
