#include "raftd/app/config_file.h"

#include <fmt/format.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <map>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include "analysis/text/readable.h"
#include "raftd/app/plain_yaml.h"

namespace raft::service {
namespace {

using Kind = OptionValue::Kind;
using Settings = std::vector<OptionSetting>;
using Checked = std::expected<void, std::string>;

constexpr std::size_t max_file_bytes = 1 << 20;

std::expected<std::string, std::string> read_text(const std::string& path) {
  std::FILE* const file = std::fopen(path.c_str(), "rb");
  if (file == nullptr) return std::unexpected(std::generic_category().message(errno));
  std::string bytes(max_file_bytes + 1, '\0');
  bytes.resize(std::fread(bytes.data(), 1, bytes.size(), file));
  const int error = std::ferror(file) != 0 ? errno : 0;
  std::fclose(file);
  if (error != 0) return std::unexpected(std::generic_category().message(error));
  if (bytes.size() > max_file_bytes) return std::unexpected("the file is larger than 1 MiB");
  // yaml-cpp takes the byte 4 for the end of its input.
  if (bytes.contains('\0') || bytes.contains('\4')) {
    return std::unexpected("this is not a text file; save it as UTF-8");
  }
  return bytes;
}

// The option that a key in one of etcd's sections stands for. An empty name: the key is ignored.
std::optional<std::string> nested_option(std::string_view section, const std::string& key) {
  if (section == "socket-options") return "socket-" + key;
  const bool peer = section == "peer-transport-security";
  const std::string side = peer ? "peer-" : "client-";
  if (key == "allowed-cn" || key == "allowed-hostname") return side + "cert-" + key;
  if (key == "crl-file") return side + key;
  // The hosts in a client's certificate are never compared with its address.
  if (key == "skip-client-san-verification") return peer ? side + key : "";
  for (const char* shared : {"auto-tls", "ca-file", "cert-file", "client-cert-auth", "key-file",
                             "client-cert-file", "client-key-file", "trusted-ca-file"}) {
    std::string name = peer ? side + shared : shared;
    if (key == shared || key == name) return name;
  }
  return std::nullopt;
}

// Whether the value is a name or a path, in which a space and a '#' would be valid.
bool takes_free_text(const OptionSpec& option) {
  constexpr auto placeholders =
      std::to_array<std::string_view>({"DIR", "FILE", "NAME", "NAMES", "TARGETS", "TEXT", "TYPE"});
  return option.support == Support::implemented &&
         std::ranges::count(placeholders, option.value.placeholder) != 0;
}

// Whether `rest`, the text after a value, starts with something like " #2" and not " # comment".
bool starts_with_doubtful_comment(std::string_view rest) {
  const std::string_view comment = trim(rest.substr(0, rest.find('\n')));
  return comment.size() > 1 && comment[0] == '#' && !std::string_view(" \t#").contains(comment[1]);
}

class SettingsReader {
 public:
  SettingsReader(const std::string& path, const std::string& text, const OptionTable& table)
      : path_(path), text_(text), table_(table) {}

  std::expected<Settings, std::string> read() && {
    const auto root = parse_plain_yaml(
        text_, [&](std::string_view word) { return find_option(table_, word) != nullptr; });
    if (!root) return error(root.error().line, root.error().message);
    for (const auto& pair : *root) {
      if (auto done = read_pair(pair.first, pair.second); !done) {
        return std::unexpected(done.error());
      }
    }
    if (null_data_dir_ && !lines_.contains(find_option(table_, "data-dir"))) {
      settings_.push_back({"data-dir", "", place(*null_data_dir_)});
    }
    return std::move(settings_);
  }

 private:
  std::string place(int line) const { return fmt::format("{}:{}", path_, std::max(line, 0) + 1); }

  std::unexpected<std::string> error(int line, std::string_view message) const {
    return std::unexpected(fmt::format("{}: {}", place(line), message));
  }

