// Chapter 4's demo: three safety rules. Each run is shown with the rule disabled, then enabled.

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "cli/console/telling.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"

namespace raft {
namespace chapter_4 {

constexpr ServerId S1{1}, S2{2}, S3{3}, S4{4}, S5{5};

// Figure 8 needs a follower to receive an old entry without the leader's no-op, so each
// AppendEntries carries one entry. Only `watched` is checked if a rule is disabled.
Stage cluster(unsigned servers, const std::string& disabled = "",
              Invariant watched = Invariant::leader_completeness) {
  InvariantSet invariants = disabled.empty() ? InvariantSet::all() : InvariantSet{};
  invariants.add(watched);
  return Stage({.node = *find_node_type("plain-safety", disabled),
                .title = "Chapter 4: safety" + (disabled.empty() ? "" : ", without " + disabled),
                .servers = servers,
                .entries_per_message = 1,
                .watched = invariants});
}

void hold_election(Stage& stage, ServerId candidate) {
  stage.time_out(candidate);
  stage.deliver({.kind = kind_of<RequestVote>()});
  stage.deliver({.kind = kind_of<RequestVoteReply>()});
}

// The restarted server's first election is for a term that another server has already won.
void restart_and_elect(Stage& stage, ServerId server) {
  stage.restart(server);
  stage.time_out(server);
  stage.drop();
  hold_election(stage, server);
}

void round_trip(Stage& stage, ServerId from, ServerId to) {
  stage.deliver({.from = from, .to = to});
  stage.deliver({.from = to, .to = from});
}

void claim_violation(Telling& tell, const Stage& stage, std::string_view invariant,
                     std::string_view reason) {
  tell.claim(stage.violation() && stage.violation()->invariant == invariant,
             fmt::format("{} is violated: {}", invariant, reason));
}

// ---- The election restriction

Stage run_stale_candidate(Stage stage) {
  hold_election(stage, S1);
  stage.deliver_all();
  stage.propose(S1, "book 7A Ada");
  stage.drop({.to = S3});
  stage.deliver_all();
  stage.crash(S1);
  hold_election(stage, S3);
  return stage;
}

void election_restriction(Telling& tell) {
  tell.heading("The election restriction");
  tell.say(
      "Chapter 4 adds three rules. We'll run its code with each rule disabled, and then repeat the "
      "run with the rule enabled. Lines marked ok are claims that this program has checked.");
  tell.say(
      "Each table row shows a server's log. An entry is written term:command, and 1:- is the "
      "no-op, an empty entry, that the leader of term 1 appends when it is elected. \"commit\" is "
      "the highest index that the server knows to be committed.");
  tell.say(
      "S1 commits Ada's booking with S2 and crashes. S3, which never received the booking, starts "
      "an election. Without the election restriction, S2 votes for it:");
  const Stage without = run_stale_candidate(cluster(3, "election-restriction"));
  tell.show_logs(without);
  claim_violation(tell, without, "Leader Completeness", "leader S3 is missing a committed entry");
  tell.say("With the restriction, S2 denies its vote, because its own log is more up-to-date:");
  const Stage with = run_stale_candidate(cluster(3));
  tell.show_logs(with);
  tell.claim(!with.violation() && !with.leader(), "S3 is not elected, and Ada's booking survives");
}

// ---- Figure 8 of the paper, with terms one lower

void append_in_two_terms(Stage& stage) {
  hold_election(stage, S1);
  stage.deliver_all();
  stage.propose(S1, "book 7A Ada");
  stage.deliver({.from = S1, .to = S2});
  stage.drop();
  stage.crash(S1);
  hold_election(stage, S5);
  stage.drop();
}

void replicate_the_old_entry(Stage& stage) {
  stage.crash(S5);
  restart_and_elect(stage, S1);
  stage.drop({.to = S4});
  stage.drop({.to = S5});
  round_trip(stage, S1, S2);
  round_trip(stage, S1, S3);  // S3 rejects the no-op
  round_trip(stage, S1, S3);  // and accepts the booking
}

void elect_s5_again(Stage& stage) {
  stage.crash(S1);
  stage.drop();
  restart_and_elect(stage, S5);
}

Stage figure_8_unchecked(Telling& tell) {
  Stage stage = cluster(5, "commit-current-term");
  tell.about(stage);
  tell.heading("Figure 8 and the commit check");
  tell.say(
      "This five-server run is Figure 8 of the Raft paper. S1 leads term 1, and replicates Ada's "
      "booking only to S2 before it crashes. S5 wins term 2 with votes from S3 and S4, and appends "
      "its no-op at the same index:");
  append_in_two_terms(stage);
  tell.show_logs(stage);
  tell.say(
      "S5 crashes. S1 restarts, wins term 3 and replicates the booking to S3. Three of five "
      "servers now store it. The commit check is disabled, so S1 commits it, although it is an "
      "entry from an earlier term:");
  replicate_the_old_entry(stage);
  tell.show_logs(stage);
  tell.say(
      "S1 crashes and S5 restarts. S3 and S4 elect S5 in term 4, because its last entry has term 2 "
      "and theirs have term 1:");
  elect_s5_again(stage);
  tell.show_logs(stage);
  claim_violation(tell, stage, "Leader Completeness", "leader S5 is missing a committed entry");
  tell.new_stage();
  return stage;
}

void figure_8_checked(Telling& tell) {
  tell.say(
      "With the commit check, a leader counts replicas only for entries of its current term. In "
      "the same run, S1's commit index stays at 0, where its restart left it. S5 still wins, and "
      "overwrites the booking on S2 and S3:");
  Stage stage = cluster(5);
  append_in_two_terms(stage);
  replicate_the_old_entry(stage);
  elect_s5_again(stage);
  stage.deliver_all();
  tell.show_logs(stage);
  tell.claim(!stage.violation() && stage.leader() == S5 && stage.store(S1).values().empty(),
             "no invariant is violated: the booking was never committed or confirmed");
}

// ---- Persistence

Stage run_second_vote(Stage stage) {
  stage.time_out(S1);
  round_trip(stage, S1, S2);
  stage.drop();
  stage.crash(S2);
  stage.restart(S2);
  stage.time_out(S3);
  round_trip(stage, S3, S2);
  return stage;
}

void persistence(Telling& tell) {
  tell.heading("Persistence");
  tell.say(
      "S1 wins term 1 with S2's vote, and S2 crashes and restarts. S3 has received nothing, and "
      "also requests votes for term 1. If S2 did not persist its vote, it votes again:");
  const Stage without = run_second_vote(cluster(3, "persist-vote", Invariant::election_safety));
  tell.show_votes(without);
  claim_violation(tell, without, "Election Safety", "term 1 has two leaders");
  tell.say("If S2 restores its vote from disk, it denies S3's request:");
  const Stage with = run_second_vote(cluster(3));
  tell.show_votes(with);
  tell.claim(!with.violation() && with.view(S3).role == RoleName::candidate,
             "S1 is the only leader of term 1");
}

}  // namespace chapter_4

int demo_safety(Telling& tell) {
  using namespace chapter_4;
  election_restriction(tell);
  const Stage figure_8 = figure_8_unchecked(tell);
  figure_8_checked(tell);
  persistence(tell);
  return tell.end(figure_8, "Leader Completeness");
}

}  // namespace raft
