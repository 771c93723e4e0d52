#include "analysis/rendering/terminal.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "analysis/rendering/short_words.h"
#include "analysis/rendering/terminal_legend.h"
#include "analysis/rendering/words.h"
#include "analysis/text/counted.h"
#include "analysis/text/readable.h"
#include "analysis/trace/cases.h"
#include "analysis/trace/replay.h"

namespace raft {
namespace {

constexpr std::size_t time_width = 9;
constexpr std::size_t narrowest_column = 20;  // fits "→ S1 vote granted"
constexpr std::size_t narrowest_note = 20;    // to the right of the lines

std::string spaces(std::size_t count) { return std::string(count, ' '); }

std::string padded(std::string text, std::size_t width) {
  const std::size_t length = length_of(text);
  return length < width ? text + spaces(width - length) : text;
}

// Escape sequences, or nothing.
class Paint {
 public:
  explicit Paint(bool on) : on_(on) {}

  std::string operator()(const std::string& style, const std::string& text) const {
    return on_ && !style.empty() ? "\x1b[" + style + "m" + text + "\x1b[0m" : text;
  }
  static std::string term(Term term) {
    // As near to those of the pictures as a terminal has them, on light and on dark ground.
    static constexpr std::array<int, term_colours> colours = {33, 166, 37,  170, 136, 99,
                                                              95, 24,  201, 57,  64,  204};
    if (term.value == 0) return "38;5;244";
    return "38;5;" + std::to_string(colours[(term.value - 1) % colours.size()]);
  }

 private:
  bool on_;
};

// The text in lines of at most `width` characters; all but the first are indented.
std::vector<std::string> hanging(const std::string& text, std::size_t width) {
  if (length_of(text) <= width) return {text};
  std::vector<std::string> rows = wrapped(text, width - 2);
  for (std::size_t i = 1; i < rows.size(); ++i) rows[i].insert(0, "  ");
  return rows;
}

class Table {
 public:
  Table(const Trace& trace, const TerminalOptions& options)
      : trace_(trace),
        steps_(trace, options.detail),
        everyone_(everyone_in(trace)),
        present_(trace.header.servers),
        width_(std::max<std::size_t>(options.width, 40)),
        paint_(options.colour),
        legend_(trace) {
    const std::size_t servers = std::max<std::size_t>(everyone_.size(), 1);
    column_ = (width_ - time_width) / servers;
    columns_ = column_ >= narrowest_column;
    column_ = std::min<std::size_t>(column_, 30);
    lanes_ = columns_ || 3 * everyone_.size() + time_width + 4 + narrowest_note <= width_;
  }

  std::string draw() {
    heading();
    for (const Step& step : steps_) add(step);
    flush();
    tell_rounds();
    summary();
    return std::move(text_);
  }

 private:
  using Lines = std::vector<std::pair<std::string, std::string>>;  // style, text

  // What is to be shown beside each other: of different servers, at one time.
  struct Block {
    VirtualTime at{0};
    std::map<ServerId, Lines> cells = {};
  };

  void heading() {
    const TraceHeader& header = trace_.header;
    for (const std::string& row : wrapped(readable(header.title), width_)) {
      text_ += paint_("1", row) + "\n";
    }
    const std::string about =
        "node " + readable(to_string(header.node)) + ", seed " + std::to_string(header.seed);
    for (const std::string& row : wrapped(about, width_)) text_ += row + "\n";
    text_ += "\n";
    std::string names = padded("     ms", time_width);
    for (const ServerId server : everyone_) {
      if (lanes_) names += padded(to_string(server), columns_ ? column_ : 3);
    }
    if (!lanes_) names += "server";
    while (names.ends_with(' ')) names.pop_back();
    text_ += paint_("1", names) + "\n";
  }

  void add(const Step& step) {
    if (steps_.quiet(step)) {
      if (steps_.heartbeat_round(step)) ++rounds_[*step.server];
      return replay(step);
    }
    const TraceEvent& first = step.events.front();
    if (!step.server || is_across(first)) return across(step, first);
    std::vector<Note> notes = notes_of(step, steps_, everyone_);
    if (std::holds_alternative<trace::Joined>(first.what) &&
        trace_.header.servers.contains(*step.server) && step.at == VirtualTime{0}) {
      notes.clear();
    }
    if (!notes.empty() && !fits(step)) flush();
    if (!notes.empty()) {
      tell_rounds();
      block_.at = step.at;
      auto& cell = block_.cells[*step.server];
      const NoteKind* before = nullptr;
      for (const Note& note : notes) {
        add(cell, note, before && joins(*before) && joins(note.kind));
        before = &note.kind;
      }
    }
    replay(step);
  }

  // What a server decides within one step may share a line.
  static bool joins(NoteKind kind) {
    return kind == NoteKind::role || kind == NoteKind::vote || kind == NoteKind::log;
  }

