#pragma once
/// @file
/// An empty file beside a directory, which shows that a recovery or a restore has begun to create
/// that directory. It takes one system call, whereas creating and marking the directory takes
/// several, and a server would start as new in a directory that is missing or empty.

#include <expected>
#include <string>
#include <string_view>

namespace raft::net {

/// The path of the marker for `directory`: "a.raft/" and "restoring" give "a.raft.restoring".
std::string marker_beside(const std::string& directory, std::string_view suffix);

/// Returns whether the marker exists afterward. It often cannot, as beside a mount point.
bool create_marker(const std::string& marker);

/// Returns whether the marker is now durable.
bool sync_marker(const std::string& marker);

/// Fails if the system cannot tell, so that an I/O error never reads as a missing file.
std::expected<bool, std::string> file_exists(const std::string& path);

}  // namespace raft::net
