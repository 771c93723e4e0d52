#pragma once
/// @file
/// Lengths of time as etcd's options have them.

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace raft::service {

/// Parses Go's duration syntax: "0", "500ms", "1.5h", "1h30m". The units are ns, us, ms, s, m and
/// h. Returns none if the text is malformed, negative or longer than 292 years.
std::optional<std::chrono::nanoseconds> parse_duration(std::string_view text);

/// The inverse of parse_duration, in the largest unit that is exact: "90s", "2h", "0s".
std::string format_duration(std::chrono::nanoseconds duration);

/// Like parse_duration, but rounds up to whole seconds and returns none for zero.
std::optional<std::chrono::seconds> duration_in(std::string_view text);

}  // namespace raft::service
