// A delay can harm an entry only through a *rival*: a leader of a later term that lacked it. Most
// drawings leave no room for one. For the rest, each choice of lagging servers must be ruled out,
// first with few elections checked and then with more, unless a run turns up that loses the entry.

#include "analysis/log_analysis/in_flight.h"

#include <bit>

#include "analysis/log_analysis/delay_search.h"

namespace raft::log_analysis {
namespace {

// A hidden leader of the last term is no rival: it won with a drawn log, as in a textbook's future.
std::optional<Term> first_rival_term(const Drawing& drawing, Term last_term, const Log& entries) {
  for (Term term = entries.back() + 1; term <= last_term; ++term) {
    const Log leader = leader_log(drawing, term);
    if (leader.empty() ? term < last_term : !starts_with(leader, entries)) return term;
  }
  return std::nullopt;
}

// The most entries that every majority includes, and that have no rival.
std::size_t count_unrivaled(const Drawing& drawing, Term last_term) {
  const std::vector<Log> logs = drawing.given();
  const auto is_unrivaled = [&](const Log& entries) {
    const auto lacks = [&](const Log& log) { return !starts_with(log, entries); };
    return std::ranges::count_if(logs, lacks) <= std::ssize(logs) / 2 &&
           !first_rival_term(drawing, last_term, entries);
  };
  std::size_t count = 0;
  for (Log entries : logs) {
    while (entries.size() > count && !is_unrivaled(entries)) entries.pop_back();
    count = std::max(count, entries.size());
  }
  return count;
}

// Servers with equal logs are interchangeable, so it is enough that the last of them lag.
bool repeats_other_choice(const Drawing& drawing, ServerSet lagging) {
  for (Server a = 0; a < drawing.size(); ++a) {
    for (Server b = a + 1; has_server(lagging, a) && b < drawing.size(); ++b) {
      if (drawing.logs[a] == drawing.logs[b] && !has_server(lagging, b)) return true;
    }
  }
  return false;
}

// A majority voted for the latest leader, and all others may lag.
std::vector<ServerSet> choices_of_lagging(const Drawing& drawing) {
  const auto count = static_cast<int>(drawing.size() - majority_of(drawing.size()));
  std::vector<ServerSet> choices;
  for (ServerSet set = 0; set < 1U << drawing.size(); ++set) {
    if (std::popcount(set) == count && !repeats_other_choice(drawing, set)) choices.push_back(set);
  }
  return choices;
}

// Whether the entries are proven safe. If it finds a run that loses them, it sets `loss`.
bool prove_safe(const Drawing& drawing, Term last_term, const Log& entries,
                std::uint64_t& steps_left, std::optional<DelayedLoss>& loss) {
  const std::optional<Term> rival_term = first_rival_term(drawing, last_term, entries);
  if (!rival_term) return true;
  std::vector<ServerSet> open = choices_of_lagging(drawing);
  for (Term first = last_term; first > 0 && steps_left > 0; --first) {
    std::vector<ServerSet> still_open;
    for (const ServerSet lagging : open) {
      const DelayQuestion question{drawing, last_term, entries, *rival_term, first, lagging};
      if (rules_out_loss(question, steps_left)) continue;
      still_open.push_back(lagging);
      if (auto found = find_delayed_loss(question, steps_left)) {
        loss = std::move(found);
        return false;
      }
    }
    open = std::move(still_open);
    if (open.empty()) return true;
  }
  return false;
}

}  // namespace

SafetyInFlight find_safety_in_flight(const Drawing& drawing, Term last_term,
                                     const Log& safe_without_delays, std::uint64_t max_steps) {
  const Log& all = safe_without_delays;
  SafetyInFlight safety{first_entries(all, count_unrivaled(drawing, last_term)), {}};
  if (safety.safe == all) return safety;
  // Usually all of them are safe, which one proof shows.
  std::uint64_t steps_left = max_steps / 2;
  if (prove_safe(drawing, last_term, all, steps_left, safety.loss)) return {all, {}};
  steps_left += max_steps / 2;
  for (std::size_t count = safety.safe.size() + 1; count < all.size(); ++count) {
    if (!prove_safe(drawing, last_term, first_entries(all, count), steps_left, safety.loss)) break;
    safety.safe = first_entries(all, count);
  }
  return safety;
}

}  // namespace raft::log_analysis
