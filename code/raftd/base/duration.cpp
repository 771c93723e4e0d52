#include "raftd/base/duration.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <ranges>

namespace raft::service {
namespace {

struct TimeUnit {
  std::string_view name;
  std::int64_t nanoseconds;
};

// Largest first. Go accepts both the micro sign and the Greek letter mu.
constexpr std::array<TimeUnit, 8> time_units = {{{"h", 3'600'000'000'000},
                                                 {"m", 60'000'000'000},
                                                 {"s", 1'000'000'000},
                                                 {"ms", 1'000'000},
                                                 {"us", 1'000},
                                                 {"\u00b5s", 1'000},
                                                 {"\u03bcs", 1'000},
                                                 {"ns", 1}}};

std::string_view take_prefix(std::string_view& text, std::size_t length) {
  const std::string_view prefix = text.substr(0, length);
  text.remove_prefix(prefix.size());
  return prefix;
}

// Consumes one number with its unit, such as "1.5h", and returns it in nanoseconds.
std::optional<std::int64_t> take_duration_term(std::string_view& text) {
  constexpr std::string_view digits = "0123456789";
  const std::string_view whole = take_prefix(text, text.find_first_not_of(digits));
  std::string_view fraction;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    fraction = take_prefix(text, text.find_first_not_of(digits));
  }
  const std::string_view name = take_prefix(text, text.find_first_of(".0123456789"));
  const auto unit = std::ranges::find(time_units, name, &TimeUnit::name);
  if (unit == time_units.end() || (whole.empty() && fraction.empty())) return std::nullopt;

  std::int64_t total = 0;
  for (const char digit : whole) {
    if (__builtin_mul_overflow(total, 10, &total) ||
        __builtin_add_overflow(total, (digit - '0') * unit->nanoseconds, &total)) {
      return std::nullopt;
    }
  }
  std::int64_t rest = 0;
  for (const char digit : std::views::reverse(fraction)) {
    rest = (rest + (digit - '0') * unit->nanoseconds) / 10;
  }
  if (__builtin_add_overflow(total, rest, &total)) return std::nullopt;
  return total;
}

}  // namespace

std::optional<std::chrono::nanoseconds> parse_duration(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  if (text == "0") return std::chrono::nanoseconds(0);
  if (text.empty()) return std::nullopt;
  std::int64_t total = 0;
  while (!text.empty()) {
    const auto term = take_duration_term(text);
    if (!term || __builtin_add_overflow(total, *term, &total)) return std::nullopt;
  }
  return std::chrono::nanoseconds(total);
}

std::string format_duration(std::chrono::nanoseconds duration) {
  if (duration.count() == 0) return "0s";
  const TimeUnit& unit = *std::ranges::find_if(
      time_units, [&](const TimeUnit& one) { return duration.count() % one.nanoseconds == 0; });
  return std::to_string(duration.count() / unit.nanoseconds).append(unit.name);
}

std::optional<std::chrono::seconds> duration_in(std::string_view text) {
  const auto duration = parse_duration(text);
  if (!duration || duration->count() == 0) return std::nullopt;
  using std::chrono::seconds;
  return std::chrono::floor<seconds>(*duration - std::chrono::nanoseconds(1)) + seconds(1);
}

}  // namespace raft::service