  void add(Lines& lines, const Note& note, bool may_join) {
    legend_.add_note(note);
    const std::size_t room = columns_ ? column_ - 3 : room_beside(spaces(4));
    if (may_join && length_of(lines.back().second) + 2 + length_of(note.text) <= room) {
      lines.back().second += ", " + note.text;
    } else {
      lines.emplace_back(style_of(note), note.text);
    }
  }

  // Whether the step may stand beside those of the block: at the same time, and not because of
  // them.
  bool fits(const Step& step) const {
    if (block_.cells.empty()) return true;
    if (!rounds_.empty() || step.at != block_.at) return false;
    if (block_.cells.contains(*step.server)) return false;
    const auto* delivered = std::get_if<trace::Delivered>(&step.events.front().what);
    const trace::Flight* flight = delivered ? steps_.flights().find(delivered->id) : nullptr;
    return !flight || flight->sent->at < step.at;
  }

  void replay(const Step& step) {
    for (const TraceEvent& event : step.events) replay_.step(event);
    if (step.server) present_.add(*step.server);
  }

  std::string style_of(const Note& note) const {
    const auto* role = std::get_if<trace::RoleChanged>(&note.event->what);
    switch (note.kind) {
      case NoteKind::role:
        return (role && role->role != RoleName::follower ? "1;" : "") +
               Paint::term(role ? role->term : Term{});
      case NoteKind::fault:
      case NoteKind::loss:
        return "31";
      case NoteKind::repair:
        return "32";
      case NoteKind::log:
      case NoteKind::vote:
        return "1";
      case NoteKind::client:
        return "36";
      case NoteKind::arrival:
      case NoteKind::departure:
      case NoteKind::other:
        break;
    }
    return "";
  }

  void flush() {
    const Block block = std::exchange(block_, {});
    if (block.cells.empty()) return;
    if (!columns_) return flush_lines(block);
    std::map<ServerId, Lines> rows;
    std::size_t height = 0;
    for (const auto& [server, cell] : block.cells) {
      for (const auto& [style, text] : cell) {
        for (const std::string& part : hanging(text, column_ - 3)) {
          rows[server].emplace_back(style, part);
        }
      }
      height = std::max(height, rows[server].size());
    }
    for (std::size_t i = 0; i < height; ++i) {
      std::string line = time(i == 0 ? milliseconds(block.at) : "");
      for (const ServerId server : everyone_) {
        const auto row = rows.find(server);
        const bool filled = row != rows.end() && i < row->second.size();
        line += line_of(server) + " " + (filled ? cell(row->second[i]) : spaces(column_ - 2));
      }
      finish(line);
    }
  }

  std::string cell(const std::pair<std::string, std::string>& content) const {
    const std::string text = shortened(content.second, column_ - 3);
    return paint_(content.first, text) + spaces(column_ - 2 - length_of(text));
  }

  // Without columns: the room for a note to the right of the servers' lines and these names.
  std::size_t room_beside(const std::string& names) const {
    const std::size_t used = time_width + (lanes_ ? 3 * everyone_.size() : 0) + length_of(names);
    return width_ - std::min(used, width_);
  }

  static std::string names_of(ServerSet servers) { return padded(to_string(servers) + " ", 4); }

  // Servers that do the same at the same time share their rows.
  void flush_lines(const Block& block) {
    std::string at = milliseconds(block.at);
    ServerSet shown;
    for (const auto& [server, cell] : block.cells) {
      if (shown.contains(server)) continue;
      ServerSet group{server};
      for (const auto& [other, its_cell] : block.cells) {
        if (shown.contains(other) || its_cell != cell) continue;
        if (room_beside(names_of(group | ServerSet{other})) >= narrowest_note) group.add(other);
      }
      shown = shown | group;
      const std::string names = names_of(group);
      for (const auto& [style, text] : cell) {
        bool first = true;
        for (const std::string& part : hanging(text, room_beside(names))) {
          std::string line = time(std::exchange(at, "")) + lanes(first ? group : ServerSet{});
          finish(line + (first ? names : spaces(names.size())) + paint_(style, part));
          first = false;
        }
      }
    }
  }

  std::string lanes(ServerSet acting) {
    std::string text;
    if (!lanes_) return text;
    for (const ServerId server : everyone_) {
      text += line_of(server) + (acting.contains(server) ? legend_.add_marker() : " ") + " ";
    }
    return text;
  }

  std::string time(const std::string& text) const {
    const std::size_t length = text.size();
    return paint_("2", spaces(length < 7 ? 7 - length : 0) + text) + "  ";
  }

  std::string line_of(ServerId server) {
    const Look& look = replay_.of(server);
    if (!present_.contains(server)) return " ";
    return paint_((look.role == RoleName::leader ? "1;" : "") + Paint::term(look.term),
                  legend_.add_line(look));
  }

  void finish(std::string line) {
    while (line.ends_with(' ')) line.pop_back();
    text_ += line + "\n";
  }

