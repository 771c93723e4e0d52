#include "fuzzer_failure.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <numeric>
#include <utility>
#include <variant>

#include "analysis/text/lines.h"
#include "checked_run.h"
#include "portable_scenario.h"
#include "protocol_stranger.h"
#include "raft/core/ensure.h"
#include "raft/core/majority.h"
#include "raft/core/random.h"
#include "sim/scenario/shrink.h"

namespace raft {
namespace {

using Demand = PortableScenario::Demand;

constexpr std::string_view seed_comment = "# The grader also repeats fuzzer seed ";

CheckedRun run_checked(const std::vector<std::string>& lines, const NodeType& node,
                       unsigned level) {
  auto scenario = parse_scenario(text_of(lines), "saved scenario");
  ensure(scenario.has_value(), "a scenario made of the fuzzer's lines");
  return {*std::move(scenario), {.node = &node, .record = false, .go_on = true}, level};
}

// Any failure of a fair scenario is a real bug, so the search is free to change the faults, the
// seed and even the symptom. It only holds on to a faulty step, which makes the best report.
class ScenarioSearch {
 public:
  ScenarioSearch(const NodeType& node, const Level& level) : node_(node), level_(level) {}

  bool fails(const PortableScenario& scenario) {
    if (steps_ >= level_.shrink_steps || !scenario.is_fair()) return false;
    const CheckedRun run = run_checked(scenario.lines(), node_, level_.number);
    steps_ += run.run().stage().counts().steps;
    found_faulty_step_ |= run.faulty();
    return found_faulty_step_ ? run.faulty() : run.failed() && !run.undecided();
  }

  // Each line takes random numbers from the later ones, so deleting lines from a long run mostly
  // loses the failure. It is easier to find it again in a short excerpt.
  std::optional<PortableScenario> failing_excerpt(const PortableScenario& whole, unsigned rounds) {
    for (unsigned round = 0; round < rounds; ++round) {
      for (const std::size_t length : {8u, 16u, 32u}) {
        for (std::size_t end = whole.faults.size(); end > 0; end -= std::min(end, length / 2)) {
          if (steps_ >= level_.shrink_steps / 2) return std::nullopt;
          PortableScenario candidate = excerpt(whole, end - std::min(end, length), end);
          if (fails(candidate)) return candidate;
        }
      }
    }
    return std::nullopt;
  }

  PortableScenario minimized(PortableScenario best) {
    std::vector<std::size_t> all(best.faults.size());
    std::iota(all.begin(), all.end(), std::size_t{0});
    const auto only = [&](const std::vector<std::size_t>& kept) {
      PortableScenario fewer = best;
      fewer.faults.clear();
      for (const std::size_t place : kept) fewer.faults.push_back(best.faults[place]);
      return fewer;
    };
    best = only(shrink(all, [&](const auto& kept) { return fails(only(kept)); }));
    while (drop_a_fault(best)) {
    }
    return best;
  }

 private:
  PortableScenario excerpt(const PortableScenario& whole, std::size_t first, std::size_t end) {
    PortableScenario part = whole;
    part.seed = random_.between(1, 999);
    if (random_.between(0, 1) == 1) part.servers = 3;
    part.faults.clear();
    for (std::size_t place = 0; place < end; ++place) {
      const std::string& line = whole.faults[place];
      if (place == first) part.faults.emplace_back("try run until leader within 2s");
      if (place >= first || line.starts_with("clients ")) part.faults.push_back(line);
    }
    part.down = {};
    if (!whole.recovers()) return part;
    for (unsigned left = failures_survived_by(part.servers); left > 0; --left) {
      const auto server = random_.between(0, part.servers);
      if (server > 0) part.down.add({static_cast<std::uint8_t>(server)});
    }
    return part;
  }

  // A line may be needed only for the random numbers that it takes, so this tries other seeds.
  bool drop_a_fault(PortableScenario& best) {
    constexpr std::uint64_t seeds = 6;
    for (std::size_t place = best.faults.size(); place-- > 0;) {
      PortableScenario fewer = best;
      fewer.faults.erase(fewer.faults.begin() + static_cast<std::ptrdiff_t>(place));
      for (std::uint64_t seed = 0; seed <= seeds; ++seed) {
        fewer.seed = seed == 0 ? best.seed : seed;
        if (!fails(fewer)) continue;
        best = std::move(fewer);
        return true;
      }
    }
    return false;
  }

