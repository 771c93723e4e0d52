#include "cli/console/diagnosis_text.h"

#include <fmt/format.h>

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "text/counted.h"
#include "text/readable.h"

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

std::string changed_lines_text(std::vector<ChangedLine> lines, bool missing, const Screen& screen) {
  std::erase_if(lines, [&](const ChangedLine& line) { return line.missing != missing; });
  if (lines.empty()) return "";
  std::string text = fmt::format("In that step, {} from the book's:\n",
                                 lines.size() == 1 ? "this line differs" : "these lines differ");
  if (missing) text = "The book's program runs a statement that yours lacks, before this line:\n";
  for (const ChangedLine& line : lines) {
    text +=
        fmt::format("  {}:{}   {}\n", readable(line.path), line.number, bold(screen, line.text));
  }
  return text;
}

}  // namespace

std::string whole_milliseconds(std::chrono::microseconds time) {
  return with_commas(static_cast<std::uint64_t>(time / std::chrono::milliseconds(1))) + " ms";
}

std::string difference_text(const FirstDifference& difference, const Screen& screen) {
  std::string text = fitted(screen, difference.text);
  text += titled_rows("yours:", difference.yours, screen);
  text += titled_rows("the book's:", difference.books, screen);
  for (const bool missing : {false, true}) {
    text += changed_lines_text(difference.lines, missing, screen);
  }
  return difference.note.empty() ? text : text + fitted(screen, difference.note);
}

std::string stall_text(const RunFailure& stall, const Screen& screen) {
  std::string text = "The cluster stalled\n\n" + fitted(screen, "  " + stall.text);
  if (!stall.advice.empty()) text += "\nWhat to check:\n" + fitted(screen, "  " + stall.advice);
  return text;
}

}  // namespace raft
