#pragma once
/// @file
/// The types of option values. Each function binds a type to a field, which must outlive the
/// result. A field's value at that time is the option's default.

#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace raft::service {

/// How to parse and print one option.
struct OptionValue {
  /// The distinctions that the command line and the configuration file need.
  enum class Kind : std::uint8_t { text, boolean, duration, list };
  /// An error describes the value, but does not name the option.
  using Result = std::expected<void, std::string>;

  Kind kind = Kind::text;
  std::string placeholder = {};  ///< for the help: "FILE", "new|existing"
  std::function<Result(std::string_view)> set = {};
  std::function<std::string()> get = {};
  std::string range = {};  ///< for the help: "10 to 10000"; may be empty
};

/// `text` without surrounding whitespace.
std::string_view trim(std::string_view text);

namespace option_value {

/// Whether 0 selects the default, as it does for several of etcd's options.
enum class Zero : std::uint8_t { invalid, is_default };
enum class Negative : std::uint8_t { invalid, is_unlimited };

OptionValue text(std::string& field, std::string_view placeholder);
/// An empty value selects the default.
OptionValue choice(std::string& field, const std::vector<std::string_view>& choices);
/// A level of etcd's logger, in uppercase or lowercase.
OptionValue log_level(std::string& field);
OptionValue boolean(bool& field);
OptionValue number(std::uint32_t& field, std::string_view placeholder, std::uint32_t min,
                   std::uint32_t max, Zero zero = Zero::invalid);
/// Any 63-bit number. Zero selects the default.
OptionValue limit(std::uint64_t& field, std::string_view placeholder,
                  Negative negative = Negative::invalid);
/// Zero, or at least a millisecond. As in etcd, a negative duration is the same as zero.
OptionValue duration(std::chrono::milliseconds& field);
/// A whole number or a duration, stored as text because its meaning depends on another option.
OptionValue number_or_duration(std::string& field);

/// Items separated by commas. Spaces around the items are removed.
OptionValue list(std::string& field, std::string_view placeholder);
/// A list of http://HOST:PORT or https://HOST:PORT, or just `keyword` if that is not empty.
OptionValue urls(std::string& field, std::string_view keyword = {});
/// A list of NAME=URL.
OptionValue members(std::string& field);
/// A list of GATE=BOOLEAN, with the names of etcd's feature gates.
OptionValue feature_gates(std::string& field);

}  // namespace option_value
}  // namespace raft::service
