// What an administrator of chapter 10's servers asks for at the wrong moment: that a leader hands
// over its office, and that members get the log without a vote.

#include <fmt/format.h>

#include <optional>

#include "sim/campaign/trouble.h"

namespace raft {
namespace {

// Asks a leader to hand over to another voter. Nobody, if there is none.
std::optional<ServerId> transfer(Scene& s, ServerId leader) {
  const ServerSet others = s.voters_of(leader).without(leader) & s.everyone();
  if (others.empty()) return std::nullopt;
  const ServerId successor = s.dice.one_of(others);
  s.script.attempt(fmt::format("transfer {}->{}", to_string(leader), to_string(successor)));
  return successor;
}

void leadership_handed_over(Scene& s) { transfer(s, s.leader_or_any()); }

void crash_while_handing_over(Scene& s) {
  const ServerId leader = s.leader_or_any();
  const auto successor = transfer(s, leader);
  s.wait(1, 3 * s.delay());
  const bool successor_stops = successor && s.dice.chance(40);
  s.script.attempt("crash " + to_string(successor_stops ? *successor : leader));
}

// The leader has given up the transfer, and goes on. Then the successor is told to stand.
void successor_called_late(Scene& s) {
  const ServerId leader = s.leader_or_any();
  const std::string call = to_string(leader) + "-> TimeoutNow";
  s.script.say("hold " + call);
  transfer(s, leader);
  s.wait(s.delay(), 2 * s.stage().setup().timing.election_timeout_min);
  s.script.say("release " + call);
}

// Somebody new, or a voter who loses its vote.
void learner_added(Scene& s) {
  const ServerId leader = s.leader_or_any();
  const unsigned all = s.everyone().size();
  const bool anybody_new = all < most_servers && s.dice.chance(60);
  const ServerId learner =
      anybody_new ? ServerId{static_cast<std::uint8_t>(all + 1)} : s.dice.one_of(s.everyone());
  s.script.attempt(fmt::format("add {} as learner via {}", to_string(learner), to_string(leader)));
}

// It becomes a voter, or goes.
void learner_no_more(Scene& s) {
  const ServerId leader = s.leader_or_any();
  const ServerSet learners = s.stage().view(leader).members.learners;
  if (learners.empty()) return learner_added(s);
  const char* change = s.dice.chance(70) ? "add" : "remove";
  const ServerId learner = s.dice.one_of(learners);
  s.script.attempt(fmt::format("{} {} via {}", change, to_string(learner), to_string(leader)));
}

}  // namespace

std::span<const Trouble> office_troubles() {
  static constexpr Trouble kinds[] = {
      {"leadership handed over", 6, 2, false, leadership_handed_over, true, true},
      {"crash while it is handed over", 4, 2, false, crash_while_handing_over, true, true},
      {"successor that is called late", 4, 2, false, successor_called_late, true, true},
      {"learner added", 5, 1, true, learner_added, true, true},
      {"learner promoted or removed", 5, 1, true, learner_no_more, true, true},
  };
  return kinds;
}

}  // namespace raft
