#include "raft/testing/diagnosis.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <thread>
#include <utility>

namespace raft::testing {
namespace {

using Cause = Failure::Cause;
using Kind = Step::Kind;
using Check = std::function<std::optional<Difference>(const Experiment&)>;

Experiment applying(const std::vector<LoggedCommand>& commands) {
  Experiment experiment;
  for (const LoggedCommand& command : commands) experiment.steps.push_back({Kind::apply, command});
  return experiment;
}

Experiment with_step(Experiment experiment, std::size_t position, Kind kind) {
  experiment.steps.insert(experiment.steps.begin() + static_cast<std::ptrdiff_t>(position),
                          Step{kind});
  return experiment;
}

Experiment after_each_command(const Experiment& plain, const std::vector<Step>& extra) {
  Experiment experiment;
  for (const Step& step : plain.steps) {
    experiment.steps.push_back(step);
    experiment.steps.insert(experiment.steps.end(), extra.begin(), extra.end());
  }
  return experiment;
}

// Removes runs of steps, from long runs to single ones, while the experiment still fails.
Diagnosis shrink(Diagnosis found, const Check& fails) {
  std::vector<Step>& steps = found.experiment.steps;
  for (std::size_t size = 0; size != steps.size();) {
    size = steps.size();
    for (std::size_t run = size; run > 0; run /= 2) {
      for (std::size_t first = 0; first + run <= steps.size();) {
        Experiment shorter = found.experiment;
        const auto begin = shorter.steps.begin() + static_cast<std::ptrdiff_t>(first);
        shorter.steps.erase(begin, begin + static_cast<std::ptrdiff_t>(run));
        const auto difference = shorter.steps.empty() ? std::nullopt : fails(shorter);
        if (difference) {
          found = {found.cause, std::move(shorter), *difference};
        } else {
          first += run;
        }
      }
    }
  }
  return found;
}

// Offers experiments to `fails` until one does. Each cause is tried only if the earlier ones, which
// need less, are ruled out.
class Search {
 public:
  Search(Laboratory& laboratory, const std::vector<LoggedCommand>& commands)
      : laboratory_(laboratory), logged_(applying(commands)), plain_(commands_alone(logged_)) {}

  std::optional<Diagnosis> run() {
    try_calls();
    try_restores();
    try_upgrades();
    attempt(Cause::retry, logged_);
    return found_;
  }

 private:
  // It must fail twice in the same way, or a rare nondeterminism could pass for another cause.
  void attempt(Cause cause, const Experiment& experiment) {
    const Check fails = [this](const Experiment& one) {
      const auto difference = laboratory_.find_difference(one);
      return difference && difference == laboratory_.find_difference(one) ? difference
                                                                          : std::nullopt;
    };
    if (found_) return;
    if (const auto difference = fails(experiment))
      found_ = shrink({cause, experiment, *difference}, fails);
  }

  void try_calls() {
    attempt(Cause::commands, plain_);
    for (const std::string& query : laboratory_.queries()) {
      attempt(Cause::query, after_each_command(plain_, {{Kind::query, {.bytes = query}}}));
    }
    for (std::size_t i = 0; i <= plain_.steps.size(); ++i) {
      attempt(Cause::leadership, with_step(plain_, i, Kind::lead));
    }
    attempt(Cause::leadership, after_each_command(plain_, {{Kind::lead}, {Kind::follow}}));
    attempt(Cause::snapshot, after_each_command(plain_, {{Kind::snapshot}}));
  }

  void try_restores() {
    const std::size_t size = plain_.steps.size();
    for (std::size_t i = size; i > 0; --i)
      attempt(Cause::restore, with_step(plain_, i, Kind::restore));
    attempt(Cause::restore, after_each_command(plain_, {{Kind::restore}}));
    for (std::size_t distance = 1; distance <= size; distance *= 2) {
      for (std::size_t i = size; i >= distance; --i) {
        const Experiment restoring = with_step(plain_, i, Kind::restore);
        attempt(Cause::restore_merges, with_step(restoring, i - distance + 1, Kind::fall_behind));
        attempt(Cause::view, with_step(restoring, i - distance, Kind::take_view));
      }
    }
  }

