#pragma once
/// @file
/// Finds the statements that an exercise forbids, before the scenario runs.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/tutor/task.h"

namespace raft::tutor {

/// One statement of a scenario.
struct Said {
  std::size_t line = 0;                 ///< from 1
  std::vector<std::string> words = {};  ///< without `sometimes`, `try` and the comment; never empty
};

/// Splits any text into statements, without checking their syntax.
std::vector<Said> statements_of(std::string_view scenario);

/// Why the first statement that breaks the task's rules is not allowed, or "".
std::string statement_refusal(const Task& task, std::string_view scenario);

}  // namespace raft::tutor
