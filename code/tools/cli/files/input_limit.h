#pragma once
/// @file
/// Size limits for the program's input. docs/exit-codes.md lists them for users.

#include <cstddef>
#include <string_view>

namespace raft {

/// The most that one input file may contain.
struct InputLimit {
  std::string_view kind = {};  ///< for messages: "a history"
  std::size_t bytes = 0;
  std::size_t line_bytes = 0;  ///< in one line, without its line feed
  std::size_t lines = 0;
};

inline constexpr InputLimit history_limit{"a history", 1 << 30, 16 << 20, 10'000'000};
inline constexpr InputLimit trace_limit{"a trace", 1 << 30, 64 << 20, 20'000'000};
/// The parser has the same limit on bytes, and a lower one on lines.
inline constexpr InputLimit scenario_limit{"a scenario", 1'000'000, 1'000'000, 1'000'000};
inline constexpr std::size_t max_shell_script_bytes = 1 << 20;
inline constexpr InputLimit exercise_limit{"an answer", 16 << 20, 16 << 20, 1'000'000};

}  // namespace raft
