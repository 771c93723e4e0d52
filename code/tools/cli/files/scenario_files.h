#pragma once
/// @file
/// Scenarios as files.

#include <expected>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace raft {

/// The path of the book's scenario with this name, such as "basic-election", or with this path in
/// the repository. A file of that name in the current directory comes first. Any other path is
/// returned unchanged.
std::string locate_scenario(const std::string& name);

/// Whether the file is in the book's diagrams/.
bool is_book_scenario(const std::string& path);

/// The files that are meant: a folder means all .raft files in it and below, in alphabetical order.
/// The error is a sentence that names the path.
std::expected<std::vector<std::string>, std::string> find_scenarios(
    const std::vector<std::string>& paths);

/// Reads a scenario; "-" is standard input. The error is a text for people, of several lines if
/// there are several mistakes, each with its place; refuse_with_place() shows it.
std::expected<Scenario, std::string> read_scenario(const std::string& path);

}  // namespace raft
