#include "tools/cli/mine/changed_lines.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "analysis/rendering/code_listing.h"
#include "analysis/text/lines.h"
#include "tools/cli/mine/function_diff.h"

namespace raft::mine {
namespace {

std::size_t size_of(const std::vector<Hunk>& hunks) {
  std::size_t size = 0;
  for (const Hunk& hunk : hunks) size += hunk.yours.size() + hunk.books.size();
  return size;
}

bool has_run(const ListedFunction& function, unsigned number) {
  const unsigned offset = number - function.source->line;
  return offset < function.lines.size() && function.lines[offset].state == LineState::ran;
}

bool ran_in_book(const CodeListing& books, std::string_view name, const Hunk& hunk) {
  for (const ListedFunction& function : books) {
    if (function.source->name != name) continue;
    for (const unsigned number : hunk.books) {
      if (has_run(function, number)) return true;
    }
  }
  return false;
}

void add_line(std::vector<NamedLine>& lines, const marks::Function& function, unsigned number,
              bool missing) {
  NamedLine line =
      named_line(function, number,
                 missing ? "The book's program runs a statement that yours lacks, before this line:"
                         : "In that step, your code differs from the book's here:");
  line.missing = missing;
  if (std::ranges::count(lines, line) == 0) lines.push_back(line);
}

void add_hunk(std::vector<NamedLine>& lines, const marks::Function& function, const Hunk& hunk) {
  for (const unsigned number : hunk.yours) add_line(lines, function, number, /*missing=*/false);
  if (hunk.yours.empty()) add_line(lines, function, hunk.next_line, /*missing=*/true);
}

// Several of the book's functions can have the name, so this takes the most similar one.
std::vector<Hunk> hunks_of(const marks::Function& function, const ProgramSource& book) {
  const auto yours = find_functions(tokenize_source(function.text, function.line), function.name);
  if (yours.empty()) return {};
  std::optional<std::vector<Hunk>> best;
  for (const FunctionBody& books : book.functions(function.name)) {
    const std::vector<Hunk> hunks = diff_functions(yours.front(), books);
    if (!best || size_of(hunks) < size_of(*best)) best = hunks;
  }
  return best ? *best : diff_functions(yours.front(), {});
}

}  // namespace

NamedLine named_line(const marks::Function& function, unsigned number, std::string reason) {
  std::string text = printable_code(lines_of(function.text).at(number - function.line));
  text.erase(0, text.find_first_not_of(' '));
  return {function.path, function.name, number, std::move(text), std::move(reason)};
}

std::vector<NamedLine> changed_lines(const CodePath& yours, const CodePath& books,
                                     const Sources& sources) {
  std::set<std::string> files;
  for (const CodePath::Call& call : yours.calls) files.emplace(call.function->path);
  for (const std::string& file : files) {
    const bool is_books = file.starts_with("code/plain/");  // around a later chapter's raft.h
    if (!is_books && !sources.yours.is_near_copy(file, sources.books)) return {};
  }
  const CodeListing books_listing = list_code(books);
  std::vector<NamedLine> lines;
  for (const ListedFunction& function : list_code(yours)) {
    const marks::Function& source = *function.source;
    for (const Hunk& hunk : hunks_of(source, sources.books)) {
      Hunk ran = hunk;
      std::erase_if(ran.yours, [&](unsigned number) { return !has_run(function, number); });
      if (!ran.yours.empty()) {
        add_hunk(lines, source, ran);
      } else if (ran_in_book(books_listing, source.name, hunk)) {
        add_hunk(lines, source, hunk);
      }
    }
  }
  return lines;
}

}  // namespace raft::mine
