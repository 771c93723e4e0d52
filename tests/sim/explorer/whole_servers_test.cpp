/// @file
/// Worlds of whole servers: their disks end one operation after another, and the power fails
/// between any two.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <vector>

#include "sim/bugs/bugs.h"
#include "sim/explorer/spaces.h"
#include "sim/explorer/whole_actor.h"

namespace raft {
namespace {

using ::testing::HasSubstr;

constexpr ServerId S1{1};
constexpr const char* two = "servers 2\nnode compaction\nsnapshots keep 0\n";

TEST(WholeServers, TwoOfThemLoseNothingWhereverThePowerFails) {
  const SearchResult result =
      explore(two, {.terms = 1, .entries = 1, .crashes = 1, .snapshots = 1});
  EXPECT_EQ(result.end, SearchEnd::exhausted);
  EXPECT_GT(result.numbers.worlds, 5'000u);
}

TEST(WholeServers, ASnapshotOnItsWayLosesNothingEither) {
  const SearchResult result =
      explore(file("snapshot-begun.raft"), {.terms = 1, .crashes = 1, .heartbeats = 1});
  EXPECT_EQ(result.end, SearchEnd::exhausted);
  EXPECT_GT(result.numbers.worlds, 100u);
}

// What an onlooker sees of the worlds that there are; `list` says what can happen in one.
std::set<std::string> all_seen(const Beginning& beginning, auto list) {
  std::set<std::string> seen;
  std::set<std::uint64_t> known{fingerprint(beginning.space, beginning.world)};
  Mover mover;
  std::vector<Move> moves;
  for (std::deque<World> waiting{beginning.world}; !waiting.empty(); waiting.pop_front()) {
    const World& world = waiting.front();
    std::string text;
    for (const std::string& message : messages_of(world)) text += message + "; ";
    for (const auto& server : world.cast) {
      const View view = server->view();
      text += to_string(view.term_and_vote.current_term) + " " + to_string(view.log->last_index()) +
              " " + to_string(view.log->start()) + " " + to_string(view.commit_index) +
              (view.term_and_vote.voted_for ? " voted; " : "; ");
    }
    seen.insert(text);
    list(world, moves);
    for (const Move& move : moves) {
      const Consequence there = mover.perform(beginning.space, world, move);
      if (!there.world || !known.insert(fingerprint(beginning.space, *there.world)).second)
        continue;
      waiting.push_back(*there.world);
    }
  }
  return seen;
}

TEST(WholeServers, ComeToTheSameWhenTheirDisksEndEachOperationByItself) {
  const Beginning beginning = begin_with(std::string(two) + "timeout S1\ndeliver all\n",
                                         {.terms = 2, .crashes = 1, .snapshots = 1});
  const auto many_at_once = [&](const World& world, std::vector<Move>& moves) {
    list_moves(beginning.space, world, moves);
  };
  const auto one_by_one = [&](const World& world, std::vector<Move>& moves) {
    list_moves(beginning.space, world, moves);
    std::erase_if(moves, [](const Move& move) { return move.operations > 0; });
    for (const auto& server : world.cast) {
      moves.push_back(
          {.kind = Move::Kind::end_operations, .server = server->id(), .operations = 1});
    }
  };
  const auto seen = all_seen(beginning, many_at_once);
  EXPECT_GT(seen.size(), 100u);
  EXPECT_EQ(seen, all_seen(beginning, one_by_one));
}

// The text that is expected is what `raft explore` wrote; the stage must agree with it.
void expect_found(const char* name, const std::string& text, const Bounds& bounds) {
  const Bug& bug = **find_bug(name);
  Scenario begun = opening(text);
  begun.setup.node = &bug.node;
  const std::string scenario = found(begun, bounds);
  EXPECT_EQ(scenario, file("found/" + bug.name + ".raft"));
  const ScenarioRun run = run_scenario(opening(scenario), {.node = &bug.node});
  EXPECT_TRUE(run.passed());
  EXPECT_TRUE(run.stage().violation());
  EXPECT_FALSE(run_scenario(opening(scenario)).passed()) << "the right server has this bug too";
}

TEST(WholeServers, WhoAnswersBeforeTheSyncLetsATermHaveTwoLeaders) {
  expect_found("answers-before-sync", "node storage\ninvariants \"Election Safety\"\n",
               {.terms = 1, .crashes = 1});
}

TEST(WholeServers, WhoCutsTheLogBeforeTheSnapshotIsSyncedLosesIt) {
  expect_found("snapshot-not-synced", std::string(two) + "timeout S1\ndeliver all\n",
               {.terms = 1, .crashes = 1, .snapshots = 1});
}

// The first batch needs a segment, so many operations end before the server hears of one.
TEST(WholeServers, ThePowerMayFailAfterEachSyncThatTheServerDoesNotHearOf) {
  using enum Move::Kind;
  Walk walk(begin_with(two, {.terms = 1, .crashes = 1}));
  for (const Move::Kind kind : {time_out, end_operations}) walk.make(kind);
  const Actor& server = walk.world.at(S1);
  EXPECT_EQ(server.hears_after(), 39u);
  EXPECT_EQ(server.crash_points().size(), 19u) << "before all, after 16 pieces, header and name";
  EXPECT_EQ(server.crash_points().back(), 37u);
}

TEST(WholeServers, MakeASnapshotByThemselvesWhenItIsDue) {
  using enum Move::Kind;
  const std::string alone = "servers 1\nnode compaction\nsnapshots every 1 keep 0\n";
  Walk walk(begin_with(alone, {.terms = 1}));
  for (const Move::Kind kind : {time_out, end_operations, end_operations}) walk.make(kind);
  EXPECT_EQ(walk.world.at(S1).view().commit_index, LogIndex{1});
  EXPECT_EQ(walk.world.at(S1).hears_after(), 5u) << "a file is made, written, synced and named";
}

TEST(WholeServers, EveryMoveIsALineThatDoesTheSameOnTheStage) {
  using enum Move::Kind;
  Walk walk(begin_with(two, {.terms = 1, .entries = 1, .crashes = 1, .snapshots = 1}));
  for (const Move::Kind kind :
       {time_out, end_operations, end_operations, deliver, end_operations, end_operations, deliver,
        end_operations, deliver, end_operations, deliver, propose, make_snapshot, end_operations}) {
    walk.make(kind);
  }
  const std::string scenario = walk.scenario(two);
  EXPECT_THAT(scenario, HasSubstr("\ndisk stuck\ntimeout S1\ndisk S1 stuck after 1\n"));
  EXPECT_THAT(scenario, HasSubstr("\npropose S1 x=1\ncompact S1\ndisk S1 stuck after "));
  const ScenarioRun run = run_scenario(opening(scenario));
  EXPECT_TRUE(run.passed());
  EXPECT_EQ(messages_of(run.stage()), messages_of(walk.world));
  for (const ServerId server : run.stage().servers()) {
    const WholeActor there(run.stage().driver(server).clone());
    EXPECT_EQ(there.look(true), walk.world.at(server).look(true)) << to_string(server);
  }
}

TEST(WholeServers, JoinBeforeTheSearch) {
  const ScenarioRun run = run_scenario(opening(two));
  const auto refused = begin_at(run.stage(), {.changes = 1, .newcomers = 1});
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error(), HasSubstr("add 'join S3' to the --from scenario"));
  const std::string joined = std::string(two) + "timeout S1\ndeliver all\njoin S3\n";
  EXPECT_EQ(explore(joined, {.terms = 1, .changes = 1}).end, SearchEnd::exhausted);
}

}  // namespace
}  // namespace raft
