// Chapter 5's demo: two ways for a membership change to lose committed entries, their cures, and
// a change that replaces two servers.

#include <fmt/format.h>

#include <string>
#include <variant>

#include "analysis/rendering/words.h"
#include "tools/cli/console/narrated_run.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_5 {

using namespace demo;

// ---- Disjoint majorities

Stage grow_to_five(const char* disabled_rule) {
  Stage stage = led_by_s1({.node = *find_node_type("plain-membership", disabled_rule)});
  stage.caption("We add S4 and S5. S1's messages to S2 and S3 are delayed.");
  for (const ServerId server : {S2, S3}) stage.hold({.from = S1, .to = server});
  for (const ServerId server : {S4, S5}) stage.join(server);
  stage.reconfigure(S1, stage.servers());
  settle(stage);
  stage.caption("Ada books seat 7A.");
  stage.propose(S1, "book 7A Ada");
  settle(stage);
  require(stage, stores(stage, S5, "book 7A Ada"), "the new servers receive Ada's booking");
  stage.caption("S2 asks S3 for its vote.");
  stage.time_out(S2);
  round_trip(stage, S2, S3);
  return stage;
}

void disjoint_majorities(Scene& scene) {
  scene.say(
      "A configuration such as {S1 S2 S3} lists the voters. After its no-op, the empty entry that "
      "starts a term, S1 appends a configuration that adds S4 and S5, and then Ada's booking. S2 "
      "and S3 receive neither. Then S2 times out.");
  scene.ask("S1, S4 and S5 are a majority. So are S2 and S3. Which one counts?");
  const Stage without = grow_to_five("joint-consensus");
  scene.show_logs(without, "With a direct switch",
                  {S2, LogIndex{3}, "leads without Ada's booking"});
  scene.verdict(Finding::broken, without, violates(without, "Leader Completeness"),
                "one majority commits, and the other elects S2 (Leader Completeness)");

  const Stage with = grow_to_five("");
  require(with, with.view(S1).members.joint(), "S1 uses a joint configuration");
  scene.show_logs(with, "With joint consensus, written {new | old}",
                  {S1, with.view(S1).members_since, "needs a majority of each set"});
  scene.verdict(Finding::safe, with, with.store(S1).values().empty(),
                "S1 can't commit without S2 or S3, so Ada gets no false ok");
}

// ---- The 2015 bug

Stage run_competing_changes(const char* disabled_rule) {
  Stage stage =
      led_by_s1({.node = *find_node_type("plain-membership", disabled_rule), .servers = 4});
  stage.caption("We add S5. S1's entry reaches only S5, and S1 crashes.");
  const ServerSet others{S2, S3, S4};
  for (const ServerId server : others) stage.hold({.from = S1, .to = server});
  stage.join(S5);
  stage.reconfigure(S1, stage.servers());
  settle(stage);
  require(stage, stage.view(S5).members.voters.contains(S5), "S5 receives the new configuration");
  stage.crash(S1);
  stage.drop();
  stage.release();

  elect(stage, S2);
  stage.caption("We ask the new leader, S2, to remove S1.");
  if (!std::holds_alternative<ChangeBegun>(stage.reconfigure(S2, others))) {
    stage.caption("S2 rejects the change. We ask again after it has replicated its no-op.");
    settle(stage);
    stage.reconfigure(S2, others);
  }
  stage.hold({.from = S2, .to = S4});
  settle(stage);
  require(stage, stage.view(S2).commit_index == LogIndex{3}, "S2 commits the removal with S3");
  stage.drop();

  stage.caption("S1 restarts, and asks S4 and S5 for their votes.");
  stage.restart(S1);
  stage.time_out(S1);  // for term 2, which S2 has already won
  stage.drop();
  stage.time_out(S1);
  round_trip(stage, S1, S4);
  round_trip(stage, S1, S5);
  return stage;
}

