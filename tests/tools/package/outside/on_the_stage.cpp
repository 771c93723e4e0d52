// A scenario and a small campaign, out of the installed libraries.

#include <sim/campaign/campaign.h>
#include <sim/scenario/scenario.h>
#include <sim/scenario/scenario_run.h>
#include <sim/simulation/catalogue.h>

#include <iostream>

int main() {
  const auto scenario =
      raft::parse_scenario("servers 3\ntimeout S1\nrun until leader S1 within 1s\n", "one");
  if (!scenario) return 1;
  raft::ScenarioRun run(*scenario);
  run.finish();

  const auto node = raft::find_node_type("raft");
  if (!node) {
    std::cerr << node.error() << "\n";
    return 1;
  }
  const auto all_go_on = [](const raft::CampaignResult&) { return true; };
  const auto campaign = raft::run_campaign({.node = *node, .seeds = 3, .jobs = 2}, all_go_on);

  std::cout << (run.passed() ? "S1 leads" : "S1 does not lead") << ", "
            << (campaign.failed ? "a drawn run failed" : "three drawn runs are fine") << "\n";
  return run.passed() && !campaign.failed ? 0 : 1;
}
