#include "analysis/linearizability/model_search.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <numeric>
#include <ranges>
#include <tuple>
#include <utility>

#include "raft/core/ensure.h"

namespace raft {
namespace {

// As a frame's next candidate: nothing else needs to be tried in its place.
constexpr std::size_t no_alternative = std::numeric_limits<std::size_t>::max();

void insert_sorted(std::vector<std::uint32_t>& ranks, std::uint32_t rank) {
  ranks.insert(std::ranges::lower_bound(ranks, rank), rank);
}

void erase_sorted(std::vector<std::uint32_t>& ranks, std::uint32_t rank) {
  ranks.erase(std::ranges::lower_bound(ranks, rank));
}

}  // namespace

ModelSearch::ModelSearch(SequentialModel& model, bool shortcuts)
    : model_(model), shortcuts_(shortcuts), class_is_taken_(model.size()) {
  for (std::uint32_t index = 0; index < model.size(); ++index) {
    const Ranked operation{model.summary(index), index};
    ensure(operation.returned.value_or(operation.called) >= operation.called,
           "no operation that returns before its call");
    if (operation.returned) ++missing_;
    if (operation.returned || operation.changes != 0) ranked_.push_back(operation);
  }
  std::ranges::sort(ranked_, std::greater<>(), [](const Ranked& one) {
    return std::tuple(!one.returned, one.returned.value_or(one.called), one.index);
  });
  by_call_.resize(ranked_.size());
  std::iota(by_call_.begin(), by_call_.end(), Rank{0});
  std::ranges::sort(by_call_, {}, [&](Rank rank) { return std::pair(ranked_[rank].called, rank); });
  if (missing_ == 0) return;
  admit();
  best_first_ = open_.back();
}

Verdict ModelSearch::run(std::uint64_t limit) {
  while (missing_ > 0) {
    if (steps_ >= limit) return Verdict::unknown;
    if (advance()) continue;
    if (frames_.empty()) return Verdict::not_linearizable;
    undo();
  }
  return Verdict::linearizable;
}

// Tries the next candidate that gives its recorded result. Returns false if none is left.
bool ModelSearch::advance() {
  if (next_candidate_ == no_alternative) return false;
  if (shortcuts_ && next_candidate_ == 0 && execute_without_choice()) return true;
  find_candidates();
  for (std::size_t i = next_candidate_; i < candidates_.size(); ++i) {
    const Ranked& operation = ranked_[candidates_[i]];
    const State before = state_;
    const auto after = model_.apply(before, operation.index, nullptr);
    if (!after || (!operation.returned && *after == before)) continue;
    execute(candidates_[i], *after, i + 1);
    if (missing_ == 0) return true;
    if ((shortcuts_ && model_.is_dead_end(before, *after, operation.index, nullptr)) ||
        !seen_.add(open_.back(), static_cast<std::uint32_t>(state_), ahead_)) {
      undo();
    } else {
      record_progress();
    }
    return true;
  }
  return false;
}

bool ModelSearch::execute_without_choice() {
  for (auto rank = open_.rbegin(); rank != open_.rend() && ranked_[*rank].returned; ++rank) {
    const std::uint32_t operation = ranked_[*rank].index;
    if (!model_.can_go_first(state_, operation)) continue;
    const auto after = model_.apply(state_, operation, nullptr);
    if (!after) continue;
    execute(*rank, *after, no_alternative);
    if (missing_ > 0) record_progress();
    return true;
  }
  return false;
}

// The open operations that are worth trying, starting with the one that returns first.
void ModelSearch::find_candidates() {
  candidates_.assign(open_.rbegin(), open_.rend());
  if (!shortcuts_) return;
  const Rank first = open_.back();
  std::pair used(ranked_[first].observes, ranked_[first].changes);
  const auto conflicts = [&](const Ranked& other) {
    return (other.changes & used.first) != 0 || (other.observes & used.second) != 0;
  };
  for (decltype(used) before; before != used;) {
    before = used;
    for (const Rank rank : open_) {
      if (!conflicts(ranked_[rank])) continue;
      used.first |= ranked_[rank].observes;
      used.second |= ranked_[rank].changes;
    }
  }
  candidates_.clear();
  for (const Rank rank : std::views::reverse(open_)) {
    const Ranked& operation = ranked_[rank];
    if (rank != first && !conflicts(operation)) continue;
    if (class_is_taken_[operation.equivalence_class]) continue;
    class_is_taken_[operation.equivalence_class] = true;
    candidates_.push_back(rank);
  }
  for (const Rank rank : candidates_) class_is_taken_[ranked_[rank].equivalence_class] = false;
}

void ModelSearch::execute(Rank rank, State after, std::size_t next_candidate) {
  ++steps_;
  frames_.push_back({rank, open_.back(), state_, admitted_, next_candidate});
  state_ = after;
  next_candidate_ = 0;
  model_.set_executed(ranked_[rank].index, true);
  erase_sorted(open_, rank);
  insert_sorted(ahead_, rank);
  if (ranked_[rank].returned && --missing_ == 0) return;
  admit();
}

// Drops from ahead_ the executed operations that now precede the first open return, and opens the
// operations that were called by that return.
void ModelSearch::admit() {
  Rank first = frames_.empty() ? static_cast<Rank>(ranked_.size() - 1) : frames_.back().first;
  for (; !ahead_.empty() && ahead_.back() == first; --first) ahead_.pop_back();
  const std::int64_t deadline = *ranked_[first].returned;
  while (admitted_ < by_call_.size() && ranked_[by_call_[admitted_]].called <= deadline) {
    insert_sorted(open_, by_call_[admitted_++]);
  }
}

void ModelSearch::undo() {
  const Frame frame = frames_.back();
  frames_.pop_back();
  for (Rank rank = open_.back() + 1; rank <= frame.first; ++rank) ahead_.push_back(rank);
  erase_sorted(ahead_, frame.operation);
  while (admitted_ > frame.admitted) erase_sorted(open_, by_call_[--admitted_]);
  insert_sorted(open_, frame.operation);
  if (ranked_[frame.operation].returned) ++missing_;
  model_.set_executed(ranked_[frame.operation].index, false);
  state_ = frame.state;
  next_candidate_ = frame.next_candidate;
  shared_with_best_ = std::min(shared_with_best_, frames_.size());
}

void ModelSearch::record_progress() {
  if (open_.back() >= best_first_) return;
  best_first_ = open_.back();
  best_order_.resize(shared_with_best_);
  for (; shared_with_best_ < frames_.size(); ++shared_with_best_) {
    best_order_.push_back(ranked_[frames_[shared_with_best_].operation].index);
  }
}

}  // namespace raft
