#include "analysis/log_analysis/nearest.h"

#include <set>
#include <tuple>

#include "analysis/log_analysis/search.h"

namespace raft::log_analysis {
namespace {

constexpr std::uint64_t steps_per_candidate = 2'000;
constexpr std::size_t max_candidates = 60;  // for each log that is changed

// The number of entries to remove and add, the server, and its new log.
using Change = std::tuple<std::size_t, Server, Log>;

// Each change gives one server a prefix of some drawn log. The smallest is first.
std::set<Change> changes_to(const Drawing& drawing) {
  std::set<Change> changes;
  for (Server server = 0; server < drawing.size(); ++server) {
    if (!drawing.logs[server]) continue;
    const Log& old_log = *drawing.logs[server];
    for (const Log& source : drawing.given()) {
      for (std::size_t length = 0; length <= source.size(); ++length) {
        const Log log = first_entries(source, length);
        const std::size_t distance = old_log.size() + length - 2 * common_length(old_log, log);
        if (distance > 0) changes.emplace(distance, server, log);
      }
    }
  }
  return changes;
}

// Cuts one log back until it is not ahead of the leader of `term`. False if none is ahead.
bool cut_one_opponent(Drawing& drawing, Term term) {
  const Log start = before_term(leader_log(drawing, term), term);
  for (auto& log : drawing.logs) {
    if (!log || !is_ahead(before_term(*log, term), start)) continue;
    while (is_ahead(*log, start)) log->pop_back();
    return true;
  }
  return false;
}

}  // namespace

std::optional<Drawing> find_nearby_drawing(const Drawing& drawing, Term term) {
  Drawing base = drawing;
  do {
    std::size_t tried = 0;
    for (const auto& [distance, server, log] : changes_to(base)) {
      Drawing changed = base;
      changed.logs[server] = log;
      if (leader_log(changed, term).empty()) continue;
      const SearchOptions options{changed.highest_term(), steps_per_candidate};
      if (find_run(changed, options).verdict == Verdict::possible) return changed;
      if (++tried == max_candidates) break;
    }
  } while (cut_one_opponent(base, term));
  return std::nullopt;
}

}  // namespace raft::log_analysis
