// Uses only header paths and names of release 7a99c81, especially those that changed later.

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "background/log.h"
#include "background/majority.h"
#include "campaign/hardship.h"
#include "campaign/trouble.h"
#include "check.h"
#include "cluster/client.h"
#include "membership/raft.h"
#include "simulation/scenario_run.h"
#include "simulation/scenario_tokens.h"
#include "simulation/shrink.h"
#include "simulation/stage.h"
#include "tracing/client_history.h"
#include "tracing/json_lines.h"
#include "tracing/replay.h"
#include "tracing/told.h"
#include "tracing/words.h"
#include "zoo/durability.h"
#include "zoo/spoiled.h"
#include "zoo/zoo.h"

namespace raft {
namespace {

constexpr ServerId S1{1}, S2{2};

void a_node_commits_a_command() {
  Raft node({.me = S1, .voters = ServerSet::first(1)});
  Effects effects;
  node.step(ElectionTimeout{}, effects);
  const std::vector<Command> commands{Command("x=1")};
  node.step(Input{Propose{commands}}, effects);
  check(std::holds_alternative<Accepted>(effects.answer), "the proposal is accepted");
  check(node.log[effects.apply.up_to].command == commands[0], "a single server applies x=1");
  check(!has_majority(ServerSet::first(1), ServerSet::first(2)), "one of two is no majority");
}

void the_simulator_records_a_run() {
  Stage stage({.node = *find_node_type("raft")});
  stage.time_out(S1);
  check(stage.deliver({.kind = MessageKind::append_entries}) == 0, "no AppendEntries is in flight");
  check(stage.deliver({.kind = MessageKind::request_vote}) == 2, "two RequestVotes are");
  stage.deliver_all();
  check(stage.disk(S2).term_and_vote.voted_for == S1, "S2 has saved its vote");

  const auto trace = from_json_lines(to_json_lines(stage.trace()));
  check(trace && has_terms(*trace), "the trace can be read back");
  const Journeys journeys(*trace);
  check(type_of(journeys.find(1)->message()) == "RequestVote", "the first message is RequestVote");
  check(told(*trace, ToldOptions{.words = true}).contains("\"words\""), "told() adds sentences");
}

bool detects_double_vote(bool judge) {
  Stage stage({.node = *find_node_type("safety", "Durability"), .judge = judge});
  stage.time_out(S1);
  stage.deliver({.from = S1, .to = S2});
  stage.crash(S2);
  stage.restart(S2);
  stage.time_out(ServerId{3});
  stage.deliver({.from = ServerId{3}, .to = S2});
  return stage.violation().has_value();
}

void errors_have_their_old_names() {
  const ScenarioError error = parse_scenario("servers 3\nnonsense\n", "file").error().front();
  check(error.line == 2, "a scenario error has a line");
  const TraceError bad = from_json_lines("{").error();
  check(to_string(bad).starts_with("line 1"), "a trace error has a line");
  check(read_server("S2") == S2 && !read_server("S65"), "read_server() parses server names");
}

void a_rejected_request_is_left_out_of_the_history() {
  Trace trace;
  trace.events.push_back({.what = trace::Invoked{1, 1, "x=1"}});
  check(client_history(trace).size() == 1, "a pending request is in the history");
  trace.events.push_back({.what = trace::Returned{1, 1, trace::Outcome::refused, ""}});
  check(client_history(trace).empty(), "a rejected request is not");
}

void lines_are_shrunk() {
  using Lines = std::vector<std::string>;
  const auto fails = [](const Lines& lines) { return std::ranges::count(lines, "x") == 2; };
  check(shrink(Lines{"a", "x", "b", "x", "c"}, fails) == Lines{"x", "x"}, "shrink() drops lines");
}

void bugs_and_faults_have_their_old_names() {
  check(std::ranges::count(zoo(), "vote-not-saved", &Bug::name) == 1, "zoo() lists the bugs");
  check(!hardships().empty() && !old_stories().empty(), "the fuzzer lists its faults");

  const Bug bug = spoiled<VoteNotSaved>({.name = "mine"});
  Stage stage({.node = &bug.node});
  stage.time_out(S1);
  stage.deliver({.from = S1, .to = S2});
  check(!stage.disk(S2).term_and_vote.voted_for, "spoiled() puts the bug into the node");
}

}  // namespace
}  // namespace raft

int main() {  // NOLINT(bugprone-exception-escape): an exception should fail the test
  raft::a_node_commits_a_command();
  raft::the_simulator_records_a_run();
  check(raft::detects_double_vote(true), "invariants are checked if `judge` is true");
  check(!raft::detects_double_vote(false), "and not if it is false");
  raft::errors_have_their_old_names();
  raft::a_rejected_request_is_left_out_of_the_history();
  raft::lines_are_shrunk();
  raft::bugs_and_faults_have_their_old_names();
}
