#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <set>
#include <utility>
#include <vector>

#include "sim/member_sim/run.h"
#include "sim/scenario/shrink.h"

namespace raft::member_sim {
namespace {

constexpr std::size_t max_trials = 200;  // for each pass
constexpr std::size_t readable_steps = 15;
constexpr std::uint64_t timings_per_trial = 20;

using Indexes = std::vector<std::size_t>;

class Shrinker {
 public:
  Shrinker(Plan plan, const Bug* bug, const Failure& failure)
      : best_(std::move(plan)), bug_(bug), guarantee_(failure.guarantee) {
    std::erase_if(best_.steps, [&](const Step& step) { return step.at > failure.at; });
  }

  const Plan& best() const { return best_; }

  void drop_steps(std::uint64_t timings) {
    Indexes groups(best_.steps.size());
    std::iota(groups.begin(), groups.end(), std::size_t{0});
    drop_groups(groups, timings);
  }

  // Tries without all puts, without all crashes, and so on.
  void drop_actions(std::uint64_t timings) {
    Indexes groups;
    for (const Step& step : best_.steps) groups.push_back(static_cast<std::size_t>(step.action));
    drop_groups(groups, timings);
  }

 private:
  // Step i belongs to groups[i].
  void drop_groups(const Indexes& groups, std::uint64_t timings) {
    const std::vector<Step> steps = best_.steps;
    const auto still_fails = [&](const Indexes& kept) {
      Plan candidate = best_;
      candidate.steps.clear();
      for (std::size_t i = 0; i < steps.size(); ++i) {
        if (std::ranges::binary_search(kept, groups[i])) candidate.steps.push_back(steps[i]);
      }
      return adopt_if_failing(std::move(candidate), timings);
    };
    const std::set<std::size_t> distinct(groups.begin(), groups.end());
    shrink({distinct.begin(), distinct.end()}, still_fails, max_trials);
  }

  // The cluster's seed decides the delays of messages and disks.
  bool adopt_if_failing(Plan candidate, std::uint64_t timings) {
    for (std::uint64_t i = 0; i < timings; ++i, ++candidate.cluster.seed) {
      const Report report = run_plan(candidate, {bug_});
      if (!report.failure || report.failure->guarantee != guarantee_) continue;
      best_ = std::move(candidate);
      return true;
    }
    return false;
  }

  Plan best_;
  const Bug* bug_;
  Guarantee guarantee_;
};

}  // namespace

Plan shrink_plan(const Plan& plan, const Bug* bug, const Failure& failure) {
  Shrinker shrinker(plan, bug, failure);
  shrinker.drop_steps(1);
  // A race disappears when unrelated steps are dropped, because they shift its timing. Other
  // delays can bring it back.
  if (shrinker.best().steps.size() > readable_steps) {
    shrinker.drop_actions(timings_per_trial);
    shrinker.drop_steps(timings_per_trial);
  }
  return shrinker.best();
}

}  // namespace raft::member_sim
