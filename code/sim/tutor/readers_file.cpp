#include "sim/tutor/readers_file.h"

#include <fmt/format.h>

#include <chrono>
#include <utility>
#include <variant>

#include "sim/scenario/why_it_broke.h"

namespace raft::tutor {
namespace {

Remark of_program(std::string says) {
  return {.kind = Remark::Kind::program, .says = std::move(says)};
}

// The cluster's time. No exercise needs a tenth of it, and a page runs it in a second or two.
constexpr std::chrono::minutes enough{5};

VirtualTime longest(const Action& action) {
  if (const auto* run = std::get_if<action::RunFor>(&action)) return run->time;
  if (const auto* run = std::get_if<action::RunUntil>(&action)) return run->within;
  return VirtualTime{0};
}

}  // namespace

std::string too_long(const Scenario& scenario) {
  VirtualTime left = enough;
  for (const Statement& statement : scenario.statements) {
    const VirtualTime time = longest(statement.action);
    if (time > left) {
      return fmt::format(
          "Line {}: the scenario exceeds the limit of {} simulated minutes. Use shorter times in "
          "your 'run' statements.",
          statement.line, enough.count());
    }
    left -= time;
  }
  return "";
}

std::vector<Remark> told(std::span<const Diagnostic> mistakes) {
  std::vector<Remark> remarks;
  for (const Diagnostic& mistake : mistakes) remarks.push_back(of_program(mistake.text()));
  return remarks;
}

std::vector<Remark> told(const ScenarioRun& run, const ReadersFile& mine,
                         std::string_view options) {
  std::vector<Remark> remarks;
  const std::string replay = mine.replay.empty() ? "" : mine.replay + std::string(options);
  for (std::string& wrong : what_was_wrong(run, {.run = mine.name, .replay = replay})) {
    remarks.push_back(of_program(std::move(wrong)));
  }
  return remarks;
}

Verdict not_yet(std::string why, std::vector<Remark> told) {
  Verdict verdict = not_yet(std::move(why));
  for (Remark& remark : told) verdict.remarks.push_back(std::move(remark));
  return verdict;
}

}  // namespace raft::tutor
