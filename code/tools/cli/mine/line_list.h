#pragma once
/// @file
/// Collects the lines that a report names, and follows a statement back to the values that it used.

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/cli/files/diagnosis.h"
#include "tools/cli/mine/statement_log.h"

namespace raft::mine {

/// Ignores a line that it already has, and all after the first few. The log must outlive it.
class LineList {
 public:
  explicit LineList(const StatementLog& log) : log_(log) {}

  void add(const marks::Function& function, unsigned number, const std::string& reason);
  void add(std::size_t statement, const std::string& reason);
  /// Adds the line that called the statement's function, unless that line only dispatches.
  void add_caller(std::size_t statement);
  /// Adds the last condition before the statement in its function, with that condition's inputs.
  void add_condition(std::size_t statement);
  /// Adds the lines that gave the statement its values: a definition, helpers and a caller.
  void add_inputs(std::size_t statement);
  /// Adds the lines at which helpers returned a value to the statement.
  void add_helpers(std::size_t statement, int depth = 2);

  void add_first(const marks::Function& function, const std::string& reason);
  const std::vector<NamedLine>& all() const { return lines_; }
  std::vector<NamedLine> take() && { return std::move(lines_); }

 private:
  std::vector<std::size_t> definitions_for(std::size_t statement) const;
  bool uses_parameter(std::size_t statement) const;

  const StatementLog& log_;
  std::vector<NamedLine> lines_;
};

}  // namespace raft::mine
