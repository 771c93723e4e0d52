#include "tools/cli/mine/program_source.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iterator>
#include <set>
#include <system_error>
#include <utility>

#include "tools/cli/files/whole_file.h"

namespace raft::mine {
namespace {

// A file that a chapter does not change only includes an earlier chapter's.
std::string read_program_header(const std::filesystem::path& path, int max_forwards = 10) {
  std::string text = read_file(path.string()).value_or("");
  const std::size_t include = text.find("#include \"../");
  if (include == std::string::npos || text.contains('{') || max_forwards == 0) return text;
  const std::size_t start = text.find('"', include) + 1;
  const std::string target = text.substr(start, text.find('"', start) - start);
  return read_program_header(path.parent_path() / target, max_forwards - 1);
}

// Without comments, spacing and braces.
std::set<std::string> statement_texts(const SourceTokens& tokens) {
  std::set<std::string> statements;
  std::string text;
  for (const SourceToken& token : tokens) {
    if (token.text == ";") {
      statements.insert(std::exchange(text, ""));
    } else if (token.text != "{" && token.text != "}") {
      text += token.text;
    }
  }
  return statements;
}

}  // namespace

ProgramSource::ProgramSource(const std::string& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().extension() != ".h") continue;
    File& file = files_[entry.path().filename().string()];
    file.text = read_program_header(entry.path());
    file.tokens = tokenize_source(file.text, 1);
  }
}

std::vector<FunctionBody> ProgramSource::functions(std::string_view name) const {
  std::vector<FunctionBody> found;
  for (const auto& [path, file] : files_) {
    std::ranges::move(find_functions(file.tokens, name), std::back_inserter(found));
  }
  return found;
}

std::vector<std::string_view> ProgramSource::members(std::string_view name) const {
  std::vector<std::string_view> found;
  for (const auto& [path, file] : files_) {
    std::ranges::move(find_members(file.tokens, name), std::back_inserter(found));
  }
  return found;
}

bool ProgramSource::is_near_copy(const std::string& file, const ProgramSource& original) const {
  if (!files_.contains(file) || !original.files_.contains(file)) return false;
  const std::set<std::string> ours = statement_texts(files_.at(file).tokens);
  const std::set<std::string> theirs = statement_texts(original.files_.at(file).tokens);
  const auto shared =
      std::ranges::count_if(theirs, [&](const std::string& text) { return ours.contains(text); });
  return 5 * shared >= 4 * std::ssize(theirs);
}

}  // namespace raft::mine
