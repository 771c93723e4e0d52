/// @file
/// Runs each scenario in regressions/ with twenty seeds.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "sim/scenario/scenario_run.h"

namespace raft::regressions_test {
namespace {

// Twenty seeds take five minutes under a sanitizer.
#ifdef RAFT_WHOLE_TEST_PROGRAMS
constexpr std::uint64_t seeds = 1;
#else
constexpr std::uint64_t seeds = 20;
#endif

std::filesystem::path directory() {
  return std::filesystem::path(RAFT_SOURCE_DIR) / "tests/sim/scenario/regressions";
}

std::vector<std::string> names() {
  std::vector<std::string> all;
  for (const auto& file : std::filesystem::directory_iterator(directory())) {
    all.push_back(file.path().stem().string());
  }
  std::ranges::sort(all);
  return all;
}

std::string test_name(const testing::TestParamInfo<std::string>& scenario) {
  std::string name = scenario.param;
  std::ranges::replace(name, '-', '_');
  return name;
}

class Regression : public testing::TestWithParam<std::string> {};

TEST_P(Regression, passes_with_twenty_seeds) {
  std::ostringstream text;
  text << std::ifstream(directory() / (GetParam() + ".raft")).rdbuf();
  auto scenario = parse_scenario(text.str(), GetParam());
  ASSERT_TRUE(scenario) << scenario.error().front().text();
  ASSERT_FALSE(scenario->statements.empty());
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    scenario->setup.seed = seed;
    const ScenarioRun run = run_scenario(*scenario, {.record = false});
    ASSERT_TRUE(run.passed()) << "seed " << seed << ": " << run.failures().front().text();
  }
}

INSTANTIATE_TEST_SUITE_P(Scenarios, Regression, testing::ValuesIn(names()), test_name);

}  // namespace
}  // namespace raft::regressions_test
