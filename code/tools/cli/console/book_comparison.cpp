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

bool has_each_problem(const ScenarioRun& books, const ScenarioRun& run, SameProblem same) {
  const auto is_shared = [&](const Diagnostic& yours) {
    const auto matches = [&](const Diagnostic& other) { return same(yours, other); };
    return std::ranges::any_of(books.failures(), matches) ||
           std::ranges::any_of(books.passed_over(), matches);
  };
  return std::ranges::all_of(run.failures(), is_shared) &&
         std::ranges::all_of(run.passed_over(), is_shared);
}

const char* likely_reason(const NodeType& written_for, const std::string& violated) {
  const unsigned chapter = reader_program()->chapter;
  if (!written_for.without.empty()) return "This run disables a rule.";
  if (written_for.is_library) return "The scenario asks for more than the library guarantees.";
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

std::optional<SharedFailure> shared_failure(const ScenarioRun& run) {
  const StageSetup& setup = run.stage().setup();
  const std::optional<NodeType> node = with_books_code(*setup.node);
  if (run.passed() || run.undecided() || !node) return std::nullopt;
  const ScenarioRun books = run_scenario(
      run.scenario(), {.node = &*node, .seed = setup.seed, .record = false, .go_on = true});
  const auto same_line = [](const Diagnostic& a, const Diagnostic& b) { return a.line == b.line; };
  const auto same_values = [](const Diagnostic& a, const Diagnostic& b) {
    return a.line == b.line && a.message == b.message;
  };
  const std::string violated = violated_in(run);
  const bool violates_too = !violated.empty() && violated == violated_in(books);
  if (!violates_too && (!violated.empty() || !has_each_problem(books, run, same_line))) {
    return std::nullopt;
  }
  const NodeType& written_for = node->without.empty() ? *run.scenario().setup.node : *node;
  return SharedFailure{note_for(written_for, violated),
                       violates_too || has_each_problem(books, run, same_values)};
}

std::optional<FirstDifference> difference_in_scenario(const Scenario& scenario, const Trace& trace,
                                                      FailedRun::Failure failure) {
  return difference_from_book(trace, failure, [&] {
    const NodeType* node = *find_node_variant(trace.header.node.name, trace.header.node.without);
    run_scenario(scenario,
                 {.node = node, .seed = trace.header.seed, .record = true, .go_on = true});
  });
}

}  // namespace raft
