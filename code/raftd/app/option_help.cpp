#include "raftd/app/option_help.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <string_view>
#include <vector>

#include "analysis/text/readable.h"
#include "raftd/app/option_table.h"

namespace raft::service {
namespace {

constexpr std::string_view help_header = R"(Usage: raftd [OPTIONS]
       raftd COMMAND [ARGUMENTS]

Run one member of a replicated key-value store that serves etcd's v3 API.

Commands:
  check-config [OPTIONS]  Validate the options and show their values and sources
  config-reference        List all options, including unsupported etcd flags
  certs DIR [HOST...]     Generate a CA and certificates for a test cluster
  enable-auth [FILE]      Create the root user and enable authentication
  snapshot                Save, inspect or restore a backup
  wal                     Inspect or verify a member's write-ahead log
  -h, --help              Show this help, or a command's help after its name
  --version               Show the version

Options take one or two dashes. In order of precedence, they come from the
command line, variables such as RAFTD_DATA_DIR, the file in --config-file, and
variables such as ETCD_DATA_DIR. Separate the items of a list with commas.
Write durations as 500ms, 20s or 1h30m, and turn a switch off with =false.
)";

constexpr std::string_view help_footer = R"(
Examples:
  Run a one-member cluster and write a key:
    raftd
    etcdctl put greeting hello

  Run three members on this machine, each in its own terminal:
    cluster=a=http://127.0.0.1:2380,b=http://127.0.0.1:22380
    cluster=$cluster,c=http://127.0.0.1:32380
    raftd --name a --initial-cluster $cluster
    raftd --name b --initial-cluster $cluster \
          --listen-client-urls http://127.0.0.1:22379 \
          --listen-peer-urls http://127.0.0.1:22380
    raftd --name c --initial-cluster $cluster \
          --listen-client-urls http://127.0.0.1:32379 \
          --listen-peer-urls http://127.0.0.1:32380

  Add a fourth member:
    etcdctl member add d --peer-urls=http://127.0.0.1:42380
    raftd --name d --initial-cluster $cluster,d=http://127.0.0.1:42380 \
          --initial-cluster-state existing \
          --listen-client-urls http://127.0.0.1:42379 \
          --listen-peer-urls http://127.0.0.1:42380

  Save a backup, and print the command that restores it safely:
    raftd snapshot save backup.db
    raftd snapshot restore backup.db --data-dir restored

SIGINT or SIGTERM stops a member cleanly. A leader first transfers leadership.

Exit status:
  0  The member stopped cleanly.
  1  The member failed. A restart may help.
  2  A restart will not help: the options are invalid, the member was removed
     from the cluster, or its data directory is lost or is an old copy.
)";

std::string option_usage(const OptionSpec& option) {
  const std::string& placeholder = option.value.placeholder;
  return fmt::format("--{}{}{}", option.name, placeholder.empty() ? "" : " ", placeholder);
}

std::string option_default(const OptionSpec& option) {
  if (!option.default_text.empty()) return std::string(option.default_text);
  return option.value.kind == OptionValue::Kind::boolean ? "" : option.value.get();
}

std::string help_entry(const OptionSpec& option) {
  std::vector<std::string> notes;
  if (!option.value.range.empty()) notes.push_back(option.value.range);
  if (const std::string value = option_default(option); !value.empty()) {
    notes.push_back("default: " + value);
  }
  std::string text(option.help);
  if (!notes.empty()) text += fmt::format(" ({})", fmt::join(notes, "; "));
  return fmt::format("  {}\n      {}\n", option_usage(option),
                     fmt::join(wrapped(text, 74), "\n      "));
}

// Sets flags and 'quoted text' as code.
std::string markdown_of(std::string_view text) {
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view rest = text.substr(at);
    const bool starts_word = at == 0 || text[at - 1] == ' ';
    std::size_t length = 1;
    if (starts_word && rest.starts_with('\'')) {
      length = std::min(rest.find('\'', 1), rest.size()) + 1;
      result += fmt::format("`{}`", rest.substr(1, length - 2));
    } else if (starts_word && rest.starts_with("--")) {
      length = std::min(rest.find_first_of(" ,.;"), rest.size());
      result += fmt::format("`{}`", rest.substr(0, length));
    } else {
      result += rest.front();
    }
    at += length;
  }
  return result;
}

std::string implemented_row(const OptionSpec& option) {
  std::string usage = option_usage(option);
  std::string description = markdown_of(option.help) + ".";
  // Choices would make the first column wide, and a bar would end it.
  if (option.value.placeholder.contains('|')) {
    usage = fmt::format("--{}", option.name);
    description += " Values: `";
    for (const char c : option.value.placeholder) description += c == '|' ? "`, `" : std::string{c};
    description += "`.";
  }
  if (!option.value.range.empty()) description += " Range: " + option.value.range + ".";
  if (option.naming == Naming::experimental) {
    description += fmt::format(" Alias: `--{}`.", option.names().back());
  }
  if (option.naming == Naming::raftd) description += " Not an etcd flag.";
  std::string value = option_default(option);
  if (!value.empty() && !value.contains(' ')) value = "`" + value + "`";
  return fmt::format("| `{}` | {} | {} |\n", usage, value, description);
}

std::string unsupported_flag(const OptionSpec& option) {
  std::string text = fmt::format("`--{}`", option.name);
  if (option.naming == Naming::experimental) text += "\u2020";
  if (option.accepted && !option.accepted->empty()) {
    text += fmt::format(" (except `{}`)", *option.accepted);
  }
  return text;
}

// One row for each run of flags with the same reason.
std::string unsupported_rows(const OptionTable& table, Support support) {
  std::string text = "| Flags | Reason |\n| --- | --- |\n";
  std::vector<std::string> flags;
  for (std::size_t i = 0; i < table.size(); ++i) {
    if (table[i].support != support) continue;
    flags.push_back(unsupported_flag(table[i]));
    if (i + 1 < table.size() && table[i + 1].help == table[i].help) continue;
    std::string reason = markdown_of(table[i].help);
    if (!reason.starts_with("raftd")) reason[0] = static_cast<char>(std::toupper(reason[0]));
    text += fmt::format("| {} | {}. |\n", fmt::join(flags, ", "), reason);
    flags.clear();
  }
  return text;
}

}  // namespace

std::string help_text() {
  Config defaults;
  std::string text(help_header);
  std::string_view group;
  for (const OptionSpec& option : option_table(defaults)) {
    if (option.support != Support::implemented) continue;
    if (option.group != group) text += fmt::format("\n{}:\n", option.group);
    group = option.group;
    text += help_entry(option);
  }
  return text.append(help_footer);
}

std::string option_reference() {
  Config defaults;
  const OptionTable table = option_table(defaults);
  std::string text = "## Implemented options\n";
  std::string_view group;
  for (const OptionSpec& option : table) {
    if (option.support != Support::implemented) continue;
    if (option.group != group) {
      text += fmt::format("\n### {}\n\n| Option | Default | Description |\n| --- | --- | --- |\n",
                          option.group);
    }
    group = option.group;
    text += implemented_row(option);
  }
  text +=
      "\n## etcd flags that have no effect\n\n"
      "raftd accepts these flags and logs a warning for each, unless the value is empty or is the "
      "one in parentheses. A flag marked \u2020 can also have the prefix `experimental-`.\n\n";
  text += unsupported_rows(table, Support::no_effect);
  text +=
      "\n## etcd flags that are rejected\n\n"
      "raftd does not start with these flags, unless the value is empty or is the one in "
      "parentheses.\n\n";
  return text + unsupported_rows(table, Support::rejected);
}

}  // namespace raft::service
