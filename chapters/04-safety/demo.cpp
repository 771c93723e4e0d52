// Chapter 4's demo: three safety rules. Each run is shown with the rule disabled, then enabled.

#include <fmt/format.h>

#include <string>
#include <vector>

#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_4 {

using namespace demo;

constexpr const char* booking = "book 7A Ada";
constexpr LogIndex booking_index{2};

// Figure 8 needs a follower to receive an old entry without the leader's no-op, so each
// AppendEntries carries one entry. Only `watched` is checked if a rule is disabled.
StageSetup cluster(unsigned servers, const std::string& disabled = "",
                   Invariant watched = Invariant::leader_completeness) {
  InvariantSet invariants = disabled.empty() ? InvariantSet::all() : InvariantSet{};
  invariants.add(watched);
  return {.node = *find_node_type("plain-safety", disabled),
          .servers = servers,
          .entries_per_message = 1,
          .watched = invariants};
}

bool is_confirmed(const Stage& stage) { return stage.store(S1).get("7A") == "Ada"; }

// ---- The election restriction

Stage run_stale_candidate(const StageSetup& setup) {
  Stage stage = led_by_s1(setup);
  stage.caption("Ada's booking reaches S2, but not S3.");
  stage.propose(S1, booking);
  stage.drop({.to = S3});
  settle(stage);
  require(stage, is_confirmed(stage), "S1 commits Ada's booking with S2");
  require(stage, index_of(stage, S2, booking) == booking_index, "the booking follows S1's no-op");
  stage.caption("S1 crashes, and S3 asks for votes.");
  stage.crash(S1);
  hold_election(stage, S3);
  return stage;
}

void election_restriction(Scene& scene) {
  scene.say(
      "Ada's booking, [1:7A Ada], is committed on S1 and S2. Then S1 crashes. S3, which missed the "
      "booking, asks for votes. Each leader starts its term with an empty entry, a no-op.");
  scene.ask("Does S2 vote for S3?");
  const Stage without = run_stale_candidate(cluster(3, "election-restriction"));
  scene.show_logs(without, "Without the election restriction",
                  {S3, booking_index, "Ada is missing"});
  scene.verdict(Finding::broken, without, violates(without, "Leader Completeness"),
                "S3 leads without a committed entry (Leader Completeness)");

  const Stage with = run_stale_candidate(cluster(3));
  require(with, with.view(S2).term_and_vote.voted_for != S3, "S2 denies its vote");
  scene.show_logs(with, "With it", {S2, booking_index, "so S2 denies its vote"});
  scene.verdict(Finding::safe, with, !with.leader(), "S3 is not elected, and Ada keeps 7A");
}

// ---- Figure 8 of the paper, with terms one lower

// The restarted server's first election is for a term that another server has already won.
void restart_and_elect(Stage& stage, ServerId server) {
  stage.restart(server);
  stage.time_out(server);
  stage.drop();
  elect(stage, server);
}

// Returns the cluster after each of the stages (a) to (d).
std::vector<Stage> run_figure_8(const StageSetup& setup) {
  std::vector<Stage> stages;
  Stage stage = led_by_s1(setup);
  stage.caption("(a) S1 sends Ada's booking only to S2.");
  stage.propose(S1, booking);
  stage.deliver({.from = S1, .to = S2});
  stage.drop();
  stages.push_back(stage);

  stage.caption("(b) S1 crashes, and S5 asks for votes.");
  stage.crash(S1);
  elect(stage, S5);
  stage.drop();
  stages.push_back(stage);

  stage.caption("(c) S5 crashes. S1 restarts, and sends the booking to S3.");
  stage.crash(S5);
  restart_and_elect(stage, S1);
  stage.drop({.to = S4});
  stage.drop({.to = S5});
  round_trip(stage, S1, S2);
  round_trip(stage, S1, S3);  // S3 rejects the no-op
  round_trip(stage, S1, S3);  // and accepts the booking
  require(stage, stores(stage, S3, booking), "S3 receives the booking in stage (c)");
  stages.push_back(stage);

  stage.caption("(d) S1 crashes, and S5 restarts.");
  stage.crash(S1);
  stage.drop();
  restart_and_elect(stage, S5);
  settle(stage);
  require(stage, !stores(stage, S3, booking), "S5 overwrites the booking in stage (d)");
  stages.push_back(stage);
  return stages;
}