  Checked read_pair(const YAML::Node& key, const YAML::Node& value) {
    const std::string& name = key.Scalar();
    if (name == "discovery-config") {
      return value.size() == 0 ? Checked() : add("discovery-endpoints", key, YAML::Node(name));
    }
    if (name != "client-transport-security" && name != "peer-transport-security" &&
        name != "socket-options") {
      return add(name, key, value);
    }
    if (value.IsNull()) return {};
    if (!value.IsMap()) {
      return error(key.Mark().line, name + " is a section; indent its options below it");
    }
    for (const auto& pair : value) {
      const auto option = nested_option(name, pair.first.Scalar());
      if (!option) {
        return error(pair.first.Mark().line,
                     fmt::format("unknown option '{}' in {}",
                                 shortened(readable(pair.first.Scalar()), 60), name));
      }
      if (option->empty()) continue;
      if (auto added = add(*option, pair.first, pair.second); !added) return added;
    }
    return {};
  }

  Checked add(const std::string& name, const YAML::Node& key, const YAML::Node& node) {
    const int line = key.Mark().line;
    const OptionSpec* const option = find_option(table_, name);
    if (option == nullptr) return error(line, unknown_option(table_, "", name));
    if (node.IsNull()) {
      if (name == "data-dir") null_data_dir_ = line;
      const std::string_view pair = text_from(text_, key.Mark());
      return check_comment(*option, line, pair.substr(pair.find(':') + 1));
    }
    if (const auto [first, added] = lines_.emplace(option, line); !added) {
      return error(line, fmt::format("{} is already set on line {}; remove one of the two", name,
                                     first->second + 1));
    }
    auto value = value_of(*option, line, node);
    if (!value) return std::unexpected(value.error());
    // etcd's files give durations in nanoseconds.
    const bool digits = !value->empty() && value->find_first_not_of("0123456789") == value->npos;
    if (digits && option->value.kind == Kind::duration) *value += "ns";
    settings_.push_back({name, *std::move(value), place(line)});
    return {};
  }

  std::expected<std::string, std::string> value_of(const OptionSpec& option, int line,
                                                   const YAML::Node& node) const {
    if (node.IsScalar()) return scalar(option, node);
    if (option.value.kind != Kind::list) {
      return error(line, fmt::format("{} takes a single value; check the indentation below it, or "
                                     "put the value in single quotes",
                                     option.name));
    }
    if (node.IsMap()) {
      return error(line, fmt::format("{} takes a list, not a mapping", option.name));
    }
    std::string items;
    for (const auto& item : node) {
      if (!item.IsScalar()) {
        return error(line, fmt::format("{} takes a list of plain values", option.name));
      }
      const auto value = scalar(option, item);
      if (!value) return std::unexpected(value.error());
      items += (items.empty() ? "" : ",") + *value;
    }
    return items;
  }

  std::expected<std::string, std::string> scalar(const OptionSpec& option,
                                                 const YAML::Node& node) const {
    const int line = node.Mark().line;
    const std::string_view written = text_from(text_, node.Mark());
    std::string value = node.Scalar();
    const bool block = written.starts_with('|') || written.starts_with('>');
    if (block && (trim(value).empty() || trim(value).starts_with('#'))) {
      return error(line, fmt::format("YAML reads '{}' as the start of a block, but no value "
                                     "follows; put the value in single quotes",
                                     written.front()));
    }
    if (block && value.ends_with('\n')) value.pop_back();
    const bool unquoted = node.Tag() == "?";
    const bool folded = unquoted && !written.starts_with(value);
    if (option.value.kind != Kind::list && (folded || value.contains('\n'))) {
      return error(line, fmt::format("{} continues on the next line; write it on one line, and "
                                     "check the indentation below it",
                                     option.name));
    }
    if (unquoted && !folded) {
      const Checked whole = check_comment(option, line, written.substr(value.size()));
      if (!whole) return std::unexpected(whole.error());
    }
    return value;
  }

  Checked check_comment(const OptionSpec& option, int line, std::string_view rest) const {
    if (!takes_free_text(option) || !starts_with_doubtful_comment(rest)) return {};
    return error(line, fmt::format("YAML ends {} at the '#'; put the whole value in single quotes, "
                                   "or a space after the '#' if it starts a comment",
                                   option.name));
  }

  const std::string& path_;
  const std::string& text_;
  const OptionTable& table_;
  Settings settings_;
  std::map<const OptionSpec*, int> lines_;
  std::optional<int> null_data_dir_;  // its line
};

}  // namespace

std::expected<Settings, std::string> read_config_file(const std::string& path,
                                                      const OptionTable& table) {
  const auto text = read_text(path);
  if (!text) return std::unexpected(fmt::format("{}: {}", path, text.error()));
  return SettingsReader(path, *text, table).read();
}

}  // namespace raft::service
