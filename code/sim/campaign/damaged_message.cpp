#include "sim/campaign/damaged_message.h"

#include <fmt/format.h>

#include <concepts>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "sim/campaign/demands.h"
#include "sim/scenario/forged.h"
#include "sim/scenario/scenario_printer.h"
#include "sim/scenario/scenario_text.h"

namespace raft {
namespace {

// ---- one bit of a field

void flip(Dice&, bool& flag) { flag = !flag; }
void flip(Dice& dice, std::uint64_t& number) { number ^= std::uint64_t{1} << dice.number(0, 63); }
void flip(Dice& dice, LogIndex& index) { flip(dice, index.value); }
void flip(Dice& dice, LogPosition& position) {
  dice.chance(50) ? flip(dice, position.term.value) : flip(dice, position.index.value);
}
// What its state is like is checked when it is whole.
void flip(Dice& dice, Snapshot& snapshot) { flip(dice, snapshot.last); }
void flip(Dice&, std::string& bytes) {
  if (!bytes.empty()) bytes.back() ^= 1;
}
// What a command says is no business of Raft's.
void flip(Dice& dice, Entries& entries) {
  std::vector<Entry> all(entries.begin(), entries.end());
  if (all.empty()) return;
  Entry& one = all[dice.number(0, all.size() - 1)];
  flip(dice, one.term.value);
  entries = Entries(std::move(all));
}

template <class... Fields>
void flip_one(Dice& dice, std::tuple<Fields...>& fields) {
  if constexpr (sizeof...(Fields) > 0) {
    auto left = dice.number(0, sizeof...(Fields) - 1);
    std::apply([&](auto&... field) { ((left-- == 0 ? flip(dice, *field) : void()), ...); }, fields);
  }
}

// ---- one message

action::Forge as_it_is(const Message& message) {
  return std::visit(
      [&]<class M>(const M& body) {
        return action::Forge{
            message.from, message.to, message.term,
            Said<M>{
                std::apply([](const auto&... field) { return std::tuple(std::optional(field)...); },
                           body.fields())}};
      },
      message.body);
}

void damage_one(Scene& s) {
  const auto flights = s.stage().in_flight();
  if (flights.empty() || s.script.over()) return;
  const Flight& flight = *flights[s.dice.number(0, flights.size() - 1)];
  action::Forge damaged = as_it_is(flight.message);
  if (s.dice.chance(25)) {
    flip(s.dice, damaged.term->value);
  } else {
    std::visit([&](auto& said) { flip_one(s.dice, said.fields); }, damaged.said);
  }
  const std::string link = filter_text({.from = damaged.from, .to = damaged.to});
  s.script.say("drop " + flight_text(s.stage(), flight));
  s.script.say(to_text(damaged));
  s.script.attempt("deliver last " + link);
}

// ---- before and after

// Nobody says anything in a cluster of one server, and nothing is damaged there.
void wait_for_a_message(Scene& s) {
  constexpr int most_moments = 100;
  for (int moment = 0; moment < most_moments && !s.script.over(); ++moment) {
    if (!s.stage().in_flight().empty()) return;
    s.wait(1, 60);
  }
}

void some_life(Scene& s) {
  for (auto left = s.dice.number(0, 4); left > 0 && !s.script.over(); --left) {
    const ServerId server = s.dice.one_of(s.everyone());
    switch (s.dice.number(0, 3)) {
      case 0:
        s.elect(server);
        break;
      case 1:
        s.crash_and_restart(server);
        break;
      case 2:
        s.script.say("isolate " + to_string(server));
        s.wait(100, 900);
        s.script.say("heal");
        break;
      default:
        s.propose(s.leader_or_any());
    }
    s.wait(1, 200);
  }
}

// Each time without others, so that whoever was lied to is needed.
void demand_life(Scene& s) {
  for (int round = 0; round < 3 && !s.script.over(); ++round) {
    const unsigned minority = (s.everyone().size() - 1) / 2;
    const ServerSet absent = s.dice.some_of(s.everyone(), minority);
    for (const ServerId server : absent) s.script.attempt("crash " + to_string(server));
    demand_commit(s);
    s.clear();
    s.wait(1, 300);
  }
}

}  // namespace

void live_with_damaged_message(Scene& s) {
  s.wait(100, 900);
  some_life(s);
  wait_for_a_message(s);
  damage_one(s);
  s.clear();
  s.script.say("network delay 1..10ms loss 0% duplicate 0%");
  demand_life(s);
}

}  // namespace raft
