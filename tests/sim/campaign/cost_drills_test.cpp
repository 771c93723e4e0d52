/// @file
/// A drill expects nothing if its preconditions fail, so check that each one reaches its `expect`.

#include "sim/campaign/cost_drills.h"

#include <gmock/gmock.h>

#include <cstdint>
#include <string>

namespace raft::cost_drills_test {
namespace {

TEST(CostDrills, each_reaches_its_expectation_in_most_runs) {
  const NodeType& node = **find_node_type("availability");
  ASSERT_FALSE(cost_drills_of(node).empty());
  for (const Drill& drill : cost_drills_of(node)) {
    int reached = 0;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      const std::string pin = seed % 2 == 0 ? " pin bytes 500" : "";
      Scene scene{.script = Script(node, {"servers 3", "node availability",
                                          "snapshots every 10 keep 2 pieces 8" + pin}),
                  .dice = Dice(seed)};
      make_drill(scene, drill);
      EXPECT_FALSE(scene.script.over()) << drill.name << ", seed " << seed;
      reached += scene.script.lines().back().starts_with("expect ") ? 1 : 0;
    }
    EXPECT_GE(reached, 7) << drill.name;
  }
}

}  // namespace
}  // namespace raft::cost_drills_test
