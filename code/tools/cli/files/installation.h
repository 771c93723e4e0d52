#pragma once
/// @file
/// The files that are installed with the programs: scenarios, exercises, the manual's text and the
/// sources that messages refer to. They have the same relative paths as in the repository.

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace raft {

/// The path of the running program, or an empty path if the system does not report it.
std::filesystem::path program_path();

/// The directory of the installed files, such as /usr/share/raft-book. It is found relative to the
/// running program, so an installation can be moved. There is none for a program in a build tree.
const std::optional<std::filesystem::path>& data_directory();

/// The installed copy of a repository path such as "diagrams/02-election", unless the path exists
/// in the current directory. Any other path is returned unchanged.
std::string locate(const std::string& path);

/// The text with each path in code/ and docs/ replaced by that of its installed copy, so that the
/// user can open it. Scenario paths stay short, because the commands locate them.
std::string with_installed_paths(std::string_view text);

}  // namespace raft
