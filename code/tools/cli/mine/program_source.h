#pragma once
/// @file
/// The text of a program's headers, the reader's or the book's.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/mine/source_statements.h"

namespace raft::mine {

/// The results point into this object.
class ProgramSource {
 public:
  /// A folder or a file that cannot be read counts as empty.
  explicit ProgramSource(const std::string& folder);
  ProgramSource(const ProgramSource&) = delete;
  ProgramSource& operator=(const ProgramSource&) = delete;

  /// Every definition of a function with this name.
  std::vector<FunctionBody> functions(std::string_view name) const;
  /// The data members of the struct with this name.
  std::vector<std::string_view> members(std::string_view name) const;
  /// Whether this file has most statements of the other program's file with that name.
  bool is_near_copy(const std::string& file, const ProgramSource& original) const;

 private:
  struct File {
    std::string text;
    SourceTokens tokens;
  };
  std::map<std::string, File> files_;
};

/// The text of both programs.
struct Sources {
  const ProgramSource& yours;
  const ProgramSource& books;
};

}  // namespace raft::mine
