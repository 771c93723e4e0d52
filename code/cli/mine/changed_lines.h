#pragma once
/// @file
/// Finds the lines of a reader's code that ran and differ from the book's.

#include <map>
#include <string>
#include <vector>

#include "cli/files/diagnosis.h"
#include "cli/mine/function_diff.h"
#include "trace/code_path.h"

namespace raft::mine {

/// The headers of the book's program. Not thread-safe.
class BookSource {
 public:
  /// @param folder  a chapter's folder in code/plain/
  explicit BookSource(const std::string& folder);
  BookSource(const BookSource&) = delete;
  BookSource& operator=(const BookSource&) = delete;

  /// The reader's lines that ran in a step and differ, and the places where only the book's program
  /// ran a statement.
  std::vector<ChangedLine> changed_lines(const CodePath& yours, const CodePath& books);
  /// Every change in one function, whether or not it ran.
  std::vector<ChangedLine> changed_lines(const marks::Function& function);

 private:
  struct File {
    std::string text;
    SourceTokens tokens;
  };
  std::vector<Hunk> compare(const marks::Function& function) const;
  const std::vector<Hunk>& hunks_of(const marks::Function& function);

  std::map<std::string, File> files_;
  std::map<const marks::Function*, std::vector<Hunk>> hunks_;
};

}  // namespace raft::mine
