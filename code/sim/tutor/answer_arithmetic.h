#pragma once
/// @file
/// Reads the calculation that a reader writes beside a numeric answer.

#include <optional>
#include <string>
#include <string_view>

namespace raft::tutor {

/// A calculation with its result, such as "4 + 18 = 22 ms" or "22 = max(10, 4 + 18)".
struct Equation {
  std::string result = {};  ///< as written, with its unit
  bool holds = false;       ///< all sides are equal, if seconds may be converted to milliseconds
};

/// Returns nothing unless the lowercase `text` is an equation. Units and labels are ignored.
std::optional<Equation> read_equation(std::string_view text);

}  // namespace raft::tutor
