#pragma once
/// @file
/// Forwarding header: new code should include trace/json_lines.h.

#include <string>

#include "trace/json_lines.h"

namespace raft {

using TraceError = Diagnostic;

inline std::string to_string(const TraceError& error) {
  std::string text = "line " + std::to_string(error.line);
  if (error.column != 0) text += ", column " + std::to_string(error.column);
  text += ": " + error.message;
  return error.hint.empty() ? text : text + "; " + error.hint;
}

}  // namespace raft
