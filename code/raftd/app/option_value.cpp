#include "raftd/app/option_value.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <cstdlib>
#include <initializer_list>
#include <limits>
#include <optional>
#include <utility>

#include "analysis/text/nearest_word.h"
#include "analysis/text/parse_integer.h"
#include "analysis/text/readable.h"
#include "raftd/base/addresses.h"
#include "raftd/base/duration.h"

namespace raft::service {

std::string_view trim(std::string_view text) {
  constexpr std::string_view whitespace = " \t\r\n";
  const std::size_t first = text.find_first_not_of(whitespace);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(whitespace) + 1 - first);
}

namespace option_value {
namespace {

using Kind = OptionValue::Kind;
using Result = OptionValue::Result;
using ParsedItem = std::expected<std::string, std::string>;

std::unexpected<std::string> invalid(std::string_view value, std::string_view remedy) {
  return std::unexpected(
      fmt::format("invalid value '{}': {}", shortened(readable(value), 100), remedy));
}

std::string lowercase(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return lower;
}

// As in Go, a number may be hexadecimal, octal or binary, and may contain underscores. Tools that
// generate YAML write large numbers as 8.589934592e+09. A number beyond 64 bits becomes the nearest
// limit.
std::optional<std::int64_t> parse_number(std::string_view value) {
  std::string digits = lowercase(trim(value));
  std::erase(digits, '_');
  if (digits.empty()) return std::nullopt;
  const std::size_t start = digits.front() == '+' || digits.front() == '-' ? 1 : 0;
  const std::string prefix = digits.size() > start + 2 ? digits.substr(start, 2) : "";
  const int base = prefix == "0b" ? 2 : (prefix == "0o" ? 8 : 0);
  if (base != 0) digits[start + 1] = '0';
  char* end = nullptr;
  const std::int64_t whole = std::strtoll(digits.c_str(), &end, base);
  if (*end == '\0') return whole;
  if (base != 0) return std::nullopt;
  const double real = std::strtod(digits.c_str(), &end);
  const bool exact = *end == '\0' && std::abs(real) < 0x1p53 && real == std::floor(real);
  if (!exact || digits.find_first_of("eE") == std::string::npos) return std::nullopt;
  return static_cast<std::int64_t>(real);
}

std::optional<bool> parse_boolean(std::string_view value) {
  const std::string word = lowercase(trim(value));
  for (const char* yes : {"true", "t", "yes", "y", "on", "enable", "+"}) {
    if (word == yes) return true;
  }
  for (const char* no : {"false", "f", "no", "n", "off", "disable", "-"}) {
    if (word == no) return false;
  }
  if (const auto number = parse_integer(word)) return *number > 0;
  return std::nullopt;
}

bool is_valid_host(std::string_view host) {
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  if (host.contains(':')) {
    in6_addr address = {};
    const std::string without_zone(host.substr(0, host.find('%')));
    return ::inet_pton(AF_INET6, without_zone.c_str(), &address) == 1;
  }
  return !host.empty() && std::ranges::all_of(host, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '_';
  });
}

ParsedItem parse_url(std::string_view url) {
  if (url.starts_with("unix:") || url.starts_with("unixs:")) {
    return invalid(url, "Unix sockets are not supported; use http://127.0.0.1:PORT");
  }
  std::string bare(url.ends_with('/') ? url.substr(0, url.size() - 1) : url);
  const std::string scheme = lowercase(bare.substr(0, bare.find(':')));
  bare.replace(0, scheme.size(), scheme);
  const auto address = host_and_port(bare);
  if (!address || !is_valid_host(std::string_view(*address).substr(0, address->rfind(':')))) {
    return invalid(url, "expected http://HOST:PORT or https://HOST:PORT");
  }
  return bare;
}

ParsedItem parse_member(std::string_view member) {
  const std::size_t equals = member.find('=');
  if (equals == std::string_view::npos || equals == 0) {
    return invalid(member, "expected NAME=http://HOST:PORT");
  }
  const ParsedItem url = parse_url(trim(member.substr(equals + 1)));
  if (!url) return std::unexpected(url.error());
  return fmt::format("{}={}", trim(member.substr(0, equals)), *url);
}

ParsedItem parse_feature_gate(std::string_view gate) {
  constexpr std::array<std::string_view, 9> gates = {"AllAlpha",
                                                     "AllBeta",
                                                     "CompactHashCheck",
                                                     "InitialCorruptCheck",
                                                     "LeaseCheckpoint",
                                                     "LeaseCheckpointPersist",
                                                     "SetMemberLocalAddr",
                                                     "StopGRPCServiceOnDefrag",
                                                     "TxnModeWriteWithSharedBuffer"};
  const std::size_t equals = gate.find('=');
  if (equals == std::string_view::npos || !parse_boolean(gate.substr(equals + 1))) {
    return invalid(gate, "expected GATE=true or GATE=false");
  }
  const std::string_view name = trim(gate.substr(0, equals));
  if (std::ranges::find(gates, name) == gates.end()) {
    return invalid(name, advice(name, gates, "etcd 3.6 has no such feature gate"));
  }
  return std::string(gate);
}

OptionValue list_of(std::string& field, std::string_view placeholder,
                    std::function<ParsedItem(std::string_view)> parse_item) {
  auto set = [&field, parse = std::move(parse_item),
              fallback = field](std::string_view value) -> Result {
    std::vector<std::string> items;
    for (const std::string& item : split_at_commas(value)) {
      if (trim(item).empty()) continue;
      ParsedItem parsed = parse(trim(item));
      if (!parsed) return std::unexpected(parsed.error());
      items.push_back(*std::move(parsed));
    }
    if (items.empty() && value.contains(',')) return invalid(value, "the list has no items");
    field = items.empty() ? fallback : fmt::format("{}", fmt::join(items, ","));
    return {};
  };
  return {Kind::list, std::string(placeholder), std::move(set), [&field] { return field; }};
}

}  // namespace

