#pragma once
/// @file
/// Collects the options from their four sources. In order of precedence, these are the command
/// line, RAFTD_* variables, the configuration file and ETCD_* variables.

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/app/config.h"
#include "raftd/app/option_table.h"

namespace raft::service {

/// The source of an option that was given on the command line.
inline constexpr std::string_view command_line_source = "typed";

/// What load_config() found, apart from the values.
struct LoadedConfig {
  enum class Request : std::uint8_t { none, help, version };

  Request request = Request::none;  ///< if there is one, nothing was loaded
  /// By option name: command_line_source, a variable's name or "FILE:LINE".
  std::map<std::string, std::string, std::less<>> sources = {};
  std::vector<std::string> warnings = {};
  /// The data directory that etcd would use with the same sources. Empty if RAFTD_DATA_DIR is
  /// used, because that is meant for raftd.
  std::string etcd_directory = {};
};

/// Sets the fields that `table` is bound to. The command line has Go's syntax: one or two dashes,
/// `--name value` or `--name=value`, and the last occurrence wins.
/// @param arguments    without the program's name
/// @param environment  entries of the form NAME=VALUE
/// @return or an error that names the option and its source
std::expected<LoadedConfig, std::string> load_config(const OptionTable& table,
                                                     std::span<const std::string> arguments,
                                                     std::span<const std::string> environment);

/// "RAFTD_DATA_DIR" for "RAFTD_" and "data-dir".
std::string variable_name(std::string_view prefix, std::string_view option);

/// Puts the variables and file lines that set the options in `message` in front of it.
std::string with_sources(std::string_view message, const OptionTable& table,
                         const LoadedConfig& loaded);

}  // namespace raft::service
