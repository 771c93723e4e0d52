#pragma once
/// @file
/// One table of all options: raftd's own, and every flag of etcd 3.5 and 3.6. The command line,
/// the environment, the configuration file, the help and the manual are all driven by it.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/app/config.h"
#include "raftd/app/option_value.h"

namespace raft::service {

/// What raftd does with an option.
enum class Support : std::uint8_t {
  implemented,
  no_effect,  ///< accepted with a warning, because ignoring it is harmless
  rejected,   ///< an error, because ignoring it would mislead
};

/// Which names an option has.
enum class Naming : std::uint8_t {
  etcd,          ///< etcd has it too, so ETCD_NAME sets it as well as RAFTD_NAME
  experimental,  ///< likewise, and it is also accepted with the prefix "experimental-"
  raftd,         ///< etcd has no such flag
};

/// One row of the table.
struct OptionSpec {
  std::string_view name = {};  ///< without dashes
  OptionValue value = {};
  /// What it does; or, if it is not implemented, why not. No final period.
  std::string_view help = {};
  Naming naming = Naming::etcd;
  /// Describes a default that depends on other options.
  std::string_view default_text = {};
  /// For an option that is not implemented: the value, as `value.get` prints it, that asks for what
  /// raftd does anyway. It is accepted silently.
  std::optional<std::string_view> accepted = {};

  Support support = Support::implemented;
  std::string_view group = {};  ///< the heading in the help

  /// Its name, followed by its alias if it has one.
  std::vector<std::string> names() const;
};

using OptionTable = std::vector<OptionSpec>;

/// All options, in the order of the help. The rows write to `config`, which must have its default
/// values and outlive the table.
OptionTable option_table(Config& config);

/// The last part of option_table().
OptionTable unsupported_option_table();

/// The row with this name or alias, or null.
const OptionSpec* find_option(const OptionTable& table, std::string_view name);

/// "unknown option 'nmae'; did you mean 'name'?". Both names get `prefix`.
std::string unknown_option(const OptionTable& table, std::string_view prefix,
                           std::string_view name);

}  // namespace raft::service
