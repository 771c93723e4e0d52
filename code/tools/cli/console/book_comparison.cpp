#include "tools/cli/console/book_comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "sim/simulation/liveness_demand.h"

namespace raft {
namespace {

std::string violated_in(const ScenarioRun& run) {
  const auto& violation = run.stage().violation();
  return violation ? violation->invariant : "";
}

using SameProblem = bool (*)(const Diagnostic& yours, const Diagnostic& books);

bool book_shares_failures(const ScenarioRun& run, SameProblem same) {
  if (run.passed() || run.undecided()) return false;
  const StageSetup& setup = run.stage().setup();
  const std::optional<NodeType> node = with_books_code(*setup.node);
  if (!node) return false;
  const ScenarioRun books = run_scenario(
      run.scenario(), {.node = &*node, .seed = setup.seed, .record = false, .go_on = true});
  const auto is_shared = [&](const Diagnostic& yours) {
    const auto matches = [&](const Diagnostic& other) { return same(yours, other); };
    return std::ranges::any_of(books.failures(), matches) ||
           std::ranges::any_of(books.passed_over(), matches);
  };
  const std::string violated = violated_in(run);
  return (violated.empty() || violated == violated_in(books)) &&
         std::ranges::all_of(run.failures(), is_shared) &&
         std::ranges::all_of(run.passed_over(), is_shared);
}

const char* likely_reason(const NodeType& written_for, const std::string& violated) {
  const unsigned chapter = reader_program()->chapter;
  if (!written_for.without.empty()) return "This run disables a rule.";
  if (find_liveness_demand(violated)) {
    if (chapter < 10)
      return "Pre-vote and check-quorum, which protect liveness, come in chapter 10.";
  } else if (!violated.empty() && chapter < 4) {
    return "Safety comes in chapter 4. Until then, a restart loses a server's state, and a new "
           "leader can overwrite committed entries.";
  }
  if (written_for.name != default_node_name())
    return "The scenario is for another chapter's program.";
  return "The scenario asks for something that this chapter's program does not guarantee.";
}

std::string note_for(const NodeType& written_for, const std::string& violated) {
  return fmt::format(
      "The book's program fails here too, so this need not be a mistake of yours. {}",
      likely_reason(written_for, violated));
}

}  // namespace

std::string shared_failure_note(const ScenarioRun& run) {
  const auto same_line = [](const Diagnostic& a, const Diagnostic& b) { return a.line == b.line; };
  if (!book_shares_failures(run, same_line)) return "";
  const NodeType& node = *run.stage().setup().node;
  return note_for(node.without.empty() ? *run.scenario().setup.node : node, violated_in(run));
}

bool book_fails_alike(const ScenarioRun& run) {
  return book_shares_failures(run, [](const Diagnostic& a, const Diagnostic& b) {
    return a.line == b.line && a.message == b.message;
  });
}

std::optional<FirstDifference> difference_in_scenario(const Scenario& scenario, const Trace& trace,
                                                      FailedRun::Failure failure) {
  return difference_from_book(trace, failure, [&] {
    const NodeType* node = *find_node_variant(trace.header.node.name, trace.header.node.without);
    run_scenario(scenario,
                 {.node = node, .seed = trace.header.seed, .record = true, .go_on = true});
  });
}

Violation compared_with_book(Violation violation, const NodeType& node,
                             std::string_view scenario_text) {
  const std::optional<NodeType> books_node = with_books_code(node);
  if (!books_node) return violation;
  const auto scenario = parse_scenario(scenario_text, "");
  if (!scenario) return violation;
  const ScenarioRun books =
      run_scenario(*scenario, {.node = &*books_node, .record = false, .go_on = true});
  if (violated_in(books) == violation.invariant) {
    violation.likely_mistake = note_for(node, violation.invariant);
  }
  return violation;
}

}  // namespace raft
