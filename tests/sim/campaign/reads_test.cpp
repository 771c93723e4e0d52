/// @file
/// How the clients of drawn runs read: only as it is promised to be like one server.

#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/campaign/draw.h"

namespace raft::drawn_reads_test {
namespace {

using testing::Contains;
using testing::Not;
using testing::StartsWith;

// Of 30 runs of this node, those whose clients read like this.
std::vector<DrawnRun> runs_that_read(const char* how, const char* node) {
  std::vector<DrawnRun> found;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    DrawnRun run = draw_run(**find_node_type(node), seed);
    const bool fits = std::ranges::any_of(run.lines, [&](const std::string& line) {
      return line.starts_with("clients ") && line.find(how) != line.npos;
    });
    if (fits) found.push_back(std::move(run));
  }
  return found;
}

TEST(DrawnReads, rest_on_leases_only_where_voters_keep_them) {
  EXPECT_GT(runs_that_read(" by lease", "availability").size(), 3u);
  EXPECT_TRUE(runs_that_read(" by lease", "clients").empty());
  EXPECT_GT(runs_that_read(" verified", "clients").size(), 10u);
  EXPECT_TRUE(runs_that_read(" verified", "storage").empty());
}

TEST(DrawnReads, by_lease_meet_clocks_within_their_bound_and_nobody_whose_time_stands_still) {
  for (const DrawnRun& run : runs_that_read(" by lease", "availability")) {
    for (const char* deceit : {"try timeout ", "try pause "}) {
      EXPECT_THAT(run.lines, Not(Contains(StartsWith(deceit)))) << run.seed;
    }
    for (const std::string& line : run.lines) {
      if (!line.starts_with("clock ")) continue;
      EXPECT_TRUE(line.ends_with(" x0.9") || line.ends_with(" x1") || line.ends_with(" x1.1"))
          << line;
    }
  }
}

}  // namespace
}  // namespace raft::drawn_reads_test
