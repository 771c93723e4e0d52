#pragma once
// Runs the scenario of a possible drawing on chapter 4's program, and each loss in its answer.

#include <gtest/gtest.h>

#include "analysis/log_analysis/analysis.h"
#include "analysis/log_analysis/loss_replay.h"
#include "analysis/log_analysis/scenario.h"
#include "sim/scenario/scenario_run.h"

namespace raft::log_analysis {

inline void check_replay(const Analysis& analysis) {
  check_losses(analysis);
  const std::string text = scenario_text(analysis.drawing, analysis.run);
  auto scenario = parse_scenario(text, "logs.raft");
  ASSERT_TRUE(scenario) << scenario.error().front().message << "\n" << text;
  const ScenarioRun run = run_scenario(*std::move(scenario), {.record = false});
  ASSERT_TRUE(run.passed()) << run.failures().front().message << "\n" << text;
  EXPECT_EQ(run.expectations_met(), analysis.run.size() + analysis.drawing.given().size());

  // The scenario's own expectations come from the same code, so look at the logs too.
  Server server = 0;
  for (const ServerId id : run.stage().servers()) {
    const View view = run.stage().view(id);
    Log terms;
    for (const Entry& entry : view.log->entries()) terms.push_back(entry.term.value);
    EXPECT_EQ(terms, analysis.drawing.logs[server++].value_or(terms)) << text;
  }
}

}  // namespace raft::log_analysis
