// RAFT_FIRST_SEED and RAFT_SEEDS choose the seeds.

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "raft/replica_sim/directory_mistakes.h"
#include "raft/replica_sim/seeds.h"
#include "sim/member_sim/bugs.h"

namespace raft::replica_sim {
namespace {

class WrongDirectories : public testing::TestWithParam<Program> {
 protected:
  static constexpr std::uint64_t default_seeds = 30;

  ~WrongDirectories() override { member_sim::disabled_rule = {}; }

  static void expect_no_harm(Mistake mistake) {
    const std::uint64_t first = from_environment("RAFT_FIRST_SEED", 1);
    const std::uint64_t seeds = from_environment("RAFT_SEEDS", default_seeds);
    for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
      const auto failure = run_with_mistake(GetParam(), mistake, seed).failure;
      ASSERT_FALSE(failure) << fmt::format(
          "{}\nseed {} violates '{}': {}",
          fmt::join(run_with_mistake(GetParam(), mistake, seed, true).steps, "\n"), seed,
          name_of(failure->guarantee), failure->detail);
    }
  }

  // Whether some seed then fails with a description that contains `harm`.
  static bool fails_without(std::string_view rule, Mistake mistake, std::string_view harm) {
    member_sim::disabled_rule = rule;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
      const auto failure = run_with_mistake(GetParam(), mistake, seed).failure;
      if (!failure || !failure->detail.contains(harm)) continue;
      fmt::print("seed {} without {}: {}\n", seed, rule, failure->detail);
      return true;
    }
    return false;
  }
};

TEST_P(WrongDirectories, BeforeTheFoundingAreForgotten) {
  expect_no_harm(Mistake::before_founding);
  EXPECT_TRUE(fails_without("await-founders", Mistake::before_founding, "before all founders"));
}

TEST_P(WrongDirectories, ThatAreEmptyStartNoSecondHistory) {
  expect_no_harm(Mistake::lost_directories);
  EXPECT_TRUE(fails_without("check-directories", Mistake::lost_directories, "write <"));
  EXPECT_TRUE(fails_without("await-founders", Mistake::lost_directories, ""));
}

TEST_P(WrongDirectories, DoNotMisleadAFounderThatStartsLate) {
  expect_no_harm(Mistake::late_founders);
  EXPECT_TRUE(fails_without("await-founders", Mistake::late_founders, ""));
}

TEST_P(WrongDirectories, ThatAreOldCopiesLoseNoWrite) {
  expect_no_harm(Mistake::old_copies);
  EXPECT_TRUE(fails_without("check-starts", Mistake::old_copies, ""));
}

TEST_P(WrongDirectories, LeaveNoTraceAtPeersThatKnowNoBetter) {
  constexpr Mistake mistake = Mistake::old_copy_and_absent_peers;
  expect_no_harm(mistake);
  EXPECT_TRUE(fails_without("check-starts", mistake, "runs with the wrong directory"));
  EXPECT_TRUE(fails_without("defer-unused-start", mistake, "acknowledges no write"));
}

TEST_P(WrongDirectories, AreRefusedByPeersThatKnowOfALaterStartFromOthers) {
  constexpr Mistake mistake = Mistake::old_copy_known_by_hearsay;
  expect_no_harm(mistake);
  EXPECT_TRUE(fails_without("share-starts", mistake, "runs with the wrong directory"));
}

TEST_P(WrongDirectories, AreRefusedIfTheyLackWhatTheyAcknowledged) {
  expect_no_harm(Mistake::recent_copy);
  EXPECT_TRUE(fails_without("check-acknowledgments", Mistake::recent_copy, "wrong directory"));
}

TEST_P(WrongDirectories, AreRefusedIfTheyLackWhatTheyStoredAsTheLeader) {
  constexpr Mistake mistake = Mistake::recent_copy_of_leader;
  expect_no_harm(mistake);
  EXPECT_TRUE(fails_without("announce-progress", mistake, "wrong directory"));
}

TEST_P(WrongDirectories, ThatNoRunningPeerCanDetectNeverMixTwoHistories) {
  expect_no_harm(Mistake::old_copy_without_witness);
  EXPECT_TRUE(fails_without("check-starts", Mistake::old_copy_without_witness, "write <"));
}

TEST_P(WrongDirectories, OfAnEarlierClusterStopNoServerOfTodays) {
  expect_no_harm(Mistake::forgotten_machine);
  EXPECT_TRUE(fails_without("check-directories", Mistake::forgotten_machine, ""));
}

INSTANTIATE_TEST_SUITE_P(Both, WrongDirectories, testing::Values(Program::replica, Program::member),
                         [](const testing::TestParamInfo<Program>& program) {
                           return program.param == Program::replica ? "Replica" : "Member";
                         });

}  // namespace
}  // namespace raft::replica_sim
