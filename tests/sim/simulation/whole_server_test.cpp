/// @file
/// Whole servers on the stage: they go on while their disks are at work, and promise nothing before
/// it is durable.

#include "sim/simulation/whole_server.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "analysis/trace/json_lines.h"
#include "sim/simulation/stage.h"

namespace raft::whole_server_test {
namespace {

using namespace std::chrono_literals;
using ::testing::StartsWith;

constexpr ServerId S1{1}, S2{2}, S3{3};

bool has_leader(const Stage& stage) { return stage.leader().has_value(); }

StageSetup setup(const DiskModel& disk = {}, std::uint64_t seed = 7) {
  return {.node = *find_node_type("storage"), .servers = 3, .seed = seed, .disk = disk};
}

constexpr DiskModel slow{.sync_min = 40ms, .sync_max = 40ms};

void set_disks(Stage& stage, const DiskModel& model) {
  for (const ServerId server : stage.servers()) stage.set_disk(server, model, "changed");
}

// S1 leads, and nothing is on its way. From now on the disks are like this.
Stage led_by_s1(const DiskModel& disk = {}, std::uint64_t seed = 7) {
  Stage stage(setup({}, seed));
  stage.time_out(S1);
  stage.deliver_all();
  EXPECT_EQ(stage.leader(), S1);
  set_disks(stage, disk);
  return stage;
}

bool accepted(const Answer& answer) { return std::holds_alternative<Accepted>(answer); }

// Why the server has stopped by itself or did not start, by the trace.
std::string told_of_stops(const Stage& stage, ServerId server) {
  std::string told;
  for (const TraceEvent& event : stage.trace().events) {
    const auto* stopped = std::get_if<trace::Stopped>(&event.what);
    if (!stopped || event.server != server) continue;
    told += (stopped->at_start ? "at start: " : "at work: ") + stopped->why + "\n";
  }
  return told;
}

TEST(AWholeServer, GoesOnWhileItsDiskIsAtWork) {
  Stage stage = led_by_s1(slow);
  EXPECT_TRUE(accepted(stage.propose(S1, "x=1")));
  EXPECT_TRUE(stage.waits_for_disk(S1));
  EXPECT_TRUE(accepted(stage.propose(S1, "y=2"))) << "a server that waits would not hear this";
  EXPECT_TRUE(stage.in_flight({.from = S1}).empty());
  const auto executed = [](const Stage& s) { return s.store(S1).contents() == "{x=1, y=2}"; };
  EXPECT_TRUE(stage.run_until(executed, 1s));
}

TEST(AWholeServer, SavesWithOneSyncWhatHasGatheredDuringTheLast) {
  Stage stage = led_by_s1(slow);
  stage.hold({.from = S1});
  for (const char* command : {"a=1", "b=2", "c=3", "d=4"}) stage.propose(S1, command);
  stage.run_for(90ms);
  EXPECT_FALSE(stage.waits_for_disk(S1)) << "two syncs, one for the first and one for the rest";
}

TEST(AWholeServer, WhoseDiskIsStuckTicksAndPromisesNothing) {
  Stage stage(setup());
  stage.set_disk(S2, {.stuck = true}, "stuck");
  stage.time_out(S1);
  stage.deliver({.to = S2});
  EXPECT_EQ(stage.view(S2).term_and_vote.voted_for, S1);
  EXPECT_TRUE(stage.in_flight({.from = S2}).empty());
  stage.partition({ServerSet{S1, S3}, ServerSet{S2}});
  stage.run_for(2s);
  EXPECT_GT(stage.view(S2).term_and_vote.current_term, Term{2}) << "its clock goes on";
  EXPECT_TRUE(stage.in_flight({.from = S2}).empty());
  stage.heal();
  stage.set_disk(S2, {}, "well");
  EXPECT_FALSE(stage.waits_for_disk(S2));
  EXPECT_FALSE(stage.in_flight({.from = S2}).empty());
}

TEST(AWholeServer, SaysInTheTraceThatAStepIsSavedWhenItIs) {
  Stage stage(setup());
  set_disks(stage, slow);
  stage.time_out(S1);
  const auto saves = [&] {
    return std::ranges::count_if(stage.trace().events, [](const TraceEvent& event) {
      return event.server == S1 && std::holds_alternative<trace::Saved>(event.what);
    });
  };
  EXPECT_EQ(saves(), 0);
  const VirtualTime begun = stage.now();
  ASSERT_TRUE(stage.run_until([&](const Stage&) { return saves() > 0; }, 1s));
  EXPECT_GE(stage.now() - begun, 80ms) << "a log had to be made, too";
}

TEST(AWholeServer, ThatACrashTakesBackToItsDiskHasBrokenNoPromise) {
  Stage stage(setup());
  set_disks(stage, slow);
  stage.forge({S1, S2, Term{1}, RequestVote{}});
  stage.deliver({.to = S2});
  stage.forge({S1, S2, Term{2}, RequestVote{}});
  stage.deliver({.to = S2});
  EXPECT_EQ(stage.view(S2).term_and_vote, (TermAndVote{Term{2}, S1})) << "two steps, neither saved";
  stage.crash(S2);
  stage.restart(S2);
  EXPECT_EQ(stage.view(S2).term_and_vote, TermAndVote{});
  stage.forge({S3, S2, Term{2}, RequestVote{}});
  stage.deliver({.to = S2});
  stage.run_for(100ms);
  EXPECT_EQ(stage.view(S2).term_and_vote, (TermAndVote{Term{2}, S3}));
  EXPECT_FALSE(stage.violation());
}

// The leader crashes during a sync of a write of many sectors; how many entries it has afterwards.
std::uint64_t left_by_a_crash(bool tears, std::uint64_t seed) {
  Stage stage = led_by_s1({.sync_min = 40ms, .sync_max = 40ms, .tears = tears}, seed);
  stage.propose(S1, "x=" + std::string(3000, 'x'));
  stage.run_for(5ms);
  stage.crash(S1);
  stage.restart(S1);
  EXPECT_TRUE(stage.running(S1)) << "seed " << seed << ": " << told_of_stops(stage, S1);
  EXPECT_FALSE(stage.violation());
  return stage.view(S1).log->last_index().value;
}

TEST(AWholeServer, FindsATornWriteWholeOrNotAtAll) {
  int whole = 0, none = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const std::uint64_t left = left_by_a_crash(true, seed);
    whole += left == 2;
    none += left == 1;
  }
  EXPECT_EQ(whole + none, 40);
  EXPECT_GT(whole, 2);
  EXPECT_GT(none, 10);
}

TEST(AWholeServer, FindsNothingThatWasNotSyncedOnADiskThatDoesNotTear) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) EXPECT_EQ(left_by_a_crash(false, seed), 1u);
}

