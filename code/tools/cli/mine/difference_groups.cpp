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
      return delay.group.step->server == step->server &&
             delay.group.difference->name == difference.name &&
             (step->is_idle || delay.group.difference->books == difference.books);
    };
    if (!difference.catches_up) {
      keep_first_step(groups_, group, difference.concern);
    } else if (std::ranges::none_of(delays_, is_same)) {
      delays_.push_back({group, after.current_term, after.role, difference.deadline});
    }
  }
}

void DifferenceGroups::observe(const Outcome& outcome, bool restarted) {
  const ServerState& state = outcome.state;
  std::erase_if(delays_, [&](const Delay& delay) {
    if (delay.group.step->server.value != state.id) return false;
    // A leader that has lost its term owes nothing. An election timer runs in every term.
    const bool is_deposed = delay.role == RoleName::leader &&
                            (state.role != RoleName::leader || state.current_term != delay.term);
    if (!restarted && !is_deposed && !delay.group.difference->catches_up(outcome)) return false;
    if (!delay.group.difference->may_be_chance) {
      keep_first_step(groups_, delay.group, Concern::timing);
    }
    return true;
  });
}

void DifferenceGroups::tick(ServerId server) {
  for (Delay& delay : delays_) {
    if (delay.group.step->server == server) --delay.ticks_left;
  }
  std::erase_if(delays_, [&](const Delay& delay) {
    if (delay.ticks_left == 0) keep_first_step(groups_, delay.group, delay.group.concern);
    return delay.ticks_left == 0;
  });
}

std::vector<DifferenceGroup> DifferenceGroups::ranked(const FailedRun& run) const {
  std::vector<DifferenceGroup> groups = groups_;
  // The run ended before these servers' time was up.
  for (const Delay& delay : delays_) {
    if (delay.group.difference->may_be_chance) continue;
    keep_first_step(groups, delay.group, std::max(delay.group.concern, Concern::timer));
  }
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

}  // namespace raft::mine
