/// @file
/// What goes between clients and servers is lost, doubled and late, and clients ask again.

#include <gtest/gtest.h>

#include <cstdint>
#include <map>

#include "analysis/linearizability/client_history.h"
#include "sim/simulation/stage.h"

namespace raft {
namespace {

using namespace std::chrono_literals;

constexpr ServerId S1{1};
constexpr TreatmentChange lossy{.loss = 300'000, .duplication = 200'000};
constexpr Workload counting{.patience = 5s, .retry = 50ms, .reads = 0, .additions = 1'000'000};

Stage stage_with(const TreatmentChange& clients, const char* node = "compaction",
                 unsigned servers = 3) {
  NetworkModel network;
  network.clients = clients;
  Stage stage({.node = *find_node_type(node), .servers = servers, .seed = 7, .network = network});
  stage.time_out(S1);
  stage.deliver_all();
  return stage;
}

// One client adds 1 to X, and has an answer each time in the end.
std::size_t count(Stage& stage, Workload workload) {
  workload.keys = 1;
  stage.add_clients(1, workload);
  stage.run_for(3s);
  stage.stop_clients();
  stage.run_for(6s);
  EXPECT_GT(stage.history().size(), 10u);
  for (const Operation& one : stage.history()) EXPECT_EQ(one.outcome, OperationOutcome::ok);
  return stage.history().size();
}

TEST(AClientThatAsksAgain, is_counted_twice_now_and_then) {
  Stage stage = stage_with(lossy);
  const std::size_t wanted = count(stage, counting);
  EXPECT_GT(std::stoul(stage.store(S1).get("X")), wanted);
}

TEST(AClientThatAsksAgain, is_counted_once_in_a_session) {
  for (const char* node : {"raft", "compaction"}) {
    Stage stage = stage_with(lossy, node);
    Workload workload = counting;
    workload.sessions = true;
    const std::size_t wanted = count(stage, workload);
    EXPECT_EQ(stage.store(S1).get("X"), std::to_string(wanted)) << node;
  }
}

TEST(AClientThatAsksAgain, is_seen_in_the_trace_and_its_history_has_one_operation) {
  Stage stage = stage_with(lossy);
  count(stage, counting);
  std::size_t first = 0, again = 0;
  for (const TraceEvent& event : stage.trace().events) {
    const auto* invoked = std::get_if<trace::Invoked>(&event.what);
    if (invoked) ++(invoked->again ? again : first);
  }
  EXPECT_EQ(first, stage.history().size());
  EXPECT_GT(again, 0u);
}

TEST(ARejectedClient, has_the_rejection_and_its_retry_in_the_trace) {
  Stage stage = stage_with({}, "plain-cluster", 5);
  stage.add_clients(8, {.reads = 0});
  stage.run_for(100ms);
  stage.stop_clients();
  stage.run_for(1s);
  std::map<std::uint64_t, std::string> rejections;  // by operation, until it is retried
  std::size_t retries = 0;
  for (const TraceEvent& event : stage.trace().events) {
    const auto* response = std::get_if<trace::Returned>(&event.what);
    if (response && response->outcome == trace::Outcome::refused) {
      rejections[response->operation] = response->result;
    }
    const auto* request = std::get_if<trace::Invoked>(&event.what);
    if (!request || !request->again) continue;
    ++retries;
    const std::string& rejection = rejections.at(request->operation);
    EXPECT_TRUE(rejection.starts_with("rejected by S")) << rejection;
    EXPECT_FALSE(rejection.starts_with("rejected by S1")) << rejection;
    EXPECT_TRUE(rejection.ends_with(": the leader is S1")) << rejection;
    EXPECT_EQ(request->again, S1);
    EXPECT_TRUE(request->after_rejection);
    rejections.erase(request->operation);
  }
  EXPECT_GT(retries, 0U);
  EXPECT_TRUE(rejections.empty());
  EXPECT_EQ(client_history(stage.trace()).size(), stage.history().size());
}

TEST(ARequest, arrives_when_its_client_has_given_up_if_the_way_is_that_slow) {
  Stage stage = stage_with({.delay_min = 100ms, .delay_max = 100ms}, "compaction", 1);
  stage.add_clients(1, {.think_min = 1s, .think_max = 1s, .patience = 50ms, .reads = 0});
  stage.run_for(1060ms);
  ASSERT_EQ(stage.history().size(), 1u);
  EXPECT_EQ(stage.history().front().outcome, OperationOutcome::unknown);
  EXPECT_TRUE(stage.store(S1).values().empty());
  stage.run_for(300ms);
  EXPECT_FALSE(stage.store(S1).values().empty());
}

TEST(AClient, does_not_know_what_became_of_a_command_whose_session_has_ended) {
  Stage stage = stage_with({});
  stage.add_clients(1, {.think_min = 100ms, .think_max = 100ms, .reads = 0, .sessions = true});
  stage.run_for(250ms);
  const std::size_t known = stage.history().size();
  for (int i = 0; i < 8; ++i) stage.propose(*stage.leader(), "open session");
  stage.run_for(1s);
  ASSERT_GT(stage.history().size(), known + 2);
  for (const Operation& one : stage.history()) {
    const bool ended = one.number == known + 1;
    if (one.outcome == OperationOutcome::pending) continue;
    EXPECT_EQ(one.outcome, ended ? OperationOutcome::unknown : OperationOutcome::ok) << one.number;
  }
}

}  // namespace
}  // namespace raft
