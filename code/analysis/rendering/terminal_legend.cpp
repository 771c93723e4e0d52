#include "analysis/rendering/terminal_legend.h"

#include <string_view>
#include <variant>

#include "analysis/rendering/words.h"
#include "analysis/text/readable.h"

namespace raft {

TerminalLegend::TerminalLegend(const Trace& trace) {
  for (const TraceEvent& event : trace.events) {
    const std::string_view value = generated_value(event);
    if (!value.empty()) generated_values_.emplace(value);
  }
}

void TerminalLegend::add(Item item, const std::string& text) { items_.try_emplace(item, text); }

std::string TerminalLegend::add_line(const Look& server) {
  const auto line = [this](Item item, const std::string& symbol, const char* meaning) {
    add(item, symbol + " " + meaning);
    return symbol;
  };
  if (!server.up) {
    add(Item::crashed, "no line = crashed");
    return " ";
  }
  if (server.paused) return line(Item::paused, "╎", "paused");
  if (server.role == RoleName::candidate) return line(Item::candidate, "┊", "candidate");
  if (server.role == RoleName::follower) return line(Item::follower, "│", "follower");
  // Chapter 1's servers have no terms, and several of them may accept writes.
  return line(Item::leader, "┃", server.term == Term{} ? "accepts writes" : "leader");
}

std::string TerminalLegend::add_marker() {
  add(Item::marker, "◂ the acting server");
  return "◂";
}

void TerminalLegend::add_note(const Note& note) {
  if (note.kind == NoteKind::departure) add(Item::sent, "→ sent to");
  if (note.kind == NoteKind::arrival) add(Item::received, "← received from");
  if (note.kind == NoteKind::loss) add(Item::lost, "✗ not received from");

  const auto* appended = std::get_if<trace::Appended>(&note.event->what);
  if (appended && appended->entries.size() == 1) add_entry(appended->entries.front());
  if (const auto* changed = std::get_if<trace::MembersChanged>(&note.event->what)) {
    if (changed->members.joint()) add(Item::joint, "config OLD and NEW = joint configuration");
    if (!changed->members.learners.empty()) add(Item::learners, "+ precedes the learners");
  }

  if (note.kind != NoteKind::fault) add_values(note.text);

  constexpr std::string_view digits = "0123456789";
  const std::size_t sign = note.text.find(" #");
  if (sign == std::string::npos) return;
  const std::string rest = note.text.substr(sign + 2);
  const std::string number = rest.substr(0, rest.find_first_not_of(digits));
  if (number == "0") return add(Item::index_zero, "#0 = before the first log entry");
  if (!number.empty()) add(Item::index, "#" + number + " = log index " + number);
}

// A simulated client's value looks like a decimal number, but is a client ID and a counter.
void TerminalLegend::add_values(const std::string& text) {
  if (items_.contains(Item::value)) return;
  constexpr std::string_view characters = "0123456789.";
  std::size_t begin = text.find_first_of(characters);
  while (begin != std::string::npos) {
    const std::size_t end = text.find_first_not_of(characters, begin);
    const std::string value = text.substr(begin, end - begin);
    if (generated_values_.contains(value)) {
      const std::size_t dot = value.find('.');
      return add(Item::value, "value " + value + " = client " + value.substr(0, dot) +
                                  "'s write number " + value.substr(dot + 1));
    }
    begin = text.find_first_of(characters, end);
  }
}

void TerminalLegend::add_entry(const Entry& entry) {
  if (entry.kind == EntryKind::command) add_values(entry_text(entry));
  if (entry.term == Term{}) return;  // written as the bare command
  const std::string term = to_string(entry.term);
  if (entry.kind == EntryKind::no_op) {
    add(Item::no_op, term + ":- = a no-op of term " + term);
  } else if (entry.kind == EntryKind::command) {
    add(Item::command, shortened(entry_text(entry), 16) + " = a command of term " + term);
  } else {
    add(Item::configuration, term + ":{…} = a configuration of term " + term);
    const auto members = decode_configuration(entry.command);
    if (members && members->joint()) add(Item::joint_entry, "{NEW | OLD} = joint configuration");
    if (members && !members->learners.empty()) add(Item::learners, "+ precedes the learners");
  }
}

void TerminalLegend::add_log_entry(const Entry& entry, bool committed) {
  add_entry(entry);
  if (committed) {
    add(Item::committed, entry.term == Term{} ? "[ ] applied" : "[ ] committed");
  } else {
    add(Item::uncommitted, "( ) not known to be committed");
  }
}

void TerminalLegend::add_compacted(LogIndex start) {
  add(Item::compacted, up_to(start) + " = compacted up to index " + to_string(start));
}

std::string TerminalLegend::add_omitted() {
  add(Item::omitted, "… = earlier entries not shown");
  return "…";
}

std::vector<std::string> TerminalLegend::lines(std::size_t width) const {
  const std::string title = "Legend: ", gap = "   ";
  std::vector<std::string> rows;
  for (const auto& [item, text] : items_) {
    if (!rows.empty() && length_of(rows.back() + gap + text) <= width) {
      rows.back() += gap + text;
      continue;
    }
    for (const std::string& part : wrapped(text, width - title.size())) {
      rows.push_back((rows.empty() ? title : std::string(title.size(), ' ')) + part);
    }
  }
  return rows;
}

}  // namespace raft
