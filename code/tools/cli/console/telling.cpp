#include "tools/cli/console/telling.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "analysis/rendering/words.h"
#include "analysis/text/lines.h"
#include "analysis/text/readable.h"
#include "tools/cli/console/demo_tables.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/files/trace_file.h"

namespace raft {
namespace {

// Lines of prose longer than this are tiring to read.
constexpr unsigned widest_prose = 78;

constexpr std::string_view legend_title = "Legend: ";
constexpr std::string_view legend_gap = "   ";

// The items of the legend that ends the trace's table.
std::vector<std::string> legend_items(const Trace& trace, unsigned width, Detail detail) {
  const std::string table = run_table(trace, Screen{.width = width}, detail);
  const std::size_t start = table.rfind("\n" + std::string(legend_title));
  std::vector<std::string> items;
  if (start == std::string::npos) return items;
  for (std::string_view line : lines_of(std::string_view(table).substr(start + 1))) {
    for (std::size_t at = legend_title.size(); at < line.size();) {
      const std::size_t end = std::min(line.find(legend_gap, at), line.size());
      items.emplace_back(line.substr(at, end - at));
      at = end + legend_gap.size();
    }
  }
  return items;
}

}  // namespace

std::string role_or_crashed(const Stage& stage, ServerId server) {
  return stage.running(server) ? std::string(role_text(stage.view(server).role)) : "crashed";
}

void Telling::begin(Block block) {
  const bool together = block == last_ && (block == Block::claims || block == Block::events);
  if (last_ != Block::none && !together) fmt::print("\n");
  if (block == Block::heading && last_ != Block::none) fmt::print("\n");
  last_ = block;
}

void Telling::heading(std::string_view text) {
  begin(Block::heading);
  title_ = text;
  const std::string line(std::min<std::size_t>(length_of(text), screen().width), '-');
  fmt::print("{}\n{}\n", bold(screen(), text), dim(screen(), line));
}

void Telling::say(std::string_view text) {
  begin(Block::prose);
  caption(std::string(text), false);
  for (const std::string& line : wrapped(text, std::min(screen().width, widest_prose))) {
    fmt::print("{}\n", line);
  }
}

void Telling::picture(std::string_view lines) {
  begin(Block::table);
  for (const std::string_view line : lines_of(lines)) {
    fmt::print("{}{}\n", line.empty() ? "" : "  ", line);
  }
}

void Telling::table(const std::vector<std::vector<std::string>>& rows) {
  demo::Table aligned;
  for (const auto& row : rows) aligned.add_row(row);
  begin(Block::table);
  fmt::print("{}", aligned.text(screen()));
}

void Telling::event(VirtualTime at, std::string_view text) {
  begin(Block::events);
  caption(std::string(text), false);
  const std::string time = fmt::format("{:>6} ms  ", at / std::chrono::milliseconds(1));
  fmt::print("{}", hanging(dim(screen(), time), time.size(), text, screen().width));
}

void Telling::show(const Stage& stage, Detail detail) {
  const std::size_t events = stage.trace().events.size();
  if (events < seen_) seen_ = 0;
  begin(Block::table);
  fmt::print("{}", new_lines(stage.trace(), seen_, screen(), detail));
  seen_ = events;
  show_legend(stage.trace(), detail);
}

void Telling::show(const Trace& run, Detail detail) {
  begin(Block::table);
  fmt::print("{}", run_table(run, screen(), detail));
}

void Telling::show_logs(const Stage& stage) {
  std::vector<std::vector<std::string>> rows = {{"", "role", "term", "commit"}};
  for (const ServerId server : stage.servers()) {
    const View view = stage.view(server);
    std::vector<std::string> row = {to_string(server), role_or_crashed(stage, server),
                                    to_string(view.term_and_vote.current_term),
                                    to_string(view.commit_index)};
    for (LogIndex index{1}; index <= view.log->last_index(); index = index.next()) {
      row.push_back(view.log->contains(index) ? entry_text((*view.log)[index]) : "compacted");
      if (row.size() > rows.front().size()) rows.front().push_back("index " + to_string(index));
    }
    rows.push_back(std::move(row));
  }
  table(rows);
}

void Telling::show_legend(const Trace& trace, Detail detail) {
  std::vector<std::string> rows;
  for (const std::string& item : legend_items(trace, screen().width, detail)) {
    // Brackets occur only in the final logs, which show() leaves out.
    if (item.starts_with("[ ]") || item.starts_with("( )")) continue;
    if (!explained_.insert(item).second) continue;
    if (rows.empty()) {
      rows.push_back(std::string(legend_title) + item);
    } else if (length_of(rows.back()) + legend_gap.size() + length_of(item) <= screen().width) {
      rows.back() += std::string(legend_gap) + item;
    } else {
      rows.push_back(std::string(legend_title.size(), ' ') + item);
    }
  }
  if (!rows.empty()) begin(Block::table);
  for (const std::string& row : rows) fmt::print("{}\n", dim(screen(), row));
}

void Telling::claim(bool holds, std::string_view text) {
  begin(Block::claims);
  failed_ = failed_ || !holds;
  caption((holds ? "✓ " : "✗ ") + std::string(text), true);
  const std::string mark = holds ? green(screen(), "ok     ") : red(screen(), "FAILED ");
  fmt::print("{}", hanging("  " + mark, 9, text, screen().width));
}

void Telling::facts(const std::vector<std::pair<std::string, std::string>>& facts) {
  std::size_t width = 0;
  for (const auto& [name, value] : facts) width = std::max(width, length_of(name));
  begin(Block::table);
  for (const auto& [name, value] : facts) {
    fmt::print("  {}{}  {}\n", name, std::string(width - length_of(name), ' '), value);
  }
}

void Telling::caption(std::string text, bool claim) {
  if (!stage_) return;
  const std::size_t after = stage_->trace().events.size();
  if (!title_.empty()) text = std::exchange(title_, "") + ". " + text;
  const bool joins =
      claim && !captions_.empty() && captions_.back().after == after && captions_.back().claim;
  if (joins) {
    captions_.back().text += "  " + text;
  } else {
    captions_.push_back({after, std::move(text), claim});
  }
}

Trace Telling::with_captions(const Trace& trace) const {
  Trace told{.header = trace.header};
  auto caption = captions_.begin();
  VirtualTime now{0};
  const auto add = [&told](TraceEvent event) {
    event.sequence = told.events.size() + 1;
    told.events.push_back(std::move(event));
  };
  for (std::size_t i = 0; i <= trace.events.size(); ++i) {
    for (; caption != captions_.end() && caption->after <= i; ++caption) {
      add({.at = now, .what = trace::Caption{caption->text}});
    }
    if (i == trace.events.size()) break;
    now = trace.events[i].at;
    add(trace.events[i]);
  }
  return told;
}

int Telling::end(const Stage& stage, std::string_view expected_violation) {
  const std::string broken = stage.violation() ? stage.violation()->invariant : "";
  if (broken != expected_violation) {
    claim(false, broken.empty() ? fmt::format("{} is violated", expected_violation)
                                : fmt::format("{} holds", broken));
    for (const std::string& fact : stage.violation().value_or(Violation{}).facts) {
      fmt::print("         {}\n", fact);
    }
  }
  return end(stage.trace());
}

int Telling::end(const Trace& run) {
  if (!options_.trace_file.empty()) {
    const auto written = write_trace_file(options_.trace_file, with_captions(run));
    if (!written) return refuse(written.error());
    fmt::print("\nThe trace of this run: {}{}\n", options_.trace_file, *written);
  }
  return failed_ ? exit_failed : exit_good;
}

}  // namespace raft
