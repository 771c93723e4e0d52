#include "cli/mine/changed_lines.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>

#include "cli/files/whole_file.h"
#include "rendering/code_listing.h"
#include "text/lines.h"

namespace raft::mine {
namespace {

// A file that a chapter does not change only includes an earlier chapter's.
std::string read_books_header(const std::filesystem::path& path) {
  std::string text = read_file(path.string()).value_or("");
  const std::size_t include = text.find("#include \"../");
  if (include == std::string::npos) return text;
  const std::size_t start = text.find('"', include) + 1;
  return read_books_header(path.parent_path() / text.substr(start, text.find('"', start) - start));
}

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

void add_line(std::vector<ChangedLine>& lines, const marks::Function& function, unsigned number,
              bool missing) {
  std::string text = printable_code(lines_of(function.text).at(number - function.line));
  text.erase(0, text.find_first_not_of(' '));
  const ChangedLine line{function.path, number, text, missing};
  if (std::ranges::count(lines, line) == 0) lines.push_back(line);
}

void add_hunk(std::vector<ChangedLine>& lines, const marks::Function& function, const Hunk& hunk) {
  for (const unsigned number : hunk.yours) add_line(lines, function, number, /*missing=*/false);
  if (hunk.yours.empty()) add_line(lines, function, hunk.next_line, /*missing=*/true);
}

}  // namespace

BookSource::BookSource(const std::string& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().extension() != ".h") continue;
    File& file = files_[entry.path().filename().string()];
    file.text = read_books_header(entry.path());
    file.tokens = tokenize_source(file.text, 1);
  }
}

// Several of the book's functions can have the name, so this takes the most similar one.
std::vector<Hunk> BookSource::compare(const marks::Function& function) const {
  const auto yours = find_functions(tokenize_source(function.text, function.line), function.name);
  if (yours.empty()) return {};
  std::optional<std::vector<Hunk>> best;
  for (const auto& [name, file] : files_) {
    for (const FunctionBody& books : find_functions(file.tokens, function.name)) {
      const std::vector<Hunk> hunks = diff_functions(yours.front(), books);
      if (!best || size_of(hunks) < size_of(*best)) best = hunks;
    }
  }
  return best ? *best : diff_functions(yours.front(), {});
}

const std::vector<Hunk>& BookSource::hunks_of(const marks::Function& function) {
  if (!hunks_.contains(&function)) hunks_[&function] = compare(function);
  return hunks_.at(&function);
}

std::vector<ChangedLine> BookSource::changed_lines(const CodePath& yours, const CodePath& books) {
  const CodeListing books_listing = list_code(books);
  std::vector<ChangedLine> lines;
  for (const ListedFunction& function : list_code(yours)) {
    const marks::Function& source = *function.source;
    for (const Hunk& hunk : hunks_of(source)) {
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

std::vector<ChangedLine> BookSource::changed_lines(const marks::Function& function) {
  std::vector<ChangedLine> lines;
  for (const Hunk& hunk : hunks_of(function)) add_hunk(lines, function, hunk);
  return lines;
}

}  // namespace raft::mine
