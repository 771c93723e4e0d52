// Trouble with disks of bytes: a power failure that tears what was being written, on all servers at
// once; a task that fails; a full disk; a flipped bit.

#include <fmt/format.h>

#include <array>

#include "sim/campaign/trouble.h"

namespace raft {
namespace {

// The leader has so much to write that the others hear of it, too.
void write(Scene& s, std::uint64_t most) {
  const ServerId leader = s.leader_or_any();
  for (auto left = s.dice.number(1, most); left > 0; --left) s.propose(leader);
}

// A command that fills several sectors.
void write_long(Scene& s) {
  const std::string command = s.script.fresh_command();
  const std::string zeros(s.dice.number(500, 1500), '0');
  s.script.attempt(fmt::format("propose {} {}{}", to_string(s.leader_or_any()), command, zeros));
}

// Whoever has been away hears of much at once, and writes it at once.
void let_one_fall_behind(Scene& s) {
  s.script.say("isolate " + to_string(s.dice.one_of(s.acting())));
  s.wait(100, 600);
  s.script.say("heal");
}

// A disk that is sound starts its server again, whatever was being written; also if the next
// failure comes before the log is ready.
void power_failure(Scene& s) {
  if (s.dice.chance(50)) let_one_fall_behind(s);
  const auto time = s.dice.number(2, 40);
  s.script.say(fmt::format("disk delay 1..{}ms tears", time));
  s.dice.chance(50) ? write_long(s) : write(s, 6);
  for (auto left = s.dice.number(1, 3); left > 0; --left) {
    s.wait(1, 3 * s.delay() + 2 * time);
    for (const ServerId server : s.acting()) s.script.attempt("crash " + to_string(server));
    for (const ServerId server : s.stopped()) {
      s.script.attempt("restart " + to_string(server));
      if (s.stage().disk_model(server).rotten) continue;
      s.script.say("expect not stopped " + to_string(server));
    }
  }
  s.script.say("disk well");
}

void failing_disk(Scene& s) {
  constexpr std::array tasks = {"sync", "sync", "write"};
  const ServerId server = s.dice.chance(60) ? s.leader_or_any() : s.dice.one_of(s.acting());
  const std::string name = to_string(server);
  s.script.say(fmt::format("disk {} fails {}", name, tasks[s.dice.number(0, tasks.size() - 1)]));
  write(s, 3);
  s.wait(1, 3 * s.delay());
  if (s.dice.chance(50)) s.script.attempt("restart " + name);
  if (s.dice.chance(30)) s.script.attempt("crash " + name);
  s.script.say(fmt::format("disk {} well", name));
}

void unreadable_disk(Scene& s) {
  const std::string name = to_string(s.dice.one_of(s.acting()));
  s.script.attempt("crash " + name);
  s.script.say(fmt::format("disk {} fails read", name));
  s.script.attempt("restart " + name);
}

// It goes on with the files that it has.
void full_disk(Scene& s) {
  const std::string name = to_string(s.dice.one_of(s.acting()));
  s.script.say(fmt::format("disk {} full", name));
  write(s, 40);
  s.wait(10, 300);
  s.script.say(fmt::format("disk {} well", name));
}

// It must not start as if nothing had happened.
void rotten_disk(Scene& s) {
  if (s.stage().setup().node->name == "plain-cluster") return;  // its file has no checksums
  const std::string name = to_string(s.dice.one_of(s.acting()));
  s.script.attempt("crash " + name);
  if (!s.script.attempt(fmt::format("disk {} rots", name))) return;
  s.script.attempt("restart " + name);
  s.script.say("expect stopped " + name);
  if (s.dice.chance(50)) s.script.say(fmt::format("disk {} well", name));
}

}  // namespace

std::span<const Trouble> storage_troubles() {
  static constexpr Trouble kinds[] = {
      {"power failure", 8, 1, false, power_failure, true},
      {"failing disk", 5, 1, false, failing_disk, true},
      {"unreadable disk", 2, 1, false, unreadable_disk, true},
      {"full disk", 2, 1, false, full_disk, true},
      {"rotten disk", 4, 1, false, rotten_disk, true},
  };
  return kinds;
}

}  // namespace raft
