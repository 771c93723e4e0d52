#pragma once
/// @file
/// Recognizes entries in the book's notation, term:command.

#include <cstddef>
#include <string>
#include <string_view>

namespace raft::log_analysis {

/// In Drawing::commands, the command of a no-op.
inline constexpr std::string_view no_op = "no-op";

/// An entry's command, given the text after its colon. It loses the quotes around it, and "-" is
/// `no_op`.
std::string command_in(std::string_view text);

/// The length of the entry that starts at `at`, such as "3:x=1" or "1:book 7A Ada". 0 if none does.
std::size_t entry_length(std::string_view line, std::size_t at);

/// Whether the text uses that notation. On its own, "1:-" is server 1 with an empty log.
bool has_commands(std::string_view text);

}  // namespace raft::log_analysis
