#pragma once
/// @file
/// Makes sure that each row of a drawing is one server, and names the servers.

#include <expected>
#include <string>
#include <vector>

#include "analysis/log_analysis/rows.h"

namespace raft::log_analysis {

/// Rejects a row that may be a title or a remark, a name that may have taken an entry or left its
/// number among them, and names that suggest a missing server.
/// @param has_heading  a row of indexes was above these rows
std::expected<void, std::string> check_names(const std::vector<Row>& rows, bool has_heading);

/// Servers numbered 1 to n are sorted and called S1 to Sn. Other names stay if all are short and
/// different. Otherwise each server is named after its position.
std::expected<std::vector<std::string>, std::string> choose_names(std::vector<Row>& rows);

}  // namespace raft::log_analysis