  const NodeType& node_;
  const Level& level_;
  Random random_{1};
  std::uint64_t steps_ = 0;
  bool found_faulty_step_ = false;
};

// The servers that the fuzzer had taken out of the cluster when it demanded progress.
ServerSet absent_servers(const DrawnRun& run) {
  ServerSet absent;
  for (std::size_t place = 0; place < run.lines.size(); ++place) {
    const Action action = statement_of(run.lines[place]).action;
    std::visit(
        [&]<class Kind>(const Kind& done) {
          if constexpr (std::same_as<Kind, action::Crash> || std::same_as<Kind, action::Pause>) {
            absent = absent | done.servers;
          } else if constexpr (std::same_as<Kind, action::Restart> ||
                               std::same_as<Kind, action::Resume>) {
            absent = absent - done.servers;
          } else if constexpr (std::same_as<Kind, action::Isolate>) {
            if (place >= run.demands_from) absent = absent | done.servers;
          }
        },
        action);
  }
  return absent;
}

std::optional<PortableScenario> short_scenario(const DrawnRun& run, const NodeType& node,
                                               const Level& level) {
  ScenarioSearch search(node, level);
  PortableScenario whole = PortableScenario::from(run.lines);
  const std::string& unmet = run.failure->what;
  const bool unstable = unmet.starts_with("expect term ") || unmet.starts_with("expect leader S");
  if (unmet == "expect linearizable") whole.demand = Demand::linearizability;
  bool whole_fails = search.fails(whole);
  whole.allows_for_disruption = false;
  for (const ServerSet down : {ServerSet{}, absent_servers(run)}) {
    if (whole_fails) break;
    whole.demand = unstable ? Demand::stable_leader : Demand::recovery;
    whole.down = down;
    whole_fails = search.fails(whole);
  }
  const auto excerpt = search.failing_excerpt(whole, whole_fails ? 4 : 100);
  if (!excerpt && !whole_fails) return std::nullopt;
  PortableScenario best = search.minimized(excerpt.value_or(whole));
  best.allows_for_disruption = true;
  return best;
}

std::string symptom_of(const DrawnRun& run) {
  const Failure& failure = *run.failure;
  const std::string what = failure.invariant     ? failure.what + " is violated."
                           : failure.expectation ? failure.message + "."
                                                 : failure.what + ": " + failure.message + ".";
  return problem_paragraph(fmt::format("Fuzzer seed {} failed: {}", run.seed, what));
}

std::string numbered_listing(const std::vector<std::string>& lines) {
  constexpr std::size_t max_lines = 40;
  if (lines.size() > max_lines) return "";
  std::string text = "\nShortest failing scenario found:\n";
  for (std::size_t place = 0; place < lines.size(); ++place) {
    text += fmt::format("  {:2}  {}\n", place + 1, lines[place]);
  }
  return text;
}

}  // namespace

LevelFailure explain_fuzzer_failure(const DrawnRun& run, const NodeType& node, const Level& level) {
  LevelFailure failure{.run = fmt::format("fuzzer seed {}", run.seed), .report = symptom_of(run)};
  const std::string violated = run.failure->invariant ? run.failure->what : "";
  if (const auto found = short_scenario(run, node, level)) {
    failure.lines = found->lines();
    failure.lines.insert(failure.lines.begin(),
                         fmt::format("title \"A shorter run, made from seed {}\"", run.seed));
    const CheckedRun checked = run_checked(failure.lines, node, level.number);
    if (checked.failed()) {
      failure.cause = checked.cause();
      if (!violated.empty()) failure.cause.safety_violation = violated;
      failure.report += "\n" + checked.report() + numbered_listing(failure.lines);
      failure.lines.push_back(level_comment(level.number));
      return failure;
    }
  }
  failure.lines = PortableScenario::from(run.lines).lines();
  const CheckedRun whole = run_checked(run.lines, node, level.number);
  failure.cause = whole.cause();
  const std::string steps = whole.step_report();
  if (!steps.empty()) failure.report += "\n" + steps;
  failure.report += "\nNo short scenario shows this failure, so the saved one has the whole run.\n";
  failure.lines.push_back(level_comment(level.number));
  failure.lines.push_back(fmt::format("{}{}, with its expectations.", seed_comment, run.seed));
  return failure;
}

DrawnRun draw_saved_run(const NodeType& node, std::uint64_t seed, const LineWatch& save) {
  constexpr unsigned fuzzer_level = 16;
  save(level_comment(fuzzer_level));
  return draw_run(node, seed, [&](const std::string& line) {
    if (const auto portable = portable_line(line)) save(*portable);
  });
}

std::optional<std::string> failure_of_named_seed(std::string_view scenario_text,
                                                 const NodeType& node) {
  const std::size_t at = scenario_text.find(seed_comment);
  if (at == std::string_view::npos) return std::nullopt;
  const std::string_view rest = scenario_text.substr(at + seed_comment.size());
  std::uint64_t seed = 0;
  std::from_chars(rest.data(), rest.data() + rest.size(), seed);
  const DrawnRun run = draw_run(node, seed);
  return run.failure ? std::optional(symptom_of(run)) : std::nullopt;
}

}  // namespace raft
