#include "analysis/rendering/library_listing.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

namespace raft {
namespace {

constexpr std::string_view mark_prefix = "// panel: ";

// The line without its indentation and its comment.
std::string_view statement_in(const ListedLine& line) {
  std::string_view code = line.text.substr(0, line.text.find("//"));
  while (code.starts_with(' ')) code.remove_prefix(1);
  while (code.ends_with(' ')) code.remove_suffix(1);
  return code;
}

// It ran, and is neither a condition that was never true nor a loop without a pass.
bool took_effect(const ListedLine& line) {
  if (line.state != LineState::ran || line.label.starts_with("0 passes")) return false;
  return !line.text.contains("if (") || line.label.contains("yes");
}

// What the marks say about one function in one step.
struct Marked {
  bool always_folded = false;
  std::optional<bool> shown;  // empty unless a "show" names it
};

void apply_mark(std::string_view mark, bool is_active, std::size_t position,
                const CodeListing& listing, std::vector<Marked>& marked) {
  const auto show = [&](std::size_t i) { marked[i].shown = is_active || marked[i].shown == true; };
  if (mark == "fold") marked[position].always_folded = true;
  if (mark == "show") show(position);
  for (const auto word : std::views::split(mark, ' ') | std::views::drop(1)) {
    const std::string_view name(word.begin(), word.end());
    for (std::size_t i = 0; i < listing.size(); ++i) {
      if (name == listing[i].source->name) show(i);
    }
  }
}

// Also removes the marks from the listing, since they tell its reader nothing.
std::vector<Marked> take_marks(CodeListing& listing) {
  std::vector<Marked> marked(listing.size());
  for (std::size_t position = 0; position < listing.size(); ++position) {
    std::vector<ListedLine>& lines = listing[position].lines;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const std::size_t start = lines[i].text.find(mark_prefix);
      if (start == std::string_view::npos) continue;
      const std::string_view mark = lines[i].text.substr(start + mark_prefix.size());
      const bool is_alone = statement_in(lines[i]).empty();
      const bool is_active = i == 0 || took_effect(lines[is_alone ? i + 1 : i]);
      apply_mark(mark, is_active, position, listing, marked);
      lines[i].text = lines[i].text.substr(0, lines[i].text.find_last_not_of(' ', start - 1) + 1);
      if (is_alone) lines[i].state = LineState::hidden;
    }
  }
  return marked;
}

// An overload that passes one kind of input on to the function that deals with it.
bool is_input_handler(const ListedFunction& function) {
  return std::string_view(function.source->name) == "handle";
}

bool is_const_function(const ListedFunction& function) {
  return function.lines.front().text.contains(") const {");
}

// A disabled rule, a bug or a crash is what the user has come to see.
bool is_altered(const ListedFunction& function) {
  return ran_bug(function) || std::ranges::any_of(function.lines, [](const ListedLine& line) {
           return line.state == LineState::disabled || line.state == LineState::stopped;
         });
}

// Whether the statement is a call of this function, perhaps after an `if` or a `for`.
bool is_call_of(std::string_view statement, const ListedFunction& callee) {
  const std::string call = std::string(callee.source->name) + "(";
  return statement.starts_with(call) || statement.contains(") " + call);
}

class LibraryFolder {
 public:
  explicit LibraryFolder(CodeListing& listing)
      : listing_(listing), marked_(take_marks(listing)), acts_(listing.size()) {}

  void fold() {
    while (find_another_that_acts()) {
    }
    for (std::size_t i = 0; i < listing_.size(); ++i) {
      listing_[i].folded = listing_[i].incidental = !is_shown(i);
    }
    if (std::ranges::all_of(listing_, &ListedFunction::folded)) show_entry_point();

    // A one-line helper such as leads() stays folded, but its variables explain its caller.
    for (ListedFunction& function : listing_) {
      if (function.lines.size() == 1 && has_shown_caller(function)) function.incidental = false;
    }
  }

 private:
  // A function acts if it changes the state or sends something, itself or through a call.
  bool find_another_that_acts() {
    for (std::size_t i = 0; i < listing_.size(); ++i) {
      if (acts_[i] || !marked_[i].shown.value_or(acts(listing_[i]))) continue;
      acts_[i] = true;
      return true;
    }
    return false;
  }

  bool acts(const ListedFunction& function) const {
    if (is_const_function(function)) return false;
    return std::ranges::any_of(function.lines, [&](const ListedLine& line) {
      return took_effect(line) && acts(statement_in(line));
    });
  }

  bool acts(std::string_view statement) const {
    if (statement.empty()) return false;  // a bug has deleted it
    const bool is_declaration =
        statement.starts_with("const ") || (statement.front() >= 'A' && statement.front() <= 'Z');
    const bool is_jump = statement.ends_with("return;") || statement.ends_with("continue;");
    if (is_declaration || is_jump || statement.ends_with('{')) return false;
    for (std::size_t i = 0; i < listing_.size(); ++i) {
      if (is_call_of(statement, listing_[i])) return acts_[i];
    }
    return true;
  }

  // A function's first caller comes before it, so that one has been decided already.
  bool is_shown(std::size_t position) const {
    const ListedFunction& function = listing_[position];
    const std::string_view name = function.source->name;
    if (is_altered(function)) return true;
    const Marked& marked = marked_[position];
    if (marked.shown) return *marked.shown;
    if (marked.always_folded || position == 0 || is_input_handler(function)) return false;
    if (function.lines.size() == 1 || function.source->is_lookup) return false;
    if (is_const_function(function)) return has_shown_caller(function);
    return name.starts_with("handle_") || acts_[position];
  }

  bool has_shown_caller(const ListedFunction& callee) const {
    for (const ListedFunction* caller = listing_.data(); caller != &callee; ++caller) {
      if (!caller->folded && calls_function(*caller, callee.source->name)) return true;
    }
    return false;
  }

  // The step did nothing, and the function that `handle` called has the reason.
  void show_entry_point() {
    for (std::size_t i = 0; i + 1 < listing_.size(); ++i) {
      if (!is_input_handler(listing_[i])) continue;
      listing_[i + 1].folded = listing_[i + 1].incidental = false;
    }
  }

  CodeListing& listing_;
  std::vector<Marked> marked_;
  std::vector<bool> acts_;
};

}  // namespace

bool is_library_function(const marks::Function& function) {
  const std::string_view path = function.path;
  return path.starts_with("code/raft/") || path == "library_raft.h";
}

void fold_library_functions(CodeListing& listing) { LibraryFolder(listing).fold(); }

}  // namespace raft
