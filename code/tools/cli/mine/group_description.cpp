#include "tools/cli/mine/group_description.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/rendering/code_listing.h"
#include "analysis/text/readable.h"
#include "tools/cli/mine/statement_log.h"

namespace raft::mine {
namespace {

constexpr std::size_t max_rows = 3;
constexpr std::size_t max_row_length = 200;
constexpr std::size_t max_other_groups = 2;

// The group's own difference, and then the step's others that matter as much.
std::vector<const Difference*> shown_differences(const DifferenceGroup& group) {
  std::vector<const Difference*> shown = {group.difference};
  for (const Difference& other : group.step->differences) {
    const auto is_like = [&](const Difference* one) { return one->name == other.name; };
    if (other.concern != group.difference->concern || std::ranges::any_of(shown, is_like)) continue;
    if (shown.size() < max_rows) shown.push_back(&other);
  }
  return shown;
}

// A line can be right, and yet use a variable that the reader has failed to keep up to date.
std::string added_state_note(const std::vector<NamedLine>& lines, const Sources& sources) {
  std::set<std::string_view> used;
  for (const char* type : {"Server", "Replica"}) {
    const std::vector<std::string_view> books = sources.books.members(type);
    for (const std::string_view member : sources.yours.members(type)) {
      const auto uses = [&](const NamedLine& line) {
        return mentions(tokenize_source(line.text, 1), member);
      };
      if (std::ranges::count(books, member) == 0 && std::ranges::any_of(lines, uses)) {
        used.insert(member);
      }
    }
  }
  if (used.empty()) return "";
  return fmt::format("The book's program has no {}, so check where yours sets that, too.",
                     fmt::join(used, " or "));
}

std::string missing_state_note(std::set<std::string> not_copied, const CodeListing& books) {
  std::erase_if(not_copied, [&](const std::string& name) { return !reads_variable(books, name); });
  if (not_copied.empty()) return "";
  return fmt::format("Your server has no {} of the book's type, so the book's server ran without.",
                     fmt::join(not_copied, " or "));
}

void add_details(FirstDifference& first, const DifferenceGroup& group, const RunDifferences& run,
                 const Sources& sources) {
  const std::vector<const Difference*> shown = shown_differences(group);
  for (const Difference* difference : shown) {
    first.yours.push_back(shortened(readable(difference->yours), max_row_length));
    first.books.push_back(shortened(readable(difference->books), max_row_length));
  }
  const auto [lines, books_line] = responsible_lines(*group.step, shown, run.agreeing, sources);
  first.lines = lines;
  const CodeListing books = list_code(log_statements(group.step->books, group.step->input).path);
  for (const std::string& note : {added_state_note(first.lines, sources),
                                  missing_state_note(run.not_copied, books), books_line}) {
    if (!note.empty()) first.note += (first.note.empty() ? "" : " ") + note;
  }
}

// One mistake or one design shows in several groups.
bool repeats(const FirstDifference& added, const FirstDifference& shown) {
  if (added.step == shown.step && !added.idle_tick == !shown.idle_tick) return true;
  return !added.lines.empty() && !shown.lines.empty() &&
         added.lines.front().function == shown.lines.front().function;
}

}  // namespace

std::optional<FirstDifference> describe_groups(const std::vector<DifferenceGroup>& groups,
                                               const RunDifferences& run, const Sources& sources,
                                               const LocateGroup& locate) {
  std::optional<FirstDifference> best;
  for (const DifferenceGroup& group : groups) {
    FirstDifference added = locate(group);
    add_details(added, group, run, sources);
    const auto is_repeated = [&](const FirstDifference& shown) { return repeats(added, shown); };
    if (!best) {
      best = std::move(added);
    } else if (!is_repeated(*best) && std::ranges::none_of(best->others, is_repeated)) {
      best->others.push_back(std::move(added));
      if (best->others.size() == max_other_groups) break;
    }
  }
  return best;
}

}  // namespace raft::mine
