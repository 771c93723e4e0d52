#include "tools/cli/console/demo_tables.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "analysis/rendering/words.h"
#include "analysis/text/lines.h"
#include "analysis/text/readable.h"
#include "tools/cli/console/run_table.h"
#include "tools/cli/console/telling.h"

namespace raft::demo {
namespace {

constexpr std::size_t max_width = 80;
constexpr std::size_t max_message_lines = 23;

// Carets under `length` characters from `column` on, with the note on the side where it fits.
std::string pointer_line(const Screen& screen, std::size_t column, std::size_t length,
                         std::string_view note) {
  const std::string carets(length, '^');
  if (column + length + note.size() < max_width || note.size() >= column) {
    return std::string(column, ' ') + bold(screen, fmt::format("{} {}", carets, note)) + "\n";
  }
  const std::string indent(column - note.size() - 1, ' ');
  return indent + bold(screen, fmt::format("{} {}", note, carets)) + "\n";
}

// For example, [1:no-op], [1:7A Ada] or [2:{S1 S2 S4}].
std::string grid_cell(const Entry& entry) {
  if (entry.kind == EntryKind::configuration) return "[" + entry_text(entry) + "]";
  constexpr std::string_view verb = "book ";
  std::string content = content_of(entry);
  if (content.starts_with(verb)) content.erase(0, verb.size());
  return fmt::format("[{}:{}]", entry.term.value, content);
}

}  // namespace

void Table::add(std::initializer_list<std::string_view> cells) {
  add_row(Row(cells.begin(), cells.end()));
}

void Table::add_row(Row cells) { lines_.push_back({std::move(cells)}); }

void Table::mark_row(std::string_view note) { lines_.back().row_note = note; }

void Table::mark_cell(std::size_t column, std::string_view note) {
  Line& line = lines_.back();
  line.cells.resize(std::max(line.cells.size(), column + 1));
  line.cell_note = note;
  line.marked_column = column;
}

std::string Table::text(const Screen& screen) const {
  std::vector<std::size_t> widths;
  for (const Line& line : lines_) {
    widths.resize(std::max(widths.size(), line.cells.size()));
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
      widths[i] = std::max(widths[i], length_of(line.cells[i]));
    }
  }
  std::string text;
  for (const Line& line : lines_) {
    std::string row, pointer;
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
      const std::size_t length = length_of(line.cells[i]);
      row += "  ";
      if (!line.cell_note.empty() && i == line.marked_column) {
        pointer = pointer_line(screen, length_of(row), length ? length : widths[i], line.cell_note);
      }
      row += line.cells[i] + std::string(widths[i] - length, ' ');
    }
    const std::string note = line.row_note.empty() ? "" : "  <- " + line.row_note;
    if (note.empty() || length_of(row + note) > max_width) row.erase(row.find_last_not_of(' ') + 1);
    if (!note.empty()) row += bold(screen, note);
    text += (&line == &lines_.front() ? dim(screen, row) : row) + "\n" + pointer;
  }
  return text;
}

namespace {

Table log_grid_from(LogIndex first, const Stage& stage, std::initializer_list<EntryMark> marks) {
  LogIndex last;
  for (const ServerId server : stage.servers()) {
    last = std::max(last, stage.view(server).log->last_index());
  }
  Table::Row header = {"", "role", "term", "commit"};
  const std::size_t first_column = header.size();
  for (LogIndex index = first; index <= last; index = index.next()) {
    header.push_back("index " + to_string(index));
  }
  Table grid;
  grid.add_row(std::move(header));
  for (const ServerId server : stage.servers()) {
    const View view = stage.view(server);
    Table::Row row = {to_string(server), role_or_crashed(stage, server),
                      to_string(view.term_and_vote.current_term), to_string(view.commit_index)};
    for (LogIndex index = first; index <= view.log->last_index(); index = index.next()) {
      row.push_back(view.log->contains(index) ? grid_cell((*view.log)[index]) : "compacted");
    }
    grid.add_row(std::move(row));
    for (const EntryMark& mark : marks) {
      if (server != mark.server || mark.note.empty()) continue;
      grid.mark_cell(first_column + mark.index.value - first.value, mark.note);
    }
  }
  return grid;
}

bool fits(const Table& table) {
  const std::string text = table.text({});
  return std::ranges::all_of(lines_of(text),
                             [](std::string_view line) { return length_of(line) <= max_width; });
}

}  // namespace

Table log_grid(const Stage& stage, std::initializer_list<EntryMark> marks) {
  constexpr LogIndex first{1};
  Table grid = log_grid_from(first, stage, marks);
  const auto marks_first = [&](const EntryMark& mark) {
    return !mark.note.empty() && mark.index <= first;
  };
  if (fits(grid) || std::ranges::any_of(marks, marks_first)) return grid;
  return log_grid_from(first.next(), stage, marks);
}

std::string message_table(const Trace& trace, std::size_t seen, const Screen& screen,
                          std::string_view marked, std::string_view note) {
  const std::string colored = new_lines(trace, seen, screen, Detail::everything);
  const std::string plain = new_lines(trace, seen, {.width = screen.width}, Detail::everything);
  const auto lines = lines_of(colored), plain_lines = lines_of(plain);
  if (lines.empty()) return "";

  std::string text = std::string(lines.front()) + "\n";
  const std::size_t first = lines.size() - std::min(lines.size() - 1, max_message_lines);
  if (first > 1) text += dim(screen, "  (earlier events are left out)") + "\n";
  bool pointed = false;
  for (std::size_t i = first; i < lines.size(); ++i) {
    text += std::string(lines[i]) + "\n";
    const std::size_t at = plain_lines.at(i).find(marked);
    if (pointed || at == std::string_view::npos) continue;
    text += pointer_line(screen, length_of(plain_lines[i].substr(0, at)), length_of(marked), note);
    pointed = true;
  }
  return text + dim(screen, "Legend: │ follower   ┊ candidate   ┃ leader") + "\n";
}

}  // namespace raft::demo
