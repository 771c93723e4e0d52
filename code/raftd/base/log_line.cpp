#include "raftd/base/log_line.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <chrono>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "analysis/text/readable.h"
#include "raftd/base/log_outputs.h"

namespace raft::service {
namespace {

constexpr const char* name_of(Gravity gravity) {
  switch (gravity) {
    case Gravity::debug:
      return "debug";
    case Gravity::info:
      return "info";
    case Gravity::warning:
      return "warning";
    case Gravity::error:
      return "error";
  }
  return "";
}

LogFormat format_of_lines = LogFormat::text;
Gravity lowest_level = Gravity::info;

// Error messages have their remedy on a second line, as a sentence of its own.
std::string with_remedy_inline(std::string_view message) {
  std::string text(message);
  for (std::size_t at = 1; at + 1 < text.size(); ++at) {
    if (text[at] != '\n') continue;
    if (text[at - 1] == '.') {
      text[at] = ' ';
    } else if (text[at + 1] >= 'A' && text[at + 1] <= 'Z') {
      text.replace(at, 1, ". ");
    }
  }
  return text;
}

// Messages contain names that clients choose. These must not start a line or control a terminal.
std::string as_one_line(std::string_view sentence) {
  std::string line = readable(sentence);
  // Some log viewers also break lines at Unicode's line and paragraph separators.
  for (const auto& [raw, escaped] :
       {std::pair("\u2028", "\\u2028"), std::pair("\u2029", "\\u2029")}) {
    for (std::size_t at = 0; (at = line.find(raw, at)) != line.npos;) line.replace(at, 3, escaped);
  }
  return line;
}

std::string as_json(Gravity gravity, std::string_view time, std::string_view sentence) {
  using Json = nlohmann::ordered_json;
  const char* const level = gravity == Gravity::warning ? "warn" : name_of(gravity);
  const Json line = {{"level", level}, {"ts", time}, {"msg", sentence}};
  return line.dump(-1, ' ', /*ensure_ascii=*/true, Json::error_handler_t::replace) + "\n";
}

}  // namespace

void set_log_format(LogFormat format) { format_of_lines = format; }
void set_log_level(Gravity lowest) { lowest_level = lowest; }
bool log_enabled(Gravity gravity) { return gravity >= lowest_level; }

std::string format_log_line(Gravity gravity, std::string_view sentence) {
  using namespace std::chrono;
  const auto now = system_clock::now();
  const auto second = fmt::gmtime(system_clock::to_time_t(now));
  const std::string time =
      fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z", second,
                  duration_cast<milliseconds>(now.time_since_epoch()).count() % 1000);
  const std::string text = with_remedy_inline(sentence);
  return format_of_lines == LogFormat::json
             ? as_json(gravity, time, text)
             : fmt::format("{} {:<8} {}\n", time, name_of(gravity), as_one_line(text));
}

void log_line(Gravity gravity, std::string_view sentence) {
  if (log_enabled(gravity)) write_to_log_outputs(format_log_line(gravity, sentence));
}

}  // namespace raft::service
