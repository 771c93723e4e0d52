#pragma once
/// @file
/// What responsible_lines.cpp, missing_action.cpp and extra_action.cpp share.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <string_view>

#include "tools/cli/mine/counterpart.h"
#include "tools/cli/mine/line_list.h"
#include "tools/cli/mine/responsible_lines.h"

namespace raft::mine {

/// One difference, and what both programs did in its step. The references must outlive it.
struct Evidence {
  const DifferingStep& step;
  const Difference& difference;
  std::string_view name;      ///< of the difference's effect
  const StatementLog& yours;  ///< it watched for the reader's value
  const CodeListing& books;
  const Outcome& books_outcome;
  const AgreeingSteps& agreeing;
  const ProgramSource& books_source;

  /// Whether the effect changed a variable or sent a type of message that the book's step did not.
  bool is_extra(const StatementLog::Effect& effect) const;
};

/// What a negated condition must remove from a step.
enum class Removal : std::uint8_t { this_difference, all_differences };

/// The lines for one difference, and what it takes to choose between those of a step.
struct Explanation {
  LineList lines;
  std::string books_line = {};
  /// The reader's statement at which the programs diverge, if that is known.
  std::size_t statement = std::numeric_limits<std::size_t>::max();
  bool is_complete = false;  ///< a negated condition removes all of the step's harmful differences

  /// Adds the candidate whose negation removes the difference, or returns false.
  bool add_decisive_condition(const Evidence& evidence,
                              const std::function<bool(std::size_t)>& is_candidate,
                              Removal removal = Removal::this_difference);
  void quote_early_exit(const BookLine& condition);
};

enum class Tense : std::uint8_t { infinitive, past };
/// For example, "write voted_for" or "sent RequestVote".
std::string action_text(std::string_view name, Tense tense);

/// The book's program wrote a value or sent a message, and the reader's did not.
Explanation explain_missing_action(const Evidence& evidence);
/// Correct lines go wrong if they use a variable that only the book's program wrote earlier in the
/// step. This puts the function that should have written it before them.
void add_missing_input(Explanation& found, const Evidence& evidence);
/// The reader's program did so, and the book's decided against it. The log must have a writer.
Explanation explain_extra_action(const Evidence& evidence);

}  // namespace raft::mine
