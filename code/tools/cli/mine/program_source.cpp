#include "tools/cli/mine/program_source.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iterator>
#include <system_error>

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

}  // namespace raft::mine