TEST(AWholeServer, WhoseDiskLiesLosesWhatWasAnswered) {
  Stage stage = led_by_s1();
  stage.set_disk(S1, {.lies = true}, "lies");
  stage.set_disk(S2, {.lies = true}, "lies");
  stage.cut(S1, S3);
  stage.add_clients(1, {});
  const auto answered = [](const Stage& s) {
    return !s.history().empty() && s.history().front().outcome == OperationOutcome::ok;
  };
  ASSERT_TRUE(stage.run_until(answered, 2s));
  stage.stop_clients();
  stage.crash(S1);
  stage.crash(S2);
  stage.heal();
  stage.restart(S1);
  stage.restart(S2);
  stage.run_until([](const Stage& s) { return s.violation().has_value(); }, 5s);
  ASSERT_TRUE(stage.violation());
  EXPECT_EQ(stage.violation()->invariant, "Leader Completeness");
}

TEST(AWholeServer, StopsForGoodWhenItsDiskFailsAndTheTraceSaysWhy) {
  Stage stage = led_by_s1();
  stage.set_disk(S1, {.fails = DiskTask::sync}, "fails");
  stage.propose(S1, "x=1");
  EXPECT_FALSE(stage.running(S1));
  EXPECT_TRUE(stage.in_flight({.from = S1}).empty()) << "nothing is promised";
  EXPECT_EQ(told_of_stops(stage, S1), "at work: sync 0000000000000001.wal: the disk has failed\n");
  EXPECT_TRUE(
      stage.run_until([](const Stage& s) { return s.leader() == S2 || s.leader() == S3; }, 2s));
  stage.restart(S1);
  EXPECT_TRUE(stage.running(S1)) << "it failed once";
  stage.run_for(1s);
  EXPECT_FALSE(stage.violation());
}

// S2 votes for itself in term 2, its disk fails, and the vote is in the cache. The next start finds
// it there, and the one after a power failure does not. Nobody has ever heard of it.
TEST(AWholeServer, ThatFindsAVoteInTheCacheHasNotGivenItUntilItIsDurable) {
  Stage stage(setup());
  stage.time_out(S2);
  stage.set_disk(S2, {.fails = DiskTask::sync}, "fails");
  stage.time_out(S2);
  ASSERT_FALSE(stage.running(S2));
  stage.restart(S2);
  EXPECT_EQ(stage.view(S2).term_and_vote, (TermAndVote{Term{2}, S2}));
  stage.crash(S2);
  stage.restart(S2);
  EXPECT_EQ(stage.view(S2).term_and_vote, (TermAndVote{Term{1}, S2}));
  stage.forge({S1, S2, Term{2}, RequestVote{}});
  stage.deliver({.to = S2});
  EXPECT_EQ(stage.view(S2).term_and_vote, (TermAndVote{Term{2}, S1}));
  EXPECT_FALSE(stage.violation());
}

