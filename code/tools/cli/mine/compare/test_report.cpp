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

std::string moment_text(const ServerCopy& yours, const ServerInput& input, unsigned chapter) {
  const ServerState state = yours.state();
  return fmt::format("S{}, a {} in term {}, {}", state.id, role_text(state.role),
                     state.current_term, call_text(std::get<TestCall>(input), chapter));
}

std::string test_note(Concern concern, const TestFailure& failure) {
  if (concern == Concern::safety) return "A difference of this kind can break safety.";
  if (failure.names_a_choice) return "The test assumes one of the book's choices.";
  if (concern == Concern::storage) return "Unless your format differs, check this first.";
  if (concern == Concern::progress) return "A difference of this kind can stall a cluster.";
  return "A difference of this kind is not always a mistake, so the cause may be elsewhere.";
}

// An earlier step can leave a state in which correct code crashes.
std::string with_unfinished_step(const TestRun& run, const std::string& earlier,
                                 bool earlier_is_harmful, const Screen& screen) {
  const UnfinishedStep& step = *run.unfinished;
  auto [difference, names_condition] = describe_unfinished_step(step);
  difference.moment = moment_text(step.yours, step.input, run.chapter);
  std::string last = difference_text(difference, screen);
  if (earlier.empty()) return last;
  if (names_condition && !earlier_is_harmful) {
    return last + "\nAn earlier step differs too:\n" + earlier;
  }
  return earlier + "\nThe test stops in a later step:\n" + last;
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
    return FirstDifference{.step = step.position,
                           .moment = moment_text(step.yours, step.input, run.chapter),
                           .note = test_note(group.concern, failure)};
  };
  const auto difference = describe_groups(groups, run.in_failing_case, sources, locate);
  std::string finished = difference ? difference_text(*difference, screen) : "";
  if (run.unfinished) {
    const bool has_harm = !groups.empty() && groups.front().concern <= Concern::progress;
    return with_unfinished_step(run, finished, has_harm, screen);
  }
  if (run.failure->is_in_call) {
    const char* text = "The step that does not return could not be run with the book's program.";
    if (difference) return finished + "\n" + fitted(screen, text);
    return fitted(screen, std::string(text) +
                              " The comparison found no difference in the steps before it, so it "
                              "cannot tell which line is at fault.");
  }
  if (difference) return finished;
  return fitted(screen,
                "Given the same state, the book's program does the same in each call that this "
                "test finishes. So check the line of any crash, the constructor, the variables "
                "that you added, and any function that the test calls apart from Server, Replica "
                "and Storage.");
}

}  // namespace raft::mine
