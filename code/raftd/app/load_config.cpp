#include "raftd/app/load_config.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <ranges>
#include <utility>

#include "analysis/text/readable.h"
#include "raftd/app/config_file.h"

namespace raft::service {
namespace {

using Request = LoadedConfig::Request;

struct CommandLine {
  std::vector<OptionSetting> settings = {};
  Request request = Request::none;
};

std::string unexpected_argument(std::string_view argument, const OptionSpec* previous) {
  const std::string shown = shortened(readable(argument), 60);
  if (previous == nullptr || previous->value.kind != OptionValue::Kind::boolean) {
    return fmt::format("unexpected argument '{}'", shown);
  }
  return fmt::format("unexpected argument '{}'; write a boolean option as --{}=true or --{}=false",
                     shown, previous->name, previous->name);
}

std::expected<CommandLine, std::string> parse_command_line(const OptionTable& table,
                                                           std::span<const std::string> arguments) {
  CommandLine parsed;
  const OptionSpec* option = nullptr;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    std::string_view argument = arguments[i];
    if (argument == "--" && i + 1 == arguments.size()) break;
    if (!argument.starts_with('-') || argument == "-" || argument == "--") {
      return std::unexpected(unexpected_argument(argument, option));
    }
    argument.remove_prefix(argument.starts_with("--") ? 2 : 1);
    const std::string_view name = argument.substr(0, argument.find('='));
    if (name == "h" || name == "help") return CommandLine{.request = Request::help};
    if (name == "version") return CommandLine{.request = Request::version};
    option = find_option(table, name);
    if (option == nullptr) return std::unexpected(unknown_option(table, "--", name));
    std::string value = "true";
    if (name.size() < argument.size()) {
      value = argument.substr(name.size() + 1);
    } else if (option->value.kind != OptionValue::Kind::boolean) {
      if (++i == arguments.size()) {
        return std::unexpected(
            fmt::format("--{0} needs a value: --{0} {1}", name, option->value.placeholder));
      }
      value = arguments[i];
    }
    parsed.settings.push_back(
        {std::string(name), std::move(value), std::string(command_line_source)});
  }
  std::ranges::reverse(parsed.settings);  // the first setting of an option wins from here on
  return parsed;
}

// The first setting of an option wins.
std::string etcd_directory_of(const std::vector<OptionSetting>& settings) {
  const auto value_of = [&](std::string_view name, const std::string& fallback) {
    const auto found = std::ranges::find(settings, name, &OptionSetting::name);
    return found == settings.end() || found->value.empty() ? fallback : found->value;
  };
  return value_of("data-dir", value_of("name", "default") + ".etcd");
}

class ConfigLoader {
 public:
  explicit ConfigLoader(const OptionTable& table) : table_(table) {}

  // The variables with this prefix. An empty variable counts as unset.
  std::vector<OptionSetting> variables(std::span<const std::string> environment,
                                       std::string_view prefix) {
    std::map<std::string, std::string> unused;
    for (const std::string& entry : environment) {
      const std::size_t equals = entry.find('=');
      if (entry.starts_with(prefix) && equals != std::string::npos && equals + 1 < entry.size()) {
        unused.emplace(entry.substr(0, equals), entry.substr(equals + 1));
      }
    }
    std::vector<OptionSetting> settings;
    for (const OptionSpec& option : table_) {
      for (const std::string& name : option.names()) {
        auto found = unused.extract(variable_name(prefix, name));
        if (found.empty()) continue;
        if (prefix == "ETCD_" && option.naming == Naming::raftd) {
          warn(found.key(),
               "ignored, because etcd has no such option; set " + variable_name("RAFTD_", name));
        } else if (prefix == "RAFTD_" && name == "force-new-cluster") {
          warn(found.key(), "ignored, because this option is accepted only on the command line");
        } else {
          settings.push_back({name, found.mapped(), found.key()});
        }
      }
    }
    for (const auto& name : std::views::keys(unused)) {
      warn(shortened(readable(name), 60), "ignored, because there is no such option");
    }
    return settings;
  }

  // Applies the settings whose options have no value yet.
  std::expected<void, std::string> apply(const std::vector<OptionSetting>& settings) {
    for (const OptionSetting& setting : settings) {
      const OptionSpec& option = *find_option(table_, setting.name);
      const auto [winner, added] = loaded_.sources.emplace(option.name, setting.source);
      if (added) {
        if (auto done = set(option, setting); !done) return done;
      } else if (setting.source.starts_with("ETCD_") && setting.value != option.value.get()) {
        const bool typed = winner->second == command_line_source;
        warn(setting.source, fmt::format("ignored, because {} also sets --{}",
                                         typed ? "the command line" : winner->second, option.name));
      }
    }
    return {};
  }

