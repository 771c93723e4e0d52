// The scenario for a drawing ends with the commands that were drawn.

#include "analysis/log_analysis/scenario.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <array>
#include <cstddef>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/log_analysis/analysis.h"
#include "analysis/log_analysis/parser.h"
#include "analysis/log_analysis/practice.h"
#include "sim/scenario/scenario_run.h"

namespace raft::log_analysis::scenario_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// Each entry as "term:command". A no-op has no command.
using Entries = std::vector<std::string>;

std::string scenario_for(std::string_view drawing) {
  const Analysis analysis = analyze(parse_drawing(drawing).value()).value();
  return scenario_text(analysis.drawing, analysis.run);
}

std::vector<Entries> logs_after(const std::string& text) {
  const auto scenario = parse_scenario(text, "logs.raft");
  if (!scenario) {
    ADD_FAILURE() << scenario.error().front().text();
    return {};
  }
  const ScenarioRun run = run_scenario(*scenario, {.record = false});
  EXPECT_TRUE(run.passed()) << text;
  std::vector<Entries> logs;
  for (const ServerId id : run.stage().servers()) {
    Entries& entries = logs.emplace_back();
    for (const Entry& entry : run.stage().view(id).log->entries()) {
      EXPECT_EQ(entry.kind == EntryKind::no_op, entry.command.bytes().empty());
      entries.push_back(fmt::format("{}:{}", entry.term.value, entry.command.bytes()));
    }
  }
  return logs;
}

TEST(DrawnCommands, ALeadersFirstEntryCanBeACommand) {
  EXPECT_THAT(logs_after(scenario_for("1:x=1 1:x=2 / 1:x=1 1:x=2 / 1:x=1")),
              ElementsAre(Entries{"1:x=1", "1:x=2"}, Entries{"1:x=1", "1:x=2"}, Entries{"1:x=1"}));
}

TEST(DrawnCommands, TheFinishedProgramRunsIfEachLeaderStartsWithANoOp) {
  EXPECT_THAT(scenario_for("1:- 1:y=5 / 1:no-op 1:y=5 / 1"), HasSubstr("node plain-safety"));
}

TEST(DrawnCommands, QuotesAndBackticksAreNotPartOfACommand) {
  EXPECT_THAT(logs_after(scenario_for("S1: 1:\"x=1\"\nS2: `1:x=1`\nS3: 1:x=1")),
              testing::Each(Entries{"1:x=1"}));
}

TEST(DrawnCommands, AnEntryWithoutACommandGetsOneThatIsNotDrawn) {
  EXPECT_THAT(logs_after(scenario_for("1:x=1 / 1 1 / 1")).at(1), ElementsAre("1:x=1", "1:x=2"));
}

TEST(DrawnCommands, TheLastCaptionSaysWhatDiffers) {
  EXPECT_THAT(scenario_for("1:- 1:{S1 S2} / 1:- / 1:-"),
              HasSubstr("as drawn. Configuration entries are treated as ordinary commands"));
  EXPECT_THAT(scenario_for("index 90 91\nS1: 1 1\nS2: 1\nS3: 1"),
              HasSubstr("so index 90 becomes 2."));
}

TEST(DrawnCommands, RandomDrawingsOpenAsDrawn) {
  // As it is drawn, and as it is stored.
  using Spelling = std::pair<std::string_view, std::string_view>;
  constexpr auto spellings = std::to_array<Spelling>({{"-", ""},
                                                      {"no-op", ""},
                                                      {"x=1", "x=1"},
                                                      {"y=2", "y=2"},
                                                      {"book 7A Ada", "book 7A Ada"},
                                                      {"\"add X 1\"", "add X 1"},
                                                      {"put(x, 1)", "put(x, 1)"},
                                                      {"a#b", "a#b"},
                                                      {"c\\d", "c\\d"},
                                                      {"say\"hi\"", "say\"hi\""},
                                                      {"é=ü", "é=ü"}});
  std::mt19937_64 random(3);
  int opened = 0;
  for (std::size_t i = 0; i < 150 && !HasFailure(); ++i) {
    const Drawing terms = random_drawing(random, 3 + i % 3, 4);
    std::map<std::pair<Term, std::size_t>, Spelling> commands;  // by term and position
    std::vector<Entries> expected;
    std::string text;
    for (const Log& log : terms.given()) {
      text += default_name(expected.size()) + (log.empty() ? ": -" : ":");
      Entries& entries = expected.emplace_back();
      for (const Term term : log) {
        const Spelling any = spellings.at(random() % spellings.size());
        const auto [drawn, stored] =
            commands.try_emplace({term, entries.size()}, any).first->second;
        text += fmt::format(" {}:{}", term, drawn);
        entries.push_back(fmt::format("{}:{}", term, stored));
      }
      text += "\n";
    }
    const auto drawing = parse_drawing(text);
    ASSERT_TRUE(drawing) << drawing.error() << "\n" << text;
    const Analysis analysis = analyze(*drawing).value();
    if (analysis.verdict != Verdict::possible) continue;
    EXPECT_EQ(logs_after(scenario_text(analysis.drawing, analysis.run)), expected) << text;
    ++opened;
  }
  EXPECT_GT(opened, 50);
}

}  // namespace
}  // namespace raft::log_analysis::scenario_test
