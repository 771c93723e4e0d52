#pragma once
/// @file
/// Parses one YAML mapping, and rejects the syntax that makes a value differ from what it looks
/// like: anchors, aliases, tags, escapes, and a line that is read as part of the value above it.

#include <yaml-cpp/yaml.h>

#include <expected>
#include <functional>
#include <string>
#include <string_view>

namespace raft::service {

struct YamlError {
  int line = 0;  ///< counted from 0, as in YAML::Mark
  std::string message = {};
};

/// The result is a mapping, or null for an empty document.
/// @param is_key  whether a line that starts with this word and a colon is meant as a key
std::expected<YAML::Node, YamlError> parse_plain_yaml(
    const std::string& text, const std::function<bool(std::string_view)>& is_key);

/// The part of `text` that starts at `mark`.
std::string_view text_from(std::string_view text, const YAML::Mark& mark);

}  // namespace raft::service
