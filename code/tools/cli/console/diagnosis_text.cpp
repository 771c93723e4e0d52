#include "tools/cli/console/diagnosis_text.h"

#include <fmt/format.h>

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/text/counted.h"
#include "analysis/text/readable.h"

namespace raft {
namespace {

std::string titled_rows(std::string_view title, const std::vector<std::string>& rows,
                        const Screen& screen) {
  std::string text;
  for (const std::string& row : rows) {
    const std::string front = fmt::format("  {:<13}", std::exchange(title, ""));
    text += hanging(front, front.size(), row, screen.width);
  }
  return text;
}

std::string place_of(const NamedLine& line) {
  return fmt::format("{}:{}", readable(line.path), line.number);
}

std::string named_lines_text(const std::vector<NamedLine>& lines, const Screen& screen) {
  std::string text;
  std::string_view reason;
  for (const NamedLine& line : lines) {
    if (std::exchange(reason, line.reason) != line.reason) text += fitted(screen, line.reason);
    text += fmt::format("  {}   {}\n", place_of(line), bold(screen, line.text));
  }
  return text;
}

std::string other_difference_text(const FirstDifference& other, const Screen& screen) {
  std::string text = fmt::format("{}. Yours: {}. The book's: {}.", other.moment,
                                 other.yours.front(), other.books.front());
  if (!other.lines.empty()) text += fmt::format(" See {}.", place_of(other.lines.front()));
  return hanging("  - ", 4, text, screen.width);
}

}  // namespace

std::string whole_milliseconds(std::chrono::microseconds time) {
  return with_commas(static_cast<std::uint64_t>(time / std::chrono::milliseconds(1))) + " ms";
}

std::string difference_text(const FirstDifference& difference, const Screen& screen) {
  std::string text = fitted(screen, difference.text());
  text += titled_rows("yours:", difference.yours, screen);
  text += titled_rows("the book's:", difference.books, screen);
  text += named_lines_text(difference.lines, screen);
  if (!difference.note.empty()) text += fitted(screen, difference.note);
  if (!difference.others.empty()) text += "\nYour program also differs in other ways:\n";
  for (const auto& other : difference.others) text += other_difference_text(other, screen);
  return text;
}

std::string no_difference_text(const Screen& screen) {
  return fitted(screen,
                "Given the same state, the book's program does the same in every step. Random "
                "timeouts and the order of messages are not compared, and a script may assume the "
                "book's. Nor are returned values, which ./learn verify tests.");
}

std::string stall_text(const RunFailure& stall, const Screen& screen) {
  std::string text = "The cluster stalled\n\n" + fitted(screen, "  " + stall.text);
  if (!stall.advice.empty()) text += "\nWhat to check:\n" + fitted(screen, "  " + stall.advice);
  return text;
}

}  // namespace raft
