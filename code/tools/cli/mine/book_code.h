#pragma once
/// @file
/// Finds where the book's program acted in a step, or decided not to. The book's marks count blocks
/// and not calls, so this reads the lines that ran. It never reads the reader's code.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/rendering/code_listing.h"
#include "tools/cli/mine/program_source.h"

namespace raft::mine {

/// A line of one of the book's functions. It points into a CodeListing.
struct BookLine {
  const ListedFunction* function;
  std::size_t line = 0;  ///< from 0 at the function's first

  const char* function_name() const { return function->source->name; }
  /// Without its indentation and its comment.
  std::string code() const;
  /// Whether no blank line separates it from this line of the same function.
  bool shares_paragraph(std::size_t other) const;
  /// Whether it and this line are neighboring statements in the body of a loop or a branch.
  bool shares_inner_block(std::size_t other) const;
};

/// The lines that make each call, from the outermost on, and then the line that acts.
using CallChain = std::vector<BookLine>;

/// Each way in which the step wrote a variable or sent a type of message, in the order of the code.
std::vector<CallChain> books_actions(const CodeListing& books, std::string_view name);

/// A condition that kept the book's program from an action.
struct BookGuard {
  BookLine condition;
  bool returns;  ///< its function ended early
  int calls;     ///< between its function and the action
};
/// At most one for each function. The early returns that are nearest to the action come first.
std::vector<BookGuard> books_guards(const CodeListing& books, std::string_view name,
                                    const ProgramSource& source);

/// The true condition after which the rest of a function was skipped.
std::optional<BookLine> early_exit(const ListedFunction& function);

bool is_message_name(std::string_view name);

}  // namespace raft::mine