OptionValue text(std::string& field, std::string_view placeholder) {
  const auto set = [&field](std::string_view value) -> Result {
    field = value;
    return {};
  };
  return {Kind::text, std::string(placeholder), set, [&field] { return field; }};
}

OptionValue choice(std::string& field, const std::vector<std::string_view>& choices) {
  OptionValue result = text(field, fmt::format("{}", fmt::join(choices, "|")));
  result.set = [&field, choices, fallback = field](std::string_view value) -> Result {
    value = trim(value);
    if (!value.empty() && std::ranges::find(choices, value) == choices.end()) {
      return invalid(value, fmt::format("expected one of {}", fmt::join(choices, ", ")));
    }
    field = value.empty() ? fallback : std::string(value);
    return {};
  };
  return result;
}

OptionValue log_level(std::string& field) {
  OptionValue result = choice(field, {"debug", "info", "warn", "error", "panic", "fatal"});
  result.set = [set = result.set](std::string_view value) {
    const std::string level = lowercase(trim(value));
    if (level == "warning") return set("warn");
    return set(level == "dpanic" ? "panic" : level);
  };
  return result;
}

OptionValue boolean(bool& field) {
  const auto set = [&field](std::string_view value) -> Result {
    const auto parsed = parse_boolean(value);
    if (!parsed) return invalid(value, "expected true or false");
    field = *parsed;
    return {};
  };
  return {Kind::boolean, "", set, [&field] { return std::string(field ? "true" : "false"); }};
}

OptionValue number(std::uint32_t& field, std::string_view placeholder, std::uint32_t min,
                   std::uint32_t max, Zero zero) {
  const std::string range = fmt::format("{} to {}", min, max);
  auto set = [=, &field, fallback = field](std::string_view value) -> Result {
    const auto parsed = parse_number(value);
    if (parsed == 0 && zero == Zero::is_default) {
      field = fallback;
    } else if (parsed && *parsed >= min && *parsed <= max) {
      field = static_cast<std::uint32_t>(*parsed);
    } else {
      return invalid(value, "expected a whole number from " + range);
    }
    return {};
  };
  const bool bounded = max != std::numeric_limits<std::uint32_t>::max();
  return {Kind::text, std::string(placeholder), std::move(set),
          [&field] { return std::to_string(field); }, bounded ? range : ""};
}

OptionValue limit(std::uint64_t& field, std::string_view placeholder, Negative negative) {
  const auto set = [&field, negative, fallback = field](std::string_view value) -> Result {
    auto parsed = parse_number(value);
    if (!parsed || (*parsed < 0 && negative == Negative::invalid)) {
      return invalid(value, "expected a whole number without a sign or a unit");
    }
    if (*parsed < 0) parsed = std::numeric_limits<std::int64_t>::max();
    field = *parsed == 0 ? fallback : static_cast<std::uint64_t>(*parsed);
    return {};
  };
  return {Kind::text, std::string(placeholder), set, [&field] { return std::to_string(field); }};
}

OptionValue duration(std::chrono::milliseconds& field) {
  const auto set = [&field](std::string_view value) -> Result {
    const bool negative = trim(value).starts_with('-');
    auto parsed = parse_duration(trim(value).substr(negative ? 1 : 0));
    if (!parsed) return invalid(value, "expected a duration such as 500ms, 20s or 1h30m");
    if (negative) parsed = std::chrono::nanoseconds(0);
    const auto rounded = std::chrono::floor<std::chrono::milliseconds>(*parsed);
    if (rounded.count() == 0 && parsed->count() != 0) {
      return invalid(value, "expected 0, or a duration of at least 1ms, such as 20s");
    }
    field = rounded;
    return {};
  };
  return {Kind::duration, "DURATION", set, [&field] { return format_duration(field); }};
}

OptionValue number_or_duration(std::string& field) {
  OptionValue result = text(field, "N|DURATION");
  result.set = [&field, fallback = field](std::string_view value) -> Result {
    value = trim(value);
    if (value.size() > 1 && value.starts_with('+')) value.remove_prefix(1);
    if (!value.empty() && parse_integer(value).value_or(-1) < 0 && !parse_duration(value)) {
      return invalid(value, "expected a whole number, or a duration such as 30m");
    }
    field = value.empty() ? fallback : std::string(value);
    return {};
  };
  return result;
}

OptionValue list(std::string& field, std::string_view placeholder) {
  return list_of(field, placeholder, [](std::string_view item) { return std::string(item); });
}

OptionValue urls(std::string& field, std::string_view keyword) {
  OptionValue result = list_of(field, "URLS", parse_url);
  if (keyword.empty()) return result;
  result.set = [&field, keyword, set = result.set](std::string_view value) -> Result {
    if (trim(value) != keyword) return set(value);
    field = keyword;
    return {};
  };
  return result;
}

OptionValue members(std::string& field) { return list_of(field, "NAME=URL,...", parse_member); }

OptionValue feature_gates(std::string& field) {
  return list_of(field, "GATES", parse_feature_gate);
}

}  // namespace option_value
}  // namespace raft::service
