#include "raftd/listener/cancellations.h"

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace raft::service {
namespace {

using Connections = std::vector<std::string>;

Clock::time_point at_second(int second) { return Clock::time_point(std::chrono::seconds(second)); }

TEST(Cancellations, AllowAnyRateOfCallsThatReachedAService) {
  Cancellations cancellations;
  for (int second = 1; second <= 10; ++second) {
    // gRPC's count lags behind that of the services.
    const CallCounts calls = {.begun = 50'000L * second,
                              .cancelled = 50'000L * (second - 1),
                              .canceled_in_service = 50'000};
    const auto offenders = cancellations.check({{"a:1", calls}}, at_second(second));
    EXPECT_EQ(offenders.resetting, Connections{});
    EXPECT_EQ(offenders.backlogged, Connections{});
  }
}

TEST(Cancellations, AllowABurstAndThenTheRate) {
  Cancellations cancellations;
  CallCounts calls = {.cancelled = Cancellations::max_reset_burst};
  for (int second = 1; second <= 10; ++second) {
    EXPECT_EQ(cancellations.check({{"a:1", calls}}, at_second(second)).resetting, Connections{});
    calls.cancelled += Cancellations::max_resets_per_second;
  }
  ++calls.cancelled;
  EXPECT_EQ(cancellations.check({{"a:1", calls}}, at_second(11)).resetting, Connections{"a:1"});
  calls.cancelled *= 2;
  EXPECT_EQ(cancellations.check({{"a:1", calls}}, at_second(11)).resetting, Connections{});
}

TEST(Cancellations, AddUpTheConnectionsOfOneAddress) {
  const CallCounts some = {.cancelled = 3000};
  const CallsOfConnections sample = {{"a:1", some}, {"a:2", some}, {"a:3", {}}, {"b:1", some}};
  EXPECT_EQ(Cancellations().check(sample, {}).resetting, (Connections{"a:1", "a:2"}));
}

TEST(Cancellations, ReportTheLargestBacklogsUntilTheRestFits) {
  Cancellations cancellations;
  const CallsOfConnections sample = {{"a:1", {.begun = 14'000}},
                                     {"b:1", {.begun = 15'000}},
                                     {"c:1", {.begun = 11'000}},
                                     {"d:1", {.begun = 30'000, .in_service = 30'000}}};
  EXPECT_EQ(cancellations.check(sample, {}).backlogged, Connections{"b:1"});
  EXPECT_EQ(cancellations.check(sample, {}).backlogged, Connections{});
}

}  // namespace
}  // namespace raft::service
