#pragma once
/// @file
/// Formats a command for the user to paste into a shell.

#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>
#include <vector>

namespace raft::service {

/// The text that a POSIX shell reads as exactly this argument.
inline std::string shell_quote(const std::string& argument) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("%+,-./:=@_").contains(static_cast<char>(c));
  };
  if (!argument.empty() && std::ranges::all_of(argument, is_plain)) return argument;
  std::string quoted = "'";
  for (const char c : argument) quoted += c == '\'' ? "'\\''" : std::string(1, c);
  return quoted + "'";
}

/// The arguments, quoted and separated by spaces.
inline std::string shell_command(const std::vector<std::string>& arguments) {
  std::string command;
  for (const std::string& argument : arguments) {
    command += (command.empty() ? "" : " ") + shell_quote(argument);
  }
  return command;
}

}  // namespace raft::service
