#include "tools/cli/files/scenario_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "analysis/text/nearest_word.h"
#include "tools/cli/files/installation.h"
#include "tools/cli/files/whole_file.h"

namespace raft {
namespace {

namespace fs = std::filesystem;

std::expected<std::vector<std::string>, std::string> find_in(const std::string& folder) {
  std::vector<std::string> found;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (at->path().extension() == ".raft") found.push_back(at->path().string());
  }
  if (error) return std::unexpected(fmt::format("cannot read '{}': {}", folder, error.message()));
  if (found.empty()) {
    return std::unexpected(fmt::format("there are no scenarios (.raft files) in '{}'", folder));
  }
  std::sort(found.begin(), found.end());
  return found;
}

// A program that is not installed is somewhere below the repository's build/.
fs::path book_root() {
  if (const auto& data = data_directory()) return *data;
  std::error_code ignored;
  fs::path root = program_path();
  while (root.has_relative_path() && !fs::exists(root / "diagrams", ignored))
    root = root.parent_path();
  return root;
}

std::vector<std::string> book_scenarios() {
  return find_in((book_root() / "diagrams").string()).value_or(std::vector<std::string>{});
}

std::string no_such_scenario(const std::string& path) {
  if (path.contains('/') || path.contains('.')) return no_such_file(path);
  std::vector<std::string> names;
  for (const std::string& file : book_scenarios()) names.push_back(fs::path(file).stem().string());
  const std::vector<std::string_view> views(names.begin(), names.end());
  const std::string_view nearest = nearest_word(path, views);
  if (nearest.empty()) return no_such_file(path);
  return fmt::format("there is no file or scenario '{}'; did you mean '{}'?", path, nearest);
}

std::string shorter_path(const fs::path& path) {
  std::error_code error;
  const std::string relative = fs::proximate(path, error).string();
  return !error && relative.size() < path.native().size() ? relative : path.string();
}

}  // namespace

std::string locate_scenario(const std::string& name) {
  std::string path = locate(name);
  std::error_code ignored;
  if (path == "-" || fs::exists(path, ignored)) return path;
  if (name.starts_with("diagrams/") && fs::exists(book_root() / name, ignored)) {
    return shorter_path(book_root() / name);
  }
  std::string file_name = name.ends_with(".raft") ? name : name + ".raft";
  if (!name.contains('/') && fs::exists(file_name, ignored)) return file_name;
  for (const std::string& file : book_scenarios()) {
    if (fs::path(file).filename() == file_name) return shorter_path(file);
  }
  return path;
}

bool is_book_scenario(const std::string& path) {
  std::error_code error;
  const fs::path relative = fs::relative(path, book_root(), error);
  return !error && relative.native().starts_with("diagrams/");
}

std::expected<std::vector<std::string>, std::string> find_scenarios(
    const std::vector<std::string>& paths) {
  std::vector<std::string> files;
  for (const std::string& typed : paths) {
    const std::string path = locate_scenario(typed);
    std::error_code error;
    if (path != "-" && !fs::exists(path, error)) {
      return std::unexpected(no_such_scenario(path));
    }
    if (!fs::is_directory(path, error)) {
      files.push_back(path);
      continue;
    }
    const auto found = find_in(path);
    if (!found) return found;
    files.insert(files.end(), found->begin(), found->end());
  }
  return files;
}

std::expected<Scenario, std::string> read_scenario(const std::string& path) {
  const auto text = read_file(path, scenario_limit);
  if (!text) return std::unexpected("raft: " + text.error());
  auto scenario = parse_scenario(*text, path == "-" ? "(standard input)" : path);
  if (scenario) return *std::move(scenario);
  std::string message;
  for (const Diagnostic& error : scenario.error()) {
    message += (message.empty() ? "" : "\n") + error.text();
  }
  return std::unexpected(with_installed_paths(message));
}

}  // namespace raft
