#pragma once
/// @file
/// Repeats one call into a server, and lists its statements in the order in which they ran.

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "analysis/trace/code_path.h"
#include "tools/cli/mine/server_copy.h"

namespace raft::mine {

/// Positions in a log refer to its `statements` and `calls`.
struct StatementLog {
  struct Statement {
    std::size_t call;
    unsigned line;
    unsigned last_line;
    std::optional<bool> outcome = {};  ///< of an `if`
  };
  /// One call of a function or a lambda.
  struct Call {
    const marks::Function* function;
    std::optional<std::size_t> caller = {};  ///< the statement that made it
    std::optional<std::size_t> last = {};    ///< its latest statement
  };

  const marks::Function& function_of(std::size_t statement) const {
    return *calls[statements[statement].call].function;
  }

  std::vector<Statement> statements;  ///< only a reader's code marks each of them
  std::vector<Call> calls;
  CodePath path;
  std::optional<std::size_t> writer;  ///< the last statement that made the watched condition true
};

/// Not thread-safe.
/// @param watched  is tested after each statement, and may be empty
StatementLog log_statements(ServerCopy server, const ServerInput& input,
                            const std::function<bool(const ServerState&)>& watched = {});

}  // namespace raft::mine
