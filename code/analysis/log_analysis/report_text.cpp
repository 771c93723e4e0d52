#include <fmt/format.h>

#include <string_view>

#include "analysis/log_analysis/report.h"

namespace raft::log_analysis {
namespace {

constexpr std::size_t line_width = 80;

// Breaks lines at spaces, but not inside a log's brackets.
std::string wrapped(std::string_view first_indent, std::string_view text) {
  std::string lines(first_indent);
  std::size_t column = first_indent.size();
  while (!text.empty()) {
    const std::size_t end = text.find(' ', text.starts_with('[') ? text.find(']') : 0);
    const std::string_view word = text.substr(0, end);
    if (column > first_indent.size()) {
      const bool fits = column + 1 + word.size() <= line_width;
      lines += fits ? " " : "\n" + std::string(first_indent.size(), ' ');
      column = fits ? column + 1 : first_indent.size();
    }
    lines += word;
    column += word.size();
    text.remove_prefix(std::min(text.size(), word.size() + 1));
  }
  return lines + "\n";
}

std::string table_row(const std::string& name, std::size_t width, const std::string& cells) {
  std::string row = fmt::format("  {:<{}} {}", name, width, cells);
  row.erase(row.find_last_not_of(' ') + 1);
  return row + "\n";
}

}  // namespace

std::string drawing_text(const Drawing& drawing, const std::vector<Mark>& marks) {
  const std::string heading = "index";
  std::size_t width = heading.size();
  for (const std::string& name : drawing.names) width = std::max(width, name.size());
  std::size_t longest = 1;
  std::string rows;
  for (Server server = 0; server < drawing.size(); ++server) {
    const auto& log = drawing.logs[server];
    std::string cells;
    if (!log || log->empty()) cells = log ? " -" : " ?";
    for (std::size_t index = 1; log && index <= log->size(); ++index) {
      const Term term = (*log)[index - 1];
      const bool is_marked = std::ranges::count(marks, Mark{server, index}) > 0;
      cells +=
          fmt::format("{:>2}{} ", term == hole ? "_" : std::to_string(term), is_marked ? '*' : ' ');
      longest = std::max(longest, index);
    }
    rows += table_row(drawing.names[server], width, cells);
  }
  std::string indexes;
  for (std::size_t index = 1; index <= longest; ++index) indexes += fmt::format("{:>2}  ", index);
  return table_row(heading, width, indexes) + rows;
}

std::string report_text(const Analysis& analysis) {
  const Report report = make_report(analysis);
  std::string text = wrapped("", report.verdict) + "\n";
  text += drawing_text(analysis.drawing, report.marks);
  if (!report.marks.empty()) text += fmt::format("  (* marks {})\n", report.marks_meaning);
  for (const Section& section : report.sections) {
    text += "\n" + section.title;
    for (const Paragraph& paragraph : section.paragraphs) {
      text += "\n";
      if (!paragraph.text.empty()) text += wrapped("  ", paragraph.text);
      for (const std::string& item : paragraph.items) text += wrapped("  - ", item);
      if (paragraph.drawing) text += "\n" + drawing_text(*paragraph.drawing);
    }
  }
  if (analysis.possible_in) {
    text += fmt::format("\nTo set the last term, add --term {}.\n", *analysis.possible_in);
  }
  return text;
}

}  // namespace raft::log_analysis
