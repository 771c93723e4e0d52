#include "tools/cli/mine/compare/test_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <vector>

#include "analysis/rendering/words.h"
#include "analysis/text/readable.h"
#include "sim/plain_host/step_values.h"
#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/mine/group_description.h"

namespace raft::mine {
namespace {

std::string arguments_text(const TestCall& call) {
  using enum TestedFunction;
  constexpr std::size_t max_length = 60;
  if (call.function == change_voters) return fmt::format("{{{}}}", fmt::join(call.voters, ", "));
  if (call.function == can_read || call.function == transfer_leadership) {
    return std::to_string(call.number);
  }
  const bool has_text = call.function == propose || call.function == handle_line;
  return has_text ? '"' + shortened(readable(call.text), max_length) + '"' : "";
}

std::string call_text(const TestCall& call, unsigned chapter) {
  if (!call.input) {
    return fmt::format("runs {}({})", function_name(call.function), arguments_text(call));
  }
  RecordedStep step;
  plain_host::describe_input(step, *call.input, chapter);
  std::vector<std::string> fields;
  for (const auto& [name, value] : step.fields) fields.push_back(name + (" = " + value));
  return fields.empty() ? step.input : fmt::format("{} ({})", step.input, fmt::join(fields, ", "));
}

std::string test_note(Concern concern, const TestFailure& failure) {
  if (concern == Concern::safety) return "A difference of this kind can break safety.";
  if (failure.names_a_choice) return "The test assumes one of the book's choices.";
  if (concern == Concern::storage) return "Unless your format differs, check this first.";
  if (concern == Concern::progress) return "A difference of this kind can stall a cluster.";
  return "A difference of this kind is not always a mistake, so the cause may be elsewhere.";
}

}  // namespace

std::string test_report(const TestRun& run, const TestFailure& failure, const Sources& sources,
                        const Screen& screen) {
  std::vector<DifferenceGroup> groups = run.in_failing_case.groups.ranked_for_test();
  std::ranges::move(run.in_earlier_cases.groups.ranked_for_test(), std::back_inserter(groups));
  std::ranges::stable_partition(groups, [](const DifferenceGroup& group) {
    return group.difference->concern != Concern::timing;
  });
  const auto locate = [&](const DifferenceGroup& group) {
    const DifferingStep& step = *group.step;
    const ServerState state = step.yours.state();
    return FirstDifference{
        .step = step.position,
        .moment =
            fmt::format("S{}, a {} in term {}, {}", state.id, role_text(state.role),
                        state.current_term, call_text(std::get<TestCall>(step.input), run.chapter)),
        .note = test_note(group.concern, failure)};
  };
  const auto difference = describe_groups(groups, run.in_failing_case, sources, locate);
  if (difference) return difference_text(*difference, screen);
  return fitted(screen,
                "Given the same state, the book's program does the same in each call that this "
                "test finishes. So check the line of any crash, the constructor, the variables "
                "that you added, and any function that the test calls apart from Server, Replica "
                "and Storage.");
}

}  // namespace raft::mine
