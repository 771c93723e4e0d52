#pragma once
/// @file
/// Reads a drawing as people write it. docs/logs.md describes the forms.

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

inline constexpr std::size_t max_drawing_bytes = 65'536;

/// The error gives the place, the cause and a remedy, and is valid UTF-8. A single log becomes one
/// of three. Names have only ASCII letters, digits, spaces, hyphens and underscores.
std::expected<Drawing, std::string> parse_drawing(std::string_view bytes);

}  // namespace raft::log_analysis
