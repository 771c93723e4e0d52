#include "sim/campaign/demands.h"

#include <fmt/format.h>

#include <algorithm>

#include "analysis/rendering/words.h"
#include "sim/campaign/survivors.h"

namespace raft {
namespace {

std::uint64_t longest_timeout(const Scene& s) {
  return s.stage().setup().timing.election_timeout_max;
}

// A server that knows that it is out stands for no election.
ServerSet possible_candidates(const Scene& s) {
  ServerSet candidates;
  for (const ServerId server : s.acting()) {
    if (!knows_it_is_out(s, server)) candidates.add(server);
  }
  return candidates;
}

bool all_know_the_same_members(const Scene& s) {
  const ServerSet candidates = possible_candidates(s);
  const auto members = [&](ServerId server) { return s.stage().view(server).members; };
  return std::ranges::all_of(
      candidates, [&](ServerId server) { return members(server) == members(*candidates.begin()); });
}

// In milliseconds. An election fails when two servers lose patience almost together, and that this
// happens twenty times in a row does not happen. But one who has not heard of the latest members
// asks the wrong ones for their votes, and each time takes a new term that the only one who could
// win does not hear of in time; and so does one whose clock runs too fast. Pre-vote ends this;
// without it chance does, and takes longer.
std::uint64_t limit(const Scene& s) {
  const bool undisturbed = s.must_be_live() || (all_know_the_same_members(s) && !s.hasty);
  return longest_timeout(s) * (undisturbed ? 20 : 300);
}

// A leader that hears nobody must not be taken for the one that is waited for: one that is paused,
// say, and was deposed meanwhile.
std::optional<ServerId> demand_leader(Scene& s) {
  const auto hears_nobody = [&](ServerId server) { return (s.deaf | s.paused()).contains(server); };
  auto leader = s.stage().leader();
  while (leader && hears_nobody(*leader) && !s.script.over()) {
    demand(s, "not leader " + to_string(*leader));
    leader = s.stage().leader();
  }
  demand(s, "leader");
  return s.script.over() ? std::nullopt : s.stage().leader();
}

std::string voters_are(ServerId server, const Configuration& members) {
  return fmt::format("voters {} = {}", to_string(server), members_text(members));
}

// What an earlier leader has left in the log must be committed without a client's help, by the
// no-op with which a term begins. (Paper section 8.)
void demand_everything_committed(Scene& s) {
  const auto leader = s.stage().leader();
  if (!leader || s.script.over()) return;
  const LogIndex last = s.stage().view(*leader).log->last_index();
  // Another election can add a second no-op, which is committed in the same step.
  demand(s, fmt::format("commit {} >= {}", to_string(*leader), to_string(last)));
}

// Where reads rest on leases nobody is paused: who was to be runs on, with the disk that it had.
void mend_stuck_members(Scene& s) {
  const auto leader = s.stage().leader();
  if (!leader || s.script.over()) return;
  const View view = s.stage().view(*leader);
  for (const ServerId server : view.members.everyone() & s.acting()) {
    const bool behind = s.stage().applied(server) < view.commit_index;
    if (behind && s.stage().disk_model(server).stuck) mend(s, server);
  }
}

void demand_same_members(Scene& s) {
  const auto leader = s.stage().leader();
  if (!leader || s.script.over()) return;
  const Configuration members = s.stage().view(*leader).members;
  for (const ServerId server : members.everyone() & s.acting())
    demand(s, voters_are(server, members));
}

// The leader stops in the middle of its last command. Nobody else will write.
void last_words(Scene& s) {
  const auto leader = s.stage().leader();
  if (!leader || s.script.over()) return;
  s.propose(*leader);
  s.wait(1, s.delay());
  s.crash_and_restart(*leader);
}

}  // namespace

void demand(Scene& s, const std::string& condition) {
  s.script.attempt(fmt::format("run until {} within {}ms", condition, limit(s)));
  s.script.say("expect " + condition);
}

// A leader may lose its office again while the last words of the troubles arrive, or remove itself
// when it commits a change that it found in its log. So there is more than one attempt.
void demand_commit(Scene& s) {
  constexpr int most_attempts = 10;
  std::string command;
  bool has_backlog = false;
  for (int attempt = 0; attempt < most_attempts && !s.script.over(); ++attempt) {
    const auto leader = demand_leader(s);
    if (!leader) continue;
    command = s.propose(*leader);
    const auto patience = longest_timeout(s);
    const LogIndex before = s.stage().summary(*leader).commit_index;
    const bool committed =
        s.script.attempt(fmt::format("run until committed {} within {}ms", command, patience));
    has_backlog = !committed && s.stage().summary(*leader).commit_index > before;
    if (committed) break;
  }
  // With tight flow control, the command can wait behind hundreds of clients' retries.
  if (has_backlog) {
    s.script.attempt(fmt::format("run until committed {} within {}ms", command, limit(s)));
  }
  s.script.say("expect committed " + command);
}

void demand_finished_change(Scene& s) {
  const auto leader = s.stage().leader();
  if (!leader || s.script.over()) return;
  const Configuration now = s.stage().view(*leader).members;
  demand(s, voters_are(*leader, {.voters = now.voters, .learners = now.learners}));
}

// First the last words of all that was before arrive.
void demand_steady_leader(Scene& s) {
  s.wait(longest_timeout(s), longest_timeout(s));
  const auto leader = s.stage().leader();
  if (s.script.over() || !leader) return;
  if (!s.must_be_live() && !all_know_the_same_members(s)) return;
  const std::string name = to_string(*leader);
  const Term term = s.stage().view(*leader).term_and_vote.current_term;
  s.wait(2 * longest_timeout(s), 4 * longest_timeout(s));
  // It may have been elected with its own removal in its log, and have committed that.
  if (s.stage().leader() != leader && !s.voters_of(*leader).contains(*leader)) return;
  s.script.say(fmt::format("expect term {} = {}", name, to_string(term)));
  s.script.say("expect leader " + name);
}

void demand_agreement(Scene& s) {
  s.script.say("stop clients");
  s.wait(1000, 1000);
  if (s.dice.chance(50)) last_words(s);
  demand_leader(s);
  demand_finished_change(s);
  demand_leader(s);
  demand_everything_committed(s);
  mend_stuck_members(s);
  demand(s, "applied");
  demand_same_members(s);
  s.script.say("expect same stores");
  s.script.say("expect linearizable");
  s.script.say("expect safe");
}

}  // namespace raft
