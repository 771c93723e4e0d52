#pragma once
/// @file
/// Writes text as a string literal of the scenario language.

#include <string>
#include <string_view>

namespace raft {

/// Adds double quotes, and escapes quotes and backslashes: `"so \"it\" is"`.
inline std::string quoted_text(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + '"';
}

}  // namespace raft
