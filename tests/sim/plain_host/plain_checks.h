#pragma once
/// @file
/// Runs a version of the plain Raft through the own-Raft levels, the fuzzer and the model checker.

#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

#include "battery.h"
#include "sim/campaign/campaign.h"
#include "sim/explorer/beginning.h"
#include "sim/explorer/search.h"
#include "sim/scenario/scenario_run.h"
#include "sim/simulation/catalogue.h"

namespace raft::plain_raft_test {

inline constexpr std::string_view level_directory = "exercises/own-raft/levels";

inline std::filesystem::path in_checkout(std::string_view path) {
  return std::filesystem::path(RAFT_SOURCE_DIR) / path;
}

inline const NodeType& version(std::string_view name, std::string_view without = "") {
  return *find_node_type("plain-" + std::string(name), without).value();
}

inline LevelVerdict run_level(const NodeType& node, unsigned number) {
  const auto levels = read_levels(in_checkout(level_directory), RAFT_SOURCE_DIR);
  EXPECT_TRUE(levels) << levels.error();
  return judge_level(levels.value().at(number - 1), node, [](const BatteryRun&) {});
}

inline void expect_passes_levels(const NodeType& node, std::initializer_list<unsigned> numbers) {
  for (const unsigned number : numbers) {
    const LevelVerdict verdict = run_level(node, number);
    const LevelFailure failure = verdict.failure.value_or(LevelFailure{});
    EXPECT_TRUE(verdict.passed()) << "level " << number << ", " << failure.run << "\n"
                                  << failure.report;
  }
}

inline SearchResult explore(const NodeType& node, unsigned servers, const Bounds& bounds) {
  const Stage stage({.node = &node, .servers = servers, .record = false});
  return Search(begin_at(stage, bounds).value(), std::size_t{1} << 28).run();
}

inline void expect_passes_fuzzer(const NodeType& node, std::uint64_t seeds) {
  const CampaignResult result =
      run_campaign({.node = &node, .seeds = seeds, .jobs = processor_cores()},
                   [](const CampaignResult&) { return true; });
  EXPECT_FALSE(result.failed) << node.name << ", seed " << result.failed.value_or(DrawnRun{}).seed;
  EXPECT_EQ(result.tally.runs, seeds);
}

inline ScenarioRun run_file(const std::string& path, const NodeType& node) {
  std::ostringstream text;
  text << std::ifstream(in_checkout(path)).rdbuf();
  EXPECT_FALSE(text.str().empty()) << path;
  return run_scenario(parse_scenario(text.str(), path).value(),
                      {.node = &node, .record = false, .go_on = true});
}

}  // namespace raft::plain_raft_test
