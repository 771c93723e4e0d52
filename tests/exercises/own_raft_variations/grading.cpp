// Runs the levels on the switchable Raft.

#include "grading.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "own_host.h"
#include "raft/core/digest.h"
#include "sim/campaign/draw.h"
#include "step_checker.h"
#include "switchable/server.h"

namespace raft::variations {
namespace {

std::uint64_t share_of(std::uint64_t count, const Sample& sample) {
  return (count * sample.percent + 99) / 100;
}

LevelVerdict verdict_on(Level level, const LevelScenario& scenario, std::uint64_t seeds,
                        const NodeType& node) {
  level.scenarios = {scenario};
  level.seeds = seeds;
  level.campaign = 0;
  return judge_level(level, node, [](const BatteryRun&) {});
}

// This is stricter than the grader, which checks the steps only of a fuzzer run that has failed.
std::optional<LevelFailure> fuzzer_failure(const Level& level, const NodeType& node,
                                           std::uint64_t seed) {
  std::string report;
  const FaultListener listener([&](const StepFault& fault) {
    if (!is_strict(fault.rule) || obligation_text(fault.rule).level > level.number) return;
    report += std::string(obligation_text(fault.rule).name) + "\n  " + fault.before + "\n  " +
              fault.input + "\n  " + fault.action + "\n";
  });
  DrawnRun run = draw_run(node, seed);
  if (run.failure) report += run.failure->what + "\n  " + run.failure->message + "\n";
  if (report.empty()) return std::nullopt;
  return LevelFailure{"fuzzer seed " + std::to_string(seed), std::move(run.lines), report};
}

// Successive streams take successive fuzzer seeds, so that together they cover all of them.
void fuzz(const Level& level, const NodeType& node, std::uint64_t stream, const Sample& sample,
          Graded& graded) {
  const std::uint64_t count = share_of(level.campaign, sample);
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::uint64_t seed = (stream * count + i) % level.campaign + 1;
    if (!sample.scenario.empty() && sample.scenario != std::to_string(seed)) continue;
    ++graded.runs;
    if (auto failure = fuzzer_failure(level, node, seed)) {
      return graded.rejections.push_back({std::to_string(seed), *std::move(failure)});
    }
  }
}

Digest all_outputs;

class RecordedServer : public SwitchableServer {
 public:
  using SwitchableServer::SwitchableServer;
  Output step(const Figure2Input& input) { return record(SwitchableServer::step(input)); }
  Output snapshot_arrived(ServerId from, Term leader_term, const Snapshot& arrived) {
    return record(SwitchableServer::snapshot_arrived(from, leader_term, arrived));
  }
  Output read(Ticket ticket) { return record(SwitchableServer::read(ticket)); }
  Output hear(const auto& message) { return record(SwitchableServer::hear(message)); }
  std::string execute(const SessionCommand& request, KeyValueStore& store) {
    std::string result = SwitchableServer::execute(request, store);
    all_outputs.add(std::string_view(result));
    return result;
  }

 private:
  Output record(Output output) const {
    all_outputs.add(static_cast<std::uint64_t>(state().role));
    all_outputs.add(state().leader);
    all_outputs.add(state().commit_index);
    all_outputs.add(state().catching_up);
    all_outputs.add(output.save.term_and_vote);
    all_outputs.add(output.save.log_from);
    all_outputs.add(output.save.snapshot);
    all_outputs.add(output.messages);
    all_outputs.add(output.read_messages);
    all_outputs.add(output.pre_votes);
    all_outputs.add(output.snapshot_to);
    for (const Answered& answered : output.reads) {
      if (const auto* at = std::get_if<ReadAt>(&answered.answer)) all_outputs.add(at->index);
    }
    return output;
  }
};

}  // namespace

Graded grade_combination(const Level& level, const Combination& combination, std::uint64_t stream,
                         const Sample& sample) {
  set_raft_switches(switches_of(combination, stream));
  const NodeType node = own_node_type(make_own_host<switchable_raft>);
  Graded graded;
  for (const LevelScenario& scenario : level.scenarios) {
    if (scenario.file.find(sample.scenario) == std::string::npos) continue;
    if (exempt(combination, scenario.file)) continue;
    LevelVerdict verdict = verdict_on(level, scenario, share_of(level.seeds, sample), node);
    graded.runs += verdict.runs;
    if (verdict.failure) graded.rejections.push_back({scenario.file, *std::move(verdict.failure)});
  }
  fuzz(level, node, stream, sample, graded);
  return graded;
}

bool has_effect(const Variation& variation, const Level& level) {
  const NodeType node = own_node_type(make_own_host<make_stranger<RecordedServer>>);
  const Combination with = completed({&variation}, 0), without(with.begin() + 1, with.end());
  for (const LevelScenario& scenario : level.scenarios) {
    const auto outputs_of = [&](const Combination& combination) {
      set_raft_switches(switches_of(combination, 1));
      all_outputs = {};
      verdict_on(level, scenario, std::min<std::uint64_t>(level.seeds, 3), node);
      return all_outputs.value();
    };
    if (outputs_of(with) != outputs_of(without)) return true;
  }
  return false;
}

}  // namespace raft::variations