void bug_of_2015(Scene& scene) {
  scene.say(
      "S1 starts to add S5 to {S1 S2 S3 S4}, reaches only S5, and crashes. The next leader, S2, "
      "removes S1 and commits that with S3. Then S1 restarts, and asks S4 and S5 for their votes.");
  scene.ask("Each change adds or removes only one server. Can S1 still win?");
  const Stage without = run_competing_changes("commit-before-change");
  scene.show_logs(without, "If a new leader may start a change at once",
                  {S4, LogIndex{2}, "no entry, so S4 votes for S1"});
  scene.verdict(Finding::broken, without, violates(without, "Leader Completeness"),
                "S1 leads without S2's committed entries (Leader Completeness)");

  const Stage with = run_competing_changes("");
  require(with, with.view(S4).term_and_vote.voted_for != S1, "S4 denies its vote");
  scene.show_logs(with, "If it must commit its no-op first",
                  {S4, LogIndex{2}, "so S4 denies its vote"});
  scene.verdict(Finding::safe, with, with.leader() != S1, "S1 is not elected");
}

// ---- A whole change

std::string configuration_at(const Stage& stage, ServerId server) {
  return members_text(stage.view(server).members);
}

void change_voters(Stage& stage, NarratedRun& run, ServerId leader, ServerSet voters) {
  const std::string name = to_string(leader);
  run.start_change(leader, voters);
  run.event(fmt::format("S4 and S5 start with empty logs. {} accepts the change.", name));
  const auto is_joint = [&] { return stage.view(leader).members.joint(); };
  run.await("the leader appends a joint configuration", is_joint);
  require(stage, stores(stage, S4, "book 7A Ada") && stores(stage, S5, "book 7A Ada"),
          "the new servers catch up before they become voters");
  run.event(
      fmt::format("Both have caught up. {} appends {}.", name, configuration_at(stage, leader)));
  const LogIndex joint_index = stage.view(leader).members_since;
  run.await("the leader appends the new configuration", [&] { return !is_joint(); });
  require(stage, stage.view(leader).commit_index >= joint_index,
          "the joint configuration is committed first");
  run.event(fmt::format("{} commits it and appends {}.", name, configuration_at(stage, leader)));
  run.await_configuration(leader, voters);
  run.await(name + " steps down", [&] { return stage.view(leader).role == RoleName::follower; });
  run.event(name + " commits that too. It is no longer a voter, so it steps down.");
}

void replace_two_servers(Scene& scene) {
  scene.say(
      "With both rules in place, we replace two of three servers in one change, including the "
      "leader. Times are simulated milliseconds.");
  scene.ask("Does Ada's booking outlive most of the servers that stored it?");
  Stage stage({.node = *find_node_type("plain-membership"), .seed = scene.seed(4)});
  NarratedRun run(scene, stage);
  const ServerId leader = run.await_leader(stage.servers());
  run.commit(leader, "book 7A Ada");
  const ServerSet voters{*stage.servers().without(leader).begin(), S4, S5};
  for (const ServerId server : {S4, S5}) stage.join(server);
  change_voters(stage, run, leader, voters);
  run.event("We shut down the two removed servers.");
  for (const ServerId server : stage.servers() - voters) stage.crash(server);
  const std::string result = run.commit(run.await_leader(voters), "book 7A Bob");

  Table table{"", "role", "configuration", "seat 7A"};
  for (const ServerId server : voters) {
    require(stage, stage.store(server).get("7A") == "Ada", "every voter has Ada's booking");
    table.add({to_string(server), role_or_crashed(stage, server), configuration_at(stage, server),
               stage.store(server).get("7A")});
  }
  table.mark_row("booked before this server existed");
  scene.show(table);
  scene.verdict(Finding::safe, stage, result == "taken", "Ada keeps 7A, and Bob can't have it");
}

}  // namespace chapter_5

int demo_membership(Telling& tell) {
  using namespace chapter_5;
  return play(tell, "3a",
              {{"Disjoint majorities", disjoint_majorities},
               {"The 2015 bug", bug_of_2015},
               {"Replacing two servers", replace_two_servers}});
}

}  // namespace raft
