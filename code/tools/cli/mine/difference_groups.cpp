#include "tools/cli/mine/difference_groups.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace raft::mine {
namespace {

void keep_first_step(std::vector<DifferenceGroup>& groups, DifferenceGroup added, Concern concern) {
  added.concern = concern;
  const auto key = [](const DifferenceGroup& group) {
    return std::tie(group.concern, group.step->cause, group.difference->name,
                    group.difference->field);
  };
  const auto known = std::ranges::find(groups, key(added), key);
  if (known == groups.end()) return groups.push_back(std::move(added));
  const VirtualTime latest = std::max(known->latest, added.latest);
  if (added.step->position < known->step->position) *known = std::move(added);
  known->latest = latest;
}

}  // namespace

void DifferenceGroups::add(const std::shared_ptr<const DifferingStep>& step,
                           const ServerState& after) {
  for (const Difference& difference : step->differences) {
    const DifferenceGroup group{step, &difference, difference.concern};
    const auto is_same = [&](const Delay& delay) {
      return delay.group.step->instance == step->instance &&
             delay.group.difference->name == difference.name &&
             (step->is_idle || delay.group.difference->books == difference.books);
    };
    if (!difference.catches_up) {
      keep_first_step(groups_, group, difference.concern);
    } else if (std::ranges::none_of(delays_, is_same)) {
      const unsigned deadline = difference.is_due ? ~0U : difference.deadline;
      delays_.push_back({group, after.current_term, after.role, deadline});
    }
  }
}

void DifferenceGroups::observe(std::size_t instance, const Outcome& outcome, bool restarted) {
  const ServerState& state = outcome.state;
  std::erase_if(delays_, [&](const Delay& delay) {
    if (delay.group.step->instance != instance) return false;
    // A leader that has lost its term owes nothing. An election timer runs in every term.
    const bool is_deposed = delay.role == RoleName::leader &&
                            (state.role != RoleName::leader || state.current_term != delay.term);
    const Difference& difference = *delay.group.difference;
    if (restarted || is_deposed || difference.catches_up(outcome)) {
      if (!difference.may_be_chance) keep_first_step(groups_, delay.group, Concern::timing);
      return true;
    }
    const bool is_due = difference.is_due && difference.is_due(outcome);
    if (is_due) keep_first_step(groups_, delay.group, delay.group.concern);
    return is_due;
  });
}

void DifferenceGroups::discard(std::size_t instance) { observe(instance, {}, /*restarted=*/true); }

void DifferenceGroups::tick(std::size_t instance) {
  for (Delay& delay : delays_) {
    if (delay.group.step->instance == instance) --delay.ticks_left;
  }
  std::erase_if(delays_, [&](const Delay& delay) {
    if (delay.ticks_left == 0) keep_first_step(groups_, delay.group, delay.group.concern);
    return delay.ticks_left == 0;
  });
}

std::vector<DifferenceGroup> DifferenceGroups::with_open_delays(Concern limit) const {
  std::vector<DifferenceGroup> groups = groups_;
  for (const Delay& delay : delays_) {
    const Difference& difference = *delay.group.difference;
    if (difference.may_be_chance) continue;
    const Concern concern = std::max(delay.group.concern, limit);
    keep_first_step(groups, delay.group, difference.is_due ? Concern::timer : concern);
  }
  return groups;
}

std::vector<DifferenceGroup> DifferenceGroups::ranked(const FailedRun& run) const {
  // The run may have ended before a server's time was up.
  std::vector<DifferenceGroup> groups = with_open_delays(Concern::timer);
  // A stall lasts, and so does its cause as a rule.
  const VirtualTime end = run.trace.events.back().at;
  const VirtualTime recent = run.failure == FailedRun::Failure::stall ? end * 3 / 4 : VirtualTime{};
  std::ranges::stable_sort(groups, {}, [&](const DifferenceGroup& group) {
    const bool is_minor =
        group.concern == Concern::storage && run.failure != FailedRun::Failure::violation;
    const bool is_over = group.concern != Concern::safety && group.latest < recent;
    return std::tuple(is_minor ? Concern::timer : group.concern, is_over, group.step->position);
  });
  return groups;
}

// An unsafe step can do its harm much later. Of the others, the latest is the likeliest.
std::vector<DifferenceGroup> DifferenceGroups::ranked_for_test() const {
  std::vector<DifferenceGroup> groups = with_open_delays(Concern::safety);
  std::ranges::stable_sort(groups, {}, [](const DifferenceGroup& group) {
    const Concern concern = group.concern == Concern::storage ? Concern::timer : group.concern;
    const bool was_harmful = group.difference->concern <= Concern::progress;  // until it caught up
    return std::tuple(concern, !was_harmful,
                      concern == Concern::safety ? group.step->at : -group.latest);
  });
  return groups;
}

}  // namespace raft::mine
