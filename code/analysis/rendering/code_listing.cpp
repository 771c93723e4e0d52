#include "analysis/rendering/code_listing.h"

#include <cstddef>
#include <cstdint>

#include "analysis/rendering/library_listing.h"
#include "analysis/text/lines.h"
#include "analysis/text/readable.h"

namespace raft {
namespace {

std::string outcomes_label(const CodePath::Counter& counter) {
  const auto [yes, no] = counter.counts;
  std::string label;
  if (yes + no <= CodePath::Counter::max_history) {
    for (unsigned i = 0; i < yes + no; ++i) {
      label.append(i > 0 ? ", " : "").append((counter.history >> i & 1U) != 0 ? "no" : "yes");
    }
    return label;
  }
  if (yes > 0) label.append(std::to_string(yes)).append(no > 0 ? " yes, " : " yes");
  if (no > 0) label.append(std::to_string(no)).append(" no");
  return label;
}

void add_label(ListedLine& line, std::string_view label) {
  if (!line.label.empty() && !label.empty()) line.label += "; ";
  line.label += label;
}

void apply_site(ListedFunction& function, const marks::Site& site,
                const CodePath::Counter& counter) {
  const std::uint32_t count = counter.counts[site.mark % 2U];
  ListedLine& first = function.lines[site.first];
  if (site.kind == marks::SiteKind::statement) {
    for (std::size_t i = site.first; i <= site.last; ++i) {
      LineState& state = function.lines[i].state;
      if (state == LineState::neutral) state = LineState::skipped;
      if (state == LineState::skipped && count > 0) state = LineState::ran;
    }
  } else if (site.kind == marks::SiteKind::branch) {
    add_label(first, outcomes_label(counter));
  } else if (site.kind == marks::SiteKind::loop && first.state == LineState::ran) {
    add_label(first, std::to_string(count).append(count == 1 ? " pass" : " passes"));
  } else if (site.kind == marks::SiteKind::disabled && count > 0) {
    first.state = LineState::disabled;
    first.label = "off";
  } else if (site.kind == marks::SiteKind::lambda && count == 0 && first.state == LineState::ran) {
    add_label(first, "lambda not called");
  }
}

void mark_stop(ListedFunction& function, marks::Mark last_mark) {
  ListedLine* line = &function.lines.front();
  for (const marks::Site& site : function.source->sites) {
    if (site.mark / 2 == last_mark / 2) line = &function.lines[site.first];
  }
  line->state = LineState::stopped;
  line->label = "stopped";
}

bool tests_message_type(const ListedLine& line) {
  return line.text.contains("if (") && line.text.ends_with("body)) {") && !line.text.contains("&&");
}

// If no branch matches, the missing one may be the bug, so all of them stay.
void hide_other_message_types(ListedFunction& function) {
  bool matched = false;
  for (const ListedLine& line : function.lines) {
    matched |= tests_message_type(line) && line.label == "yes";
  }
  if (!matched) return;
  bool hiding = false;
  for (ListedLine& line : function.lines) {
    const bool skipped = line.state == LineState::skipped;
    hiding = tests_message_type(line) ? skipped || line.label == "no" : hiding && skipped;
    if (!hiding) continue;
    line.state = LineState::hidden;
    line.label.clear();
  }
}

bool is_name_character(char c) {
  return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

// Takes the text on both sides of a name.
using UseTest = bool (*)(std::string_view before, std::string_view after);

bool is_call(std::string_view /*before*/, std::string_view after) { return after.starts_with('('); }

bool is_member_read(std::string_view before, std::string_view after) {
  const bool qualified = before.ends_with('.') || before.ends_with("->") || before.ends_with("::");
  const bool is_ours =
      before.ends_with("raft.") || before.ends_with("this->") || before.ends_with("follower.");
  if (qualified && !is_ours) return false;
  return !after.starts_with(" = ") && !after.starts_with(".reset(") &&
         !after.starts_with(".clear(");
}

bool uses_name(const ListedFunction& function, std::string_view name, UseTest is_use) {
  for (const ListedLine& line : function.lines) {
    if (line.state == LineState::neutral || line.state == LineState::skipped) continue;
    const std::string_view code = line.text.substr(0, line.text.find("//"));
    for (auto at = code.find(name); at != std::string_view::npos; at = code.find(name, at + 1)) {
      const std::string_view before = code.substr(0, at);
      const std::string_view after = code.substr(at + name.size());
      if (!before.empty() && is_name_character(before.back())) continue;
      if (!after.empty() && is_name_character(after.front())) continue;
      if (is_use(before, after)) return true;
    }
  }
  return false;
}

bool only_incidental_callers(const CodeListing& listing, const ListedFunction& callee) {
  bool called = false;
  for (const ListedFunction& caller : listing) {
    if (&caller == &callee || !calls_function(caller, callee.source->name)) continue;
    if (!caller.incidental) return false;
    called = true;
  }
  return called;
}

ListedFunction list_function(const CodePath& path, const CodePath::Call& call) {
  const marks::Function& source = *call.function;
  ListedFunction function{.source = &source};
  for (const std::string_view text : lines_of(source.text)) function.lines.push_back({text});
  for (const marks::Site& site : source.sites) {
    apply_site(function, site, path.counter(call, site.mark));
  }
  const std::uint32_t calls = path.count(call, marks::function_entry);
  std::string& label = function.lines.front().label;
  if (calls > 1 && label.empty()) label = std::to_string(calls).append(" calls");
  if (call.stopped) mark_stop(function, call.last_mark);
  hide_other_message_types(function);
  // In the other files, const functions such as Storage::load() do real work.
  const bool is_lookup = source.is_lookup && file_name_of(source) == "raft.h";
  function.incidental = call.idle || (is_lookup && function.lines.size() > 1);
  return function;
}

// Every function on the stack has a stopped line, but only the innermost one is to blame.
void mark_pending_call(ListedFunction& caller, const ListedFunction& callee) {
  for (ListedLine& line : caller.lines) {
    if (line.state != LineState::stopped || !line.text.contains(callee.source->name)) continue;
    line.state = LineState::ran;
    line.label = "calling";
  }
}

// With its counts, a helper would differ in almost every step, and a replay would store each
// version.
void drop_counts(ListedFunction& function) {
  for (ListedLine& line : function.lines) {
    if (line.state == LineState::disabled) continue;
    const bool no =
        line.label.ends_with("no") || line.label.contains("no,") || line.label.contains("no;");
    if (line.label.contains("yes")) {
      line.label = no ? "yes and no" : "yes";
    } else {
      line.label = no ? "no" : "";
    }
  }
}

}  // namespace

CodeListing list_code(const CodePath& path) {
  CodeListing listing;
  for (const CodePath::Call& call : path.calls) listing.push_back(list_function(path, call));
  const bool is_library = !listing.empty() && is_library_function(*listing.front().source);
  if (is_library) fold_library_functions(listing);
  for (std::size_t i = 0; i < listing.size(); ++i) {
    ListedFunction& function = listing[i];
    if (!is_library) {
      const bool essential = i == 0 || path.calls[i].stopped || ran_bug(function);
      function.incidental =
          !essential && (function.incidental || only_incidental_callers(listing, function));
      function.folded = !essential && (function.incidental || function.lines.size() == 1);
    }
    if (function.folded) drop_counts(function);
    if (!path.calls[i].stopped) continue;
    for (std::size_t caller = 0; caller < i; ++caller) mark_pending_call(listing[caller], function);
  }
  return listing;
}

bool reads_variable(const CodeListing& listing, std::string_view name) {
  for (const ListedFunction& function : listing) {
    if (!function.incidental && uses_name(function, name, is_member_read)) return true;
  }
  return false;
}

bool calls_function(const ListedFunction& function, std::string_view name) {
  return uses_name(function, name, is_call);
}

bool ran_bug(const ListedFunction& function) {
  for (const ListedLine& line : function.lines) {
    if (line.state == LineState::ran && line.text.ends_with("// bug")) return true;
  }
  return false;
}

std::string_view file_name_of(const marks::Function& function) {
  const std::string_view path = function.path;
  return path.substr(path.rfind('/') + 1);
}

std::string printable_code(std::string_view line) {
  std::string text(line);
  for (auto tab = text.find('\t'); tab != std::string::npos; tab = text.find('\t', tab)) {
    text.replace(tab, 1, "  ");
  }
  return readable(text);
}

}  // namespace raft