  void tell_rounds() {
    if (rounds_.empty()) return;
    const auto rounds = std::exchange(rounds_, {});
    flush();
    for (const auto& [leader, count] : rounds) {
      std::string line = time("");
      const std::string text = counted(count, "heartbeat");
      for (const ServerId server : everyone_) {
        const bool here = server == leader && columns_;
        if (!lanes_) continue;
        line += line_of(server) + " ";
        line += columns_
                    ? paint_("2", padded(here ? shortened(text, column_ - 3) : "", column_ - 2))
                    : " ";
      }
      finish(columns_ ? line : line + padded(to_string(leader), 4) + paint_("2", text));
    }
  }

  void across(const Step& step, const TraceEvent& event) {
    flush();
    tell_rounds();
    std::visit(
        Cases{[&](const trace::Caption& e) { banner("", "1;3", readable(e.text), true); },
              [&](const trace::Expectation& e) {
                const std::string found = e.met ? "" : ", but found " + readable(e.found);
                banner(e.met ? "✓ " : "✗ ", e.met ? "32" : "1;31",
                       "expected " + readable(e.text) + found, false);
              },
              [&](const trace::Violated& e) { violation(e); },
              [&](const auto&) { banner("", "33", sentence(event, steps_.flights()), false); }},
        event.what);
    replay(step);
  }

  void banner(const std::string& mark, const std::string& style, const std::string& text,
              bool apart) {
    if (apart) text_ += "\n";
    const std::size_t indent = apart ? 2 : time_width;
    bool first = true;
    for (const std::string& line : wrapped(text, width_ - indent - 2)) {
      text_ +=
          spaces(indent) + paint_(style, (first ? mark : spaces(length_of(mark))) + line) + "\n";
      first = false;
    }
    if (apart) text_ += "\n";
  }

  void violation(const trace::Violated& e) {
    text_ += "\n";
    banner("", "1;37;41", " VIOLATED: " + readable(e.invariant) + " ", false);
    for (const std::string& fact : e.facts) banner("- ", "31", readable(fact), false);
  }

  void summary() {
    text_ += "\n";
    for (const ServerId server : everyone_) {
      const Look& look = replay_.of(server);
      const std::string about = padded(to_string(server), 4) + state_of(look) + " ";
      text_ += paint_((look.role == RoleName::leader ? "1;" : "") + Paint::term(look.term), about);
      text_ += strip(look, width_ - length_of(about)) + "\n";
    }
    for (const std::string& row : legend_.lines(width_)) text_ += paint_("2", row) + "\n";
  }

  std::string state_of(const Look& look) const {
    if (!trace_.header.terms) {
      const bool writes = look.role == RoleName::leader;
      return padded(!look.up ? "crashed" : writes ? "accepts writes" : "follower", 15);
    }
    const std::string role = look.up ? std::string(role_text(look.role)) : "crashed";
    return padded(role, 10) + " term " + padded(to_string(look.term), 3);
  }

  // The log, its last entries if not all have room.
  std::string strip(const Look& look, std::size_t room) {
    if (look.log.start() > LogIndex{}) legend_.add_compacted(look.log.start());
    const std::string gone = look.log.start() == LogIndex{} ? "" : up_to(look.log.start()) + " ";
    if (look.log.empty()) return gone.empty() ? "log empty" : gone;
    std::string text;
    std::size_t used = std::max<std::size_t>(2, length_of(gone));
    for (LogIndex i = look.log.last_index(); look.log.contains(i); i = i.previous()) {
      const bool committed = i <= look.commit_index || !trace_.header.terms;
      // A configuration is unreadable when it is cut short, so it may take most of the line.
      const bool is_configuration = look.log[i].kind == EntryKind::configuration;
      const std::size_t longest = is_configuration ? std::max<std::size_t>(room, 28) - 12 : 16;
      const std::string content = shortened(entry_text(look.log[i]), longest);
      if (used + length_of(content) + 2 > room) return legend_.add_omitted() + " " + text;
      used += length_of(content) + 2;
      legend_.add_log_entry(look.log[i], committed);
      const std::string boxed = committed ? "[" + content + "]" : "(" + content + ")";
      text = paint_((committed ? "1;" : "") + Paint::term(look.log[i].term), boxed) + text;
    }
    return gone + text;
  }

  const Trace& trace_;
  Steps steps_;
  ServerSet everyone_;
  ServerSet present_;
  std::size_t width_;
  std::size_t column_ = 0;
  bool columns_ = true;
  bool lanes_ = true;  // each server has a line of its own, down the table
  Paint paint_;
  TerminalLegend legend_;
  Replay replay_;
  Block block_;
  std::map<ServerId, std::size_t> rounds_;
  std::string text_;
};

}  // namespace

std::string terminal(const Trace& trace, const TerminalOptions& options) {
  return Table(trace, options).draw();
}

}  // namespace raft
