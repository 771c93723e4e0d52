#pragma once
/// @file
/// The work of `raft exercise`, for the programs that have no command-line parser too.

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/files/whole_file.h"

namespace raft {

/// Prints what a function of tutor/judge.h returns for the file's text. Returns the exit code.
inline int print_exercise_result(const std::string& file, std::string (*result)(std::string_view)) {
  const auto text = read_file(file, exercise_limit);
  if (!text) return refuse(text.error());
  fmt::print("{}\n", result(*text));
  return exit_good;
}

}  // namespace raft
