#pragma once
/// @file
/// Rejects a drawing whose separators, spaces or empty lines suggest another reading.

#include <expected>
#include <string>
#include <vector>

#include "analysis/log_analysis/rows.h"

namespace raft::log_analysis {

/// @param rows  the servers' rows, whose cells are all readable
/// @param has_heading  a row of indexes was above them
std::expected<void, std::string> check_layout(const std::vector<Row>& rows, bool has_heading);

}  // namespace raft::log_analysis
