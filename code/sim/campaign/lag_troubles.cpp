// Faults that make a server fall behind and interfere with its catching up.

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "sim/campaign/trouble.h"

namespace raft {
namespace {

// High latency in both directions, without reordering.
void distant_server(Scene& s) {
  const std::string name = to_string(s.dice.one_of(s.everyone()));
  const auto delay = s.dice.number(s.timing().heartbeat_interval, s.timing().election_timeout_min);
  s.script.say(fmt::format("network delay {}ms for ->{}", delay, name));
  s.script.say(fmt::format("network delay {}ms for {}->", delay, name));
}

// Varying latency in one direction, so heartbeats overtake entries.
void slow_link(Scene& s) {
  const ServerId from = s.leader_or_any();
  const ServerId to = s.dice.one_of(s.everyone().without(from));
  const std::uint64_t longest = s.timing().election_timeout_min;
  s.script.say(fmt::format("network delay {}..{}ms for {}->{}", s.dice.number(1, longest / 2),
                           longest, to_string(from), to_string(to)));
}

void repeated_crashes(Scene& s) {
  const ServerId server = s.dice.one_of(s.acting());
  s.script.attempt("crash " + to_string(server));
  s.wait(50, 400);
  for (auto left = s.dice.number(3, 8); left > 0; --left) {
    s.script.attempt("restart " + to_string(server));
    s.wait(1, s.timing().heartbeat_interval + 4 * s.delay());
    s.script.attempt("crash " + to_string(server));
  }
}

// One follower is cut off for a while, so that it is likely to need the snapshot.
void corrupt_snapshot(Scene& s) {
  if (!s.stage().setup().node->makes_snapshots) return;
  const ServerId leader = s.leader_or_any();
  s.script.say("isolate " + to_string(s.dice.one_of(s.everyone().without(leader))));
  s.wait(100, 600);
  s.script.attempt(fmt::format("disk {} rots snapshot", to_string(leader)));
  s.script.say("heal");
}

}  // namespace

std::span<const Trouble> lag_troubles() {
  const auto fault = [](const char* name, unsigned servers, void (*make)(Scene&)) {
    return Trouble{
        .name = name, .weight = 3, .servers = servers, .make = make, .needs_bytes = true};
  };
  static const std::array kinds = {
      fault("distant server", 2, distant_server),
      fault("slow link", 2, slow_link),
      fault("crash loop", 1, repeated_crashes),
      fault("corrupt snapshot", 2, corrupt_snapshot),
  };
  return kinds;
}

}  // namespace raft