TEST(AWholeServer, DoesNotStartFromALogWithAHoleAndTheTraceSaysWhy) {
  Stage stage = led_by_s1();
  stage.set_disk(S1, {.lies = true}, "lies");
  const auto write = [&] {
    for (int i = 0; i < 40; ++i) stage.propose(S1, "x=" + std::string(1000, 'x'));
  };
  write();
  stage.set_disk(S1, {}, "well");
  write();
  stage.crash(S1);
  stage.restart(S1);
  EXPECT_FALSE(stage.running(S1));
  EXPECT_THAT(told_of_stops(stage, S1), StartsWith("at start: 0000000000000002.wal: "));
  EXPECT_EQ("at start: " + stage.why_stopped(S1) + "\n", told_of_stops(stage, S1));
}

// Forgets all that it has written.
struct Forgetful : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings&) const override {
    disk = {};
  }
};

TEST(AWholeServer, ThatForgetsWhatItHadSavedBreaksStableStorageAtItsNextStart) {
  const Forgetful habit;
  NodeType node = **find_node_type("storage");
  node.habit = &habit;
  Stage stage({.node = &node, .servers = 3, .seed = 7});
  stage.time_out(S1);
  stage.deliver_all();
  stage.crash(S2);
  EXPECT_FALSE(stage.violation());
  stage.restart(S2);
  ASSERT_TRUE(stage.violation());
  EXPECT_EQ(stage.violation()->invariant, "Stable Storage");
  EXPECT_EQ(stage.violation()->facts,
            (std::vector<std::string>{"S2 had persisted term 1 with a vote for S1 and a log ending "
                                      "at index 1 (term 1).",
                                      "After the restart, it has term 0 and an empty log."}));
}

TEST(AWholeServer, AnswersAClientWhateverHappensAsALeaderOrToldWhoLeads) {
  Stage stage(setup({.sync_min = 1ms, .sync_max = 20ms}));
  ASSERT_TRUE(stage.run_until(has_leader, 2s));
  stage.add_clients(4, {});
  stage.run_for(2s);
  stage.stop_clients();
  stage.run_for(2s);
  std::size_t answered = 0;
  for (const Operation& operation : stage.history()) {
    answered += operation.outcome == OperationOutcome::ok;
  }
  EXPECT_GT(answered, 50u);
  EXPECT_EQ(answered, stage.history().size());
  EXPECT_EQ(stage.store(S1), stage.store(S2));
  EXPECT_EQ(stage.store(S2), stage.store(S3));
}

TEST(AWholeServer, ThatJoinsIsAddedAndHoldsTheLog) {
  Stage stage = led_by_s1();
  stage.propose(S1, "x=1");
  stage.join(ServerId{4});
  stage.reconfigure(S1, ServerSet::first(4));
  stage.run_for(1s);
  EXPECT_EQ(stage.store(ServerId{4}).get("x"), "1");
}

// Slow disks that tear, and crashes, so that there is much to be drawn.
Stage troubled(std::uint64_t seed) {
  Stage stage(setup({.sync_min = 1ms, .sync_max = 30ms, .tears = true}, seed));
  stage.add_clients(3, {});
  for (const ServerId server : {S1, S2, S3}) {
    stage.run_for(700ms);
    stage.crash(server);
    stage.restart(server);
  }
  stage.run_for(5ms);
  return stage;
}

TEST(WholeServers, DoTheSameFromTheSameSeed) {
  EXPECT_EQ(to_json_lines(troubled(1).trace()), to_json_lines(troubled(1).trace()));
  EXPECT_NE(to_json_lines(troubled(1).trace()), to_json_lines(troubled(2).trace()));
}

TEST(WholeServers, AreValuesAndACopyHasTheSameFuture) {
  Stage stage = troubled(3);
  Stage copy = stage;
  const auto go_on = [](Stage& s) {
    s.crash(S2);
    s.restart(S2);
    s.run_for(1s);
  };
  go_on(stage);
  EXPECT_NE(copy.digest(), stage.digest());
  go_on(copy);
  EXPECT_EQ(to_json_lines(copy.trace()), to_json_lines(stage.trace()));
}

}  // namespace
}  // namespace raft::whole_server_test
