#pragma once
/// @file
/// Reads the configuration file, which is in etcd's YAML format.

#include <expected>
#include <string>
#include <vector>

#include "raftd/app/option_table.h"

namespace raft::service {

/// One option as the user gave it. The value has not been checked yet.
struct OptionSetting {
  std::string name;    ///< the option's name or alias
  std::string value;   ///< a YAML sequence is joined with commas
  std::string source;  ///< "raftd.conf:3", "ETCD_NAME"
};

/// Omits the options that have no value, except that a null `data-dir` is returned as empty.
/// Fails if the file is unreadable, larger than 1 MiB or malformed, or if it has an option twice or
/// one that is not in `table`. An error starts with the file's name and, if possible, the line.
std::expected<std::vector<OptionSetting>, std::string> read_config_file(const std::string& path,
                                                                        const OptionTable& table);

}  // namespace raft::service