// As in the paper, an entry shows only its term. Ada's also shows her name.
std::string terms_in_log(const Stage& stage, ServerId server) {
  std::string text;
  const View view = stage.view(server);
  for (const Entry& entry : view.log->entries()) {
    text += "[" + to_string(entry.term) + (entry.command.bytes() == booking ? ":Ada]" : "]");
  }
  return text;
}

Table side_by_side(const std::vector<Stage>& stages, char letter) {
  std::vector<Table::Row> rows = {{""}, {"S1"}, {"S2"}, {"S3"}, {"S4"}, {"S5"}, {"Ada"}};
  for (const Stage& stage : stages) {
    require(stage, stage.leader().has_value(), "each stage ends with a leader");
    rows.front().push_back(fmt::format("({}) {} leads", letter++, to_string(*stage.leader())));
    for (const ServerId server : stage.servers()) {
      rows[server.value].push_back(terms_in_log(stage, server));
    }
    rows.back().emplace_back(is_confirmed(stage) ? "has her ok" : "waits");
  }
  Table table;
  for (const Table::Row& row : rows) table.add_row(row);
  return table;
}

void figure_8(Scene& scene) {
  scene.say(
      "(a) Ada's booking reaches only S2. (b) S1 crashes, and S5 wins term 2 without it. (c) S5 "
      "crashes. S1 wins term 3, and copies the booking to S3. (d) S1 crashes, and S5 wins term 4. "
      "Each entry shows its term, and all but Ada's are the leaders' no-ops.");
  scene.ask("In (c), three of five servers store the booking. Is it safe to commit?");
  const std::vector<Stage> without =
      run_figure_8(cluster(5, "commit-current-term", Invariant::state_machine_safety));
  Table table = side_by_side(without, 'a');
  table.mark_cell(3, "too early");
  scene.show(table, "Without the commit check");
  scene.verdict(Finding::broken, without.back(), violates(without.back(), "State Machine Safety"),
                "in (d), S5 overwrites a confirmed booking (State Machine Safety)");

  const std::vector<Stage> with = run_figure_8(cluster(5));
  Stage other_ending = with[2];
  round_trip(other_ending, S1, S3);
  require(other_ending, is_confirmed(other_ending), "S1 commits once S3 stores its no-op");
  table = side_by_side({with[2], with[3], other_ending}, 'c');
  table.mark_cell(3, "[3] is on a majority");
  scene.show(table, "With it, (c) ends either in (d), or in (e) if S1 survives");
  scene.verdict(Finding::safe, with.back(), !is_confirmed(with.back()),
                "Ada gets her ok only when the booking can no longer be overwritten");
}

// ---- Persistence

Stage run_second_vote(const StageSetup& setup) {
  Stage stage(setup);
  stage.time_out(S1);
  round_trip(stage, S1, S2);
  require(stage, stage.leader() == S1, "S1 wins with S2's vote");
  stage.drop();
  stage.caption("S2 crashes and restarts. S3 asks for its vote in the same term.");
  stage.crash(S2);
  stage.restart(S2);
  stage.time_out(S3);
  round_trip(stage, S3, S2);
  return stage;
}

Table votes(const Stage& stage) {
  Table table{"", "role", "term", "voted for"};
  for (const ServerId server : stage.servers()) {
    const auto [term, vote] = stage.view(server).term_and_vote;
    table.add({to_string(server), role_or_crashed(stage, server), to_string(term),
               vote ? to_string(*vote) : "none"});
    if (server == S2 && vote) table.mark_row(vote == S1 ? "restored from disk" : "its second vote");
  }
  return table;
}

void persistence(Scene& scene) {
  scene.say(
      "S1 wins term 1 with S2's vote, and S2 crashes and restarts. S3 has received nothing, and "
      "also requests votes for term 1.");
  scene.ask("Does S2 vote again?");
  const Stage without = run_second_vote(cluster(3, "persist-vote", Invariant::election_safety));
  scene.show(votes(without), "Without a persistent vote");
  scene.verdict(Finding::broken, without, violates(without, "Election Safety"),
                "term 1 has two leaders (Election Safety)");

  const Stage with = run_second_vote(cluster(3));
  scene.show(votes(with), "With it");
  scene.verdict(Finding::safe, with, with.view(S3).role == RoleName::candidate,
                "S1 is the only leader of term 1");
}

}  // namespace chapter_4

int demo_safety(Telling& tell) {
  using namespace chapter_4;
  return play(tell, "2a",
              {{"The election restriction", election_restriction},
               {"Figure 8", figure_8},
               {"Persistence", persistence}});
}

}  // namespace raft
