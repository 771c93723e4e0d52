#pragma once
/// @file
/// Finds the reader's function that corresponds to one of the book's. The names of functions play
/// no part: two correspond if they write the same variables or send the same messages.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "tools/cli/mine/agreeing_steps.h"
#include "tools/cli/mine/book_code.h"
#include "tools/cli/mine/statement_log.h"

namespace raft::mine {

/// A call of the reader's that does some of the work of one of the book's functions.
struct Counterpart {
  std::size_t call;
  std::size_t outer_call;       ///< the innermost one that has all of the shared work
  StatementLog::Effect shared;  ///< an action that both take
  std::size_t shared_count;     ///< of the variables and types of message in such actions
  bool is_neighbor = false;     ///< the book takes that action in the same paragraph
};

/// Goes by one step alone, and prefers the work that is next to `line`.
/// @param disputed  the variable or the type of message in which the programs differ
std::optional<Counterpart> find_counterpart(const StatementLog& yours, const CodeListing& books,
                                            const BookLine& line, std::string_view disputed = {});

/// A function of the reader's, and an action that it shares with one of the book's.
struct UsualCounterpart {
  const marks::Function* function;
  std::string shared;
};

/// Goes by the steps in which both programs agreed.
std::optional<UsualCounterpart> find_usual_counterpart(const AgreeingSteps& steps,
                                                       const BookLine& line);

}  // namespace raft::mine