  // The old program only ever sees the entries before a higher version takes effect.
  void try_upgrades() {
    const FuzzOptions& options = laboratory_.options();
    if (!options.upgraded_machine) return;
    const std::uint32_t old_version = make_machine(options, false)->machine_version();
    Experiment before = plain_;
    std::erase_if(before.steps,
                  [&](const Step& step) { return step.command.context.version > old_version; });
    attempt(Cause::upgrade, {before.steps, /*starts_old=*/true});
    for (std::size_t i = before.steps.size(); i > 0; --i) {
      const Experiment downgrade = with_step(before, i, Kind::change_program);
      attempt(Cause::upgrade, downgrade);
      attempt(Cause::upgrade, with_step(downgrade, downgrade.steps.size(), Kind::change_program));
      attempt(Cause::upgrade,
              {with_step(plain_, i, Kind::change_program).steps, /*starts_old=*/true});
    }
  }

  Laboratory& laboratory_;
  const Experiment logged_;
  const Experiment plain_;
  std::optional<Diagnosis> found_;
};

// How often two runs of the commands differ, in `tries`, and the last difference.
struct Disagreement {
  int count = 0;
  std::optional<Difference> last = {};
};

Disagreement repeat(Laboratory& laboratory, const Experiment& experiment, int tries) {
  Disagreement found;
  for (int i = 0; i < tries; ++i) {
    const Transcript first = laboratory.run(experiment);
    Transcript second = laboratory.run(experiment);
    if (first.failure) second.failure.reset();  // failing every time is deterministic
    if (auto difference = compare(second, first)) found = {found.count + 1, std::move(difference)};
  }
  return found;
}

}  // namespace

ClockTest::ClockTest(Laboratory laboratory, const std::vector<LoggedCommand>& commands)
    : laboratory_(std::move(laboratory)) {
  const std::vector<Step> steps = commands_alone(applying(commands)).steps;
  for (std::size_t size = 1; size < 2 * steps.size(); size *= 2) {
    const auto count = static_cast<std::ptrdiff_t>(std::min(size, steps.size()));
    experiments_.push_back({{steps.end() - count, steps.end()}});
    before_.push_back(laboratory_.run(experiments_.back()));
  }
  began_ = std::chrono::steady_clock::now();
}

std::optional<Diagnosis> ClockTest::finish() {
  std::this_thread::sleep_until(began_ + std::chrono::milliseconds(1020));
  for (std::size_t i = 0; i < experiments_.size(); ++i) {
    if (before_[i].failure) continue;
    const auto difference = compare(laboratory_.run(experiments_[i]), before_[i]);
    if (!difference) continue;
    experiments_[i].steps.resize(difference->steps);
    return Diagnosis{Cause::clock, experiments_[i], *difference};
  }
  return std::nullopt;
}

Diagnosis diagnose(Laboratory laboratory, const std::vector<LoggedCommand>& commands) {
  Experiment plain = commands_alone(applying(commands));
  plain.shuffles_heap = true;
  const Check varies = [&](const Experiment& one) { return repeat(laboratory, one, 10).last; };
  constexpr int tries = 50;
  const auto began = std::chrono::steady_clock::now();
  const Disagreement quick = repeat(laboratory, plain, tries);
  // A clock that counts seconds makes one repetition differ for each tick. If most of them differ,
  // we cannot blame it, however slow the machine is.
  const auto ticks = 1 + (std::chrono::steady_clock::now() - began) / std::chrono::seconds(1);
  if (quick.count > ticks || quick.count > tries / 2) {
    return shrink({Cause::nondeterminism, plain, *quick.last}, varies);
  }
  if (auto found = ClockTest(laboratory, commands).finish()) return *std::move(found);
  if (auto found = Search(laboratory, commands).run()) return *std::move(found);
  return quick.last ? Diagnosis{Cause::nondeterminism, plain, *quick.last} : Diagnosis{};
}

}  // namespace raft::testing
