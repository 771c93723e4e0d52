#include "tools/cli/console/step_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <variant>
#include <vector>

#include "analysis/rendering/step_summary.h"
#include "analysis/rendering/words.h"
#include "analysis/text/parse_integer.h"

namespace raft {
namespace {

// Prints the title only on the first row of a section.
void add_step_row(std::string& text, std::string_view& title, std::string_view row,
                  const Screen& screen) {
  const std::size_t indent = row.find_first_not_of(' ');
  const std::string front = fmt::format("  {:<{}}", title, 11 + indent);
  text += hanging(dim(screen, front), front.size(), row.substr(indent), screen.width);
  title = "";
}

std::string step_values_text(const RecordedStep& step, const std::vector<ShownVariable>& variables,
                             const Screen& screen) {
  std::string text;
  std::string_view input = "input";
  std::string_view changed = "changed";
  std::string_view unchanged = "unchanged";
  for (const auto& [name, value] : step.fields) {
    add_step_row(text, input, fmt::format("{} = {}", name, value), screen);
  }
  for (const auto& [name, before, after] : variables) {
    std::string row = fmt::format("{} = {}", name, before);
    if (before != after && row.size() + after.size() > screen.width * 3 / 4) {
      add_step_row(text, changed, row, screen);
      row.assign(std::string_view(name).size() - 1, ' ');
    }
    if (before != after) row.append(" -> ").append(after);
    add_step_row(text, before != after ? changed : unchanged, row, screen);
  }
  return text;
}

// The dash tells a skipped line apart on a screen without colors.
std::string code_row(const ListedLine& line, unsigned number, std::size_t label_width,
                     const Screen& screen) {
  const bool skipped = line.state == LineState::skipped;
  const std::string label = fmt::format("{:>{}}", skipped ? "-" : line.label, label_width);
  const std::string code = fmt::format(" {:>4} {}", number, printable_code(line.text));
  if (skipped) return dim(screen, label + code);
  if (line.state == LineState::stopped) return red(screen, label + code);
  if (line.state == LineState::disabled && screen.colour) {
    return fmt::format("{}\x1b[9m{}\x1b[0m", red(screen, label), code);  // struck out
  }
  return bold(screen, label) + code;
}

std::string step_code_text(const CodeListing& listing, const Screen& screen) {
  std::size_t label_width = 3;
  for (const ListedFunction& function : listing) {
    if (function.folded) continue;
    for (const auto& line : function.lines) label_width = std::max(label_width, line.label.size());
  }
  std::string text;
  std::string folded;
  std::string_view file;
  for (const ListedFunction& function : listing) {
    if (function.folded) {
      folded.append(folded.empty() ? "" : ", ").append(function.source->name);
      continue;
    }
    text += '\n';
    if (file != function.source->path) {
      file = function.source->path;
      text += fmt::format("  {}\n", dim(screen, printable_code(file)));
    }
    unsigned number = function.source->line;
    for (const ListedLine& line : function.lines) {
      if (line.state != LineState::hidden && !line.text.empty()) {
        text += fmt::format("  {}\n", code_row(line, number, label_width, screen));
      }
      ++number;
    }
  }
  text += '\n';
  std::string_view title = "also ran";
  if (!folded.empty()) add_step_row(text, title, folded, screen);
  return text;
}

std::string timed_heading(const RecordedStep& step) {
  return fmt::format("{}ms  {}", milliseconds(step.at), step_heading(step));
}

std::string one_step_text(const Trace& trace, std::size_t position,
                          const std::vector<std::uint64_t>& events, const Screen& screen) {
  const RecordedStep& step = *trace.steps[position];
  const CodeListing listing = list_code(*step.path);
  std::string text = bold(screen, timed_heading(step)).append("\n");
  const auto variables = shown_variables(trace, position, variables_read(step, listing));
  text += step_values_text(step, variables, screen);
  text += step_code_text(listing, screen);
  const trace::Flights flights(trace);
  std::string_view title = "result";
  for (const std::uint64_t sequence : events) {
    const TraceEvent& event = trace.events[sequence - 1];
    if (std::holds_alternative<trace::Delivered>(event.what)) continue;
    std::string row = sentence(event, flights);
    if (event.at != step.at) row += fmt::format(" (at {}ms)", milliseconds(event.at));
    add_step_row(text, title, row, screen);
  }
  return text.ends_with("\n\n") ? text : text.append("\n");
}

std::string nearest_steps_text(const Trace& trace, VirtualTime time) {
  std::size_t next = 0;
  while (next < trace.steps.size() && trace.steps[next]->at < time) ++next;
  std::string text =
      fmt::format("no server takes a step at {}ms. The nearest:", milliseconds(time));
  if (next > 0) text.append("\n  ").append(timed_heading(*trace.steps[next - 1]));
  if (next < trace.steps.size()) text.append("\n  ").append(timed_heading(*trace.steps[next]));
  return text;
}

std::string step_legend(const Screen& screen) {
  return dim(screen, "yes, no: the outcome of an if   -: did not run   off: disabled rule") + "\n";
}

}  // namespace

std::optional<TimeWindow> parse_time_window(std::string_view text) {
  constexpr std::size_t max_digits = 12;  // so that the microseconds cannot overflow
  constexpr std::int64_t millisecond = 1000;
  std::string digits(text.substr(0, text.find_first_not_of("0123456789.")));
  const std::string_view unit = text.substr(digits.size());
  std::int64_t last_digit = 0;  // in microseconds
  if (unit == "us") last_digit = 1;
  if (unit == "ms" || unit.empty()) last_digit = millisecond;
  if (unit == "s") last_digit = 1000 * millisecond;
  if (const std::size_t point = digits.find('.'); point != std::string::npos) {
    digits.erase(point, 1);
    for (std::size_t i = point; i < digits.size(); ++i) last_digit /= 10;
  }
  const auto number = parse_integer(digits);
  if (!number || last_digit == 0 || digits.size() > max_digits) return std::nullopt;
  const VirtualTime begin(*number * last_digit);
  return TimeWindow{begin, begin + VirtualTime(std::min(last_digit, millisecond))};
}

std::expected<std::string, std::string> steps_text(const Trace& trace, TimeWindow window,
                                                   const Screen& screen) {
  const auto in_window = [&](VirtualTime at) { return at >= window.begin && at < window.end; };
  const auto events = events_by_step(trace);
  std::string text;
  for (std::size_t i = 0; i < events.size(); ++i) {
    bool wanted = in_window(trace.steps[i]->at);
    for (const std::uint64_t event : events[i]) wanted |= in_window(trace.events[event - 1].at);
    if (wanted) text += one_step_text(trace, i, events[i], screen);
  }
  if (text.empty()) return std::unexpected(nearest_steps_text(trace, window.begin));
  return text + step_legend(screen);
}

std::string step_text(const Trace& trace, std::size_t position, const Screen& screen) {
  return one_step_text(trace, position, events_by_step(trace)[position], screen) +
         step_legend(screen);
}

}  // namespace raft
