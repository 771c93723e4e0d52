#pragma once
/// @file
/// Repeats one call into a server, and lists its statements in the order in which they ran.

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "analysis/trace/code_path.h"
#include "tools/cli/mine/source_statements.h"
#include "tools/cli/mine/step_comparison.h"

namespace raft::mine {

/// Positions in a log refer to its `statements` and `calls`.
struct StatementLog {
  struct Statement {
    std::size_t call;
    unsigned line;
    unsigned last_line;
    std::optional<bool> outcome = {};  ///< of an `if`
    bool can_be_negated = false;       ///< an `if` that declares nothing
    bool is_loop = false;              ///< the head of a loop, which began a pass
  };
  /// One call of a function or a lambda.
  struct Call {
    const marks::Function* function;
    std::optional<std::size_t> caller = {};  ///< the statement that made it
    std::optional<std::size_t> last = {};    ///< its latest statement
    bool is_lambda = false;
  };
  /// A statement wrote one of the book's variables, or sent a message.
  struct Effect {
    std::string name;  ///< from changed_variables(), or the type of the message
    std::size_t statement;
    bool is_change = true;  ///< false if the variable already had the value
  };

  const marks::Function& function_of(std::size_t statement) const {
    return *calls[statements[statement].call].function;
  }
  /// The tokens of the statement's lines.
  SourceTokens tokens_at(std::size_t statement) const;
  /// The call of a function that has this statement, perhaps in one of its lambdas.
  std::size_t owner_of(std::size_t statement) const;
  /// The statement of `call` that is or led to this one, if there is one.
  std::optional<std::size_t> ancestor_in(std::size_t call, std::size_t statement) const;
  /// The innermost call of a function that led to both `call` and the statement.
  std::size_t common_call(std::size_t call, std::size_t statement) const;
  /// Whether the call is of a const or static function, or inside one. The step's own call is not.
  bool is_query(std::size_t call) const;
  /// Whether the statement is in a lambda of the step's own function, as for std::visit.
  bool dispatches(std::size_t statement) const;
  /// Climbs out of functions that have a single action, such as send() or Log::push_back().
  std::size_t past_wrappers(std::size_t statement) const;

  std::vector<Statement> statements;  ///< only a reader's code marks each of them
  std::vector<Call> calls;
  std::vector<Effect> effects;  ///< in the order of their statements
  CodePath path;
  Outcome outcome;
  std::optional<std::size_t> writer;  ///< the last statement that made the watched condition true
  bool became_true = false;           ///< the watched condition, at any of the marks
};

/// Not thread-safe.
/// @param watched  is tested after each statement, and may be empty
StatementLog log_statements(ServerCopy server, const ServerInput& input,
                            const std::function<bool(const ServerState&)>& watched = {});

/// Repeats the call with the opposite result of some `if` statements. The code may well crash.
/// @param negated     their positions in the log of this repeat
/// @param after_mark  gets the statements and calls so far, and may be empty
Outcome run_with_negations(ServerCopy server, const ServerInput& input,
                           const std::vector<std::size_t>& negated,
                           const std::function<void(const StatementLog&)>& after_mark = {});

}  // namespace raft::mine