  std::expected<void, std::string> apply_file(const std::vector<OptionSetting>& etcd_variables) {
    std::string path = find_option(table_, "config-file")->value.get();
    if (!loaded_.sources.contains("config-file")) {
      const auto found = std::ranges::find(etcd_variables, "config-file", &OptionSetting::name);
      if (found == etcd_variables.end()) return {};
      if (auto done = apply({*found}); !done) return done;
      path = found->value;
    }
    if (path.empty()) return {};
    const auto settings = read_config_file(path, table_);
    if (!settings) return std::unexpected(settings.error());
    loaded_.etcd_directory = etcd_directory_of(*settings);
    return apply(*settings);
  }

  // etcd reads its flags and variables only if there is no file.
  LoadedConfig result(const std::vector<OptionSetting>& flags_and_etcd_variables) && {
    std::string& directory = loaded_.etcd_directory;
    if (directory.empty()) directory = etcd_directory_of(flags_and_etcd_variables);
    const auto source = loaded_.sources.find("data-dir");
    if (source != loaded_.sources.end() && source->second == "RAFTD_DATA_DIR") directory.clear();
    return std::move(loaded_);
  }

 private:
  std::expected<void, std::string> set(const OptionSpec& option, const OptionSetting& setting) {
    const bool typed = setting.source == command_line_source;
    const std::string subject = (typed ? "" : setting.source + ": ") + "--" + setting.name;
    if (auto done = option.value.set(setting.value); !done) {
      return std::unexpected(subject + ": " + done.error());
    }
    const std::string value = option.value.get();
    if (option.name == "force-new-cluster" && value == "true" && !typed) {
      return std::unexpected(subject +
                             " is accepted only on the command line, so that a restart cannot "
                             "repeat it by accident");
    }
    // `~` or a template's unset variable would start the member without its data.
    if (option.name == "data-dir" && value.empty() && !typed) {
      return std::unexpected(subject +
                             " has no value (YAML reads ~ and null as none); write the directory's "
                             "path, or remove the line to use the default");
    }
    if (option.support == Support::implemented || value.empty() || value == option.accepted) {
      return {};
    }
    if (option.support == Support::rejected) {
      return std::unexpected(fmt::format("{} is not supported: {}", subject, option.help));
    }
    loaded_.warnings.push_back(fmt::format("{} has no effect: {}", subject, option.help));
    return {};
  }

  void warn(std::string_view source, std::string_view message) {
    loaded_.warnings.push_back(fmt::format("{}: {}", source, message));
  }

  const OptionTable& table_;
  LoadedConfig loaded_;
};

// Whether the message has the option's flag, or the name of the file that the option gives.
bool mentions_option(std::string_view message, const OptionSpec& option) {
  const std::string value = option.value.get();
  if (option.value.placeholder == "FILE" && !value.empty() && message.contains(value)) return true;
  const std::string flag = fmt::format("--{}", option.name);
  for (std::size_t at = 0; (at = message.find(flag, at)) != std::string_view::npos;) {
    at += flag.size();
    if (at == message.size() || message[at] != '-') return true;
  }
  return false;
}

}  // namespace

std::expected<LoadedConfig, std::string> load_config(const OptionTable& table,
                                                     std::span<const std::string> arguments,
                                                     std::span<const std::string> environment) {
  const auto command_line = parse_command_line(table, arguments);
  if (!command_line) return std::unexpected(command_line.error());
  if (command_line->request != Request::none) return LoadedConfig{.request = command_line->request};
  ConfigLoader loader(table);
  const auto etcd_variables = loader.variables(environment, "ETCD_");
  auto done = loader.apply(command_line->settings);
  if (done) done = loader.apply(loader.variables(environment, "RAFTD_"));
  // etcd ignores its variables if there is a file, so they must not override the file here.
  if (done) done = loader.apply_file(etcd_variables);
  if (done) done = loader.apply(etcd_variables);
  if (!done) return std::unexpected(done.error());
  std::vector<OptionSetting> etcd_settings = command_line->settings;
  etcd_settings.insert(etcd_settings.end(), etcd_variables.begin(), etcd_variables.end());
  return std::move(loader).result(etcd_settings);
}

std::string variable_name(std::string_view prefix, std::string_view option) {
  std::string variable(prefix);
  for (const char c : option) variable += c == '-' ? '_' : static_cast<char>(std::toupper(c));
  return variable;
}

std::string with_sources(std::string_view message, const OptionTable& table,
                         const LoadedConfig& loaded) {
  std::vector<std::string_view> sources;
  for (const auto& [name, source] : loaded.sources) {
    if (source != command_line_source && mentions_option(message, *find_option(table, name))) {
      sources.push_back(source);
    }
  }
  if (sources.empty()) return std::string(message);
  return fmt::format("{}: {}", fmt::join(sources, ", "), message);
}

}  // namespace raft::service
