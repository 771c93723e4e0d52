// Simulated time must advance even if nothing in a scenario takes any time.

#include <gtest/gtest.h>

#include <string>

#include "sim/scenario/running.h"

namespace raft::zero_delay_test {
namespace {

const std::string instant_clients = "network delay 0ms for clients\nclients 4 reads 0% think 0ms\n";

TEST(ZeroDelay, AnOperationThatTakesNoTimeIsRepeatedOncePerMillisecond) {
  expect_passes("servers 1\nnode raft\ntimeout S1\n" + instant_clients +
                "run 100ms\nexpect applied S1 >= 400\nexpect applied S1 <= 410\n");
}

TEST(ZeroDelay, AClientWaitsAfterABusyLeaderRejectsIt) {
  expect_passes("servers 3\nnode availability\nlimits uncommitted 2\ntimeout S1\ndeliver all\n" +
                instant_clients + "run 500ms\nexpect applied S1 >= 10\n");
}

}  // namespace
}  // namespace raft::zero_delay_test
