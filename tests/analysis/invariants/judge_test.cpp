#include "analysis/invariants/judge.h"

#include <gtest/gtest.h>

#include <chrono>
#include <utility>

#include "sim/simulation/stage.h"

namespace raft::judge_test {
namespace {

using namespace std::chrono_literals;

// Clients write, and a server crashes and comes back.
Trace busy_run() {
  Stage stage({.node = *find_node_type("raft"), .servers = 3, .seed = 7});
  stage.add_clients(2, {});
  stage.run_for(2s);
  stage.crash({2});
  stage.run_for(1s);
  stage.restart({2});
  stage.run_for(1s);
  return stage.trace();
}

TEST(TheJudge, FindsNothingInARunThatWasRight) {
  const auto verdict = judge(busy_run());
  ASSERT_TRUE(verdict) << verdict.error();
  EXPECT_FALSE(*verdict) << (*verdict)->violation.facts.front();
}

TEST(TheJudge, SeesAnEntryThatIsAnotherOnOneServer) {
  Trace run = busy_run();
  std::size_t changed = 0;
  for (TraceEvent& event : run.events) {
    auto* const appended = std::get_if<trace::Appended>(&event.what);
    if (!appended || event.server != ServerId{3} || appended->first < LogIndex{5}) continue;
    appended->entries.front().command = Command("another");
    changed = event.sequence;
    break;
  }
  const auto verdict = judge(run);
  ASSERT_TRUE(verdict && *verdict);
  EXPECT_EQ((*verdict)->violation.invariant, "Log Matching");
  EXPECT_GE((*verdict)->event, changed);
}

TEST(TheJudge, SeesASecondLeaderOfATerm) {
  Trace run = busy_run();
  const Term term{1};
  run.events.push_back({.sequence = run.events.size() + 1,
                        .at = run.events.back().at + 1ms,
                        .server = ServerId{1},
                        .what = trace::RoleChanged{RoleName::leader, term, ServerId{1}}});
  run.events.push_back({.sequence = run.events.size() + 1,
                        .at = run.events.back().at + 1ms,
                        .server = ServerId{3},
                        .what = trace::RoleChanged{RoleName::leader, term, ServerId{3}}});
  const auto verdict = judge(run);
  ASSERT_TRUE(verdict && *verdict);
}

TEST(TheJudge, SaysWhatItWasNotShown) {
  Trace run;
  run.events.push_back({.sequence = 1, .server = ServerId{1}, .what = trace::Joined{}});
  run.events.push_back({.sequence = 2,
                        .server = ServerId{1},
                        .what = trace::SnapshotInstalled{{.last = {{4}, {100}}}}});
  EXPECT_FALSE(judge(run));
}

}  // namespace
}  // namespace raft::judge_test
