#include "sim/campaign/drills.h"

#include <fmt/format.h>

#include <string_view>

#include "raft/core/majority.h"
#include "sim/campaign/demands.h"
#include "sim/campaign/rest.h"

namespace raft {
namespace {

// ---- what drills are made of

void set_apart(Scene& s, ServerSet group) {
  s.script.say(fmt::format("partition {} | {}", to_string(group), to_string(s.everyone() - group)));
}

// So many voters, with the leader and without the heir.
ServerSet leaders_side(Scene& s, ServerId leader, ServerId heir, unsigned count) {
  return s.dice.some_of(s.voters_of(leader).without(leader).without(heir), count - 1).with(leader);
}

ServerSet bare_majority(Scene& s, ServerId leader, ServerId heir) {
  return leaders_side(s, leader, heir, majority_of(s.voters_of(leader).size()));
}

// The shortest election timeout passes on a clock of this speed. Whoever has heard no leader since
// may lose patience at any moment, so a `timeout` then takes nothing from a lease.
void wait_out_promises(Scene& s, std::uint64_t permille = 1000) {
  const std::uint64_t time = std::uint64_t{s.timing().election_timeout_min} * 1000 / permille + 2;
  s.wait(time, time + 3);
}

bool ask_to_hand_over(Scene& s, ServerId leader, ServerId heir) {
  return s.script.attempt(fmt::format("transfer {}->{}", to_string(leader), to_string(heir)));
}

std::optional<ServerId> next_leader(Scene& s, ServerId old) {
  const bool elected = s.comes_about("leader among " + to_string(s.voters_of(old).without(old)));
  return elected ? s.leader() : std::nullopt;
}

// ---- reads at a leader that has been replaced (dissertation section 6.4)

// The leader asks whether it leads. The answers also give it a new lease.
void let_leader_verify(Scene& s, ServerId leader) {
  s.script.attempt(fmt::format("read {} {}", to_string(leader), Script::key));
  s.wait_for_messages(2);
}

// Once another has committed a new value, the old leader must not answer with the one that it has,
// whatever confirmations are still on their way to it.
void demand_no_stale_read(Scene& s, ServerId old, std::string_view how) {
  const std::string read = fmt::format("read {} {}", to_string(old), Script::key);
  const std::string stale = fmt::format("{} = {}", read, s.stage().store(old).get(Script::key));
  const auto next = next_leader(s, old);
  if (!next || !s.comes_about("committed " + s.propose(*next))) return;
  s.script.attempt(fmt::format("{} {}", read, how));
  s.script.say("heal");
  s.script.attempt(fmt::format("deliver ->{} VerifyLeaderReply", to_string(old)));
  s.script.say("expect not " + stale);
}

// They come twice, so that some are left when their own round has ended.
void delay_confirmations(Scene& s, ServerId leader, ServerId heir) {
  const std::string confirmations = fmt::format("->{} VerifyLeaderReply", to_string(leader));
  s.script.say("hold " + confirmations);
  let_leader_verify(s, leader);
  s.script.attempt("duplicate " + confirmations);
  set_apart(s, {leader});
  wait_out_promises(s);
  s.script.attempt("timeout " + to_string(heir));
}

void read_confirmed_late(Scene& s, ServerId leader, ServerId heir) {
  delay_confirmations(s, leader, heir);
  demand_no_stale_read(s, leader, "verified");
}

void lease_confirmed_late(Scene& s, ServerId leader, ServerId heir) {
  delay_confirmations(s, leader, heir);
  demand_no_stale_read(s, leader, "by lease");
}

// All clocks are as wrong as they may be: the leader's is slow, and the others are fast.
void lease_on_wrong_clocks(Scene& s, ServerId leader, ServerId heir) {
  const std::uint32_t slow = 1000 - s.timing().clock_error;
  const std::uint32_t fast = 1000 + s.timing().clock_error;
  for (const ServerId server : s.voters_of(leader)) {
    const double speed = (server == leader ? slow : fast) / 1000.0;
    s.script.say(fmt::format("clock {} x{}", to_string(server), speed));
  }
  let_leader_verify(s, leader);
  set_apart(s, {leader});
  wait_out_promises(s, fast);
  s.script.attempt("timeout " + to_string(heir));
  demand_no_stale_read(s, leader, "by lease");
}

// Those who have granted it start again, and are asked by one who has promised nothing.
void lease_of_restarted_voters(Scene& s, ServerId leader, ServerId heir) {
  const ServerSet grantors = bare_majority(s, leader, heir);
  set_apart(s, grantors);
  wait_out_promises(s);
  let_leader_verify(s, leader);
  set_apart(s, {leader});
  for (const ServerId server : grantors.without(leader)) s.crash_and_restart(server);
  s.script.attempt("timeout " + to_string(heir));
  demand_no_stale_read(s, leader, "by lease");
}

// The leader calls its heir, and never hears what came of it.
void lease_after_handover(Scene& s, ServerId leader, ServerId heir) {
  let_leader_verify(s, leader);
  ask_to_hand_over(s, leader, heir);
  s.script.attempt(fmt::format("deliver {}-> TimeoutNow", to_string(leader)));
  set_apart(s, {leader});
  demand_no_stale_read(s, leader, "by lease");
}

// ---- leaving office (dissertation sections 3.10 and 6.2)

// The last entry is late, by less than the time between two heartbeats: nobody takes it for lost,
// and nobody loses patience. The heir must wait for it, and then win.
void handover_to_laggard(Scene& s, ServerId leader, ServerId heir) {
  s.hold_words(leader, {heir});
  s.propose(leader);
  if (!ask_to_hand_over(s, leader, heir)) return;
  s.wait_for_messages(2);
  s.script.say(fmt::format("expect not role {} = candidate", to_string(heir)));
  s.let_go_of_words(leader, {heir}, false);
  demand(s, "not leader " + to_string(leader));
  demand(s, "leader " + to_string(heir));
}

// It is not enough that others elect a new one: it must know.
void demand_resignation(Scene& s, ServerId leader) {
  demand(s, fmt::format("not role {} = leader", to_string(leader)));
}

void leader_without_disk(Scene& s, ServerId leader, ServerId) {
  s.script.say(fmt::format("disk {} stuck", to_string(leader)));
  s.propose(leader);
  demand_resignation(s, leader);
}

// The heir loses its vote. The leader is left with the learners, and with one voter too few.
void leader_among_learners(Scene& s, ServerId leader, ServerId heir) {
  s.script.attempt(fmt::format("add {} as learner via {}", to_string(heir), to_string(leader)));
  s.wait_for_messages(6);
  const Configuration members = s.stage().view(leader).members;
  if (!members.learners.contains(heir)) return;
  const unsigned too_few = majority_of(members.voters.size()) - 1;
  set_apart(s, leaders_side(s, leader, heir, too_few) | members.learners);
  demand_resignation(s, leader);
}

// ---- the leader's own disk (dissertation section 10.2.1)

// The leader writes entries that the next one replaces with fewer. Whether it then leads again.
bool returns_with_shorter_log(Scene& s, ServerId leader, ServerId heir) {
  set_apart(s, {leader});
  for (auto left = s.dice.number(3, 6); left > 0; --left) s.propose(leader);
  wait_out_promises(s);
  s.script.attempt("timeout " + to_string(heir));
  const auto next = next_leader(s, leader);
  s.script.say("heal");
  return next && ask_to_hand_over(s, *next, leader) && s.comes_about("leader " + to_string(leader));
}

// A majority needs the leader's disk, which once had another entry in this place.
void place_written_before(Scene& s, ServerId leader, ServerId heir) {
  if (!returns_with_shorter_log(s, leader, heir)) return;
  s.wait_for_messages(4);
  set_apart(s, bare_majority(s, leader, heir));
  s.script.say(fmt::format("disk {} stuck", to_string(leader)));
  const std::string command = s.propose(leader);
  s.wait_for_messages(4);
  s.script.say("expect not committed " + command);
}

// All but the first need chapter 10.
constexpr Drill all_drills[] = {
    {"read that is confirmed late", read_confirmed_late},
    {"lease that is confirmed late", lease_confirmed_late},
    {"lease on wrong clocks", lease_on_wrong_clocks},
    {"lease of voters that restart", lease_of_restarted_voters},
    {"lease after a handover", lease_after_handover},
    {"handover to a laggard", handover_to_laggard},
    {"leader whose disk is stuck", leader_without_disk},
    {"leader among learners", leader_among_learners},
    {"place that was written before", place_written_before},
};

}  // namespace

std::span<const Drill> drills_of(const NodeType& node) {
  const NodeType& complete = **find_node_type(node.name);
  if (complete.hands_over) return all_drills;
  return std::span(all_drills).first(complete.answers_reads ? 1 : 0);
}

void make_drill(Scene& s, const Drill& drill) {
  const auto leader = bring_to_rest(s);
  if (!leader || s.voters_of(*leader).size() < 3) return;
  s.script.say(fmt::format("note \"A drill: a {}.\"", drill.name));
  drill.make(s, *leader, s.dice.one_of(s.voters_of(*leader).without(*leader)));
}

}  // namespace raft
