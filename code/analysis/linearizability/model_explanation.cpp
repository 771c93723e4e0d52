#include "analysis/linearizability/model_explanation.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "analysis/linearizability/model_search.h"
#include "raft/core/ensure.h"

namespace raft {
namespace {

constexpr std::size_t max_shown_operations = 12;

// Replays the best order of a failed search, and asks the model why it cannot be continued.
class ViolationReport {
 public:
  ViolationReport(SequentialModel& model, const ModelSearch& search)
      : model_(model),
        order_(search.best_order()),
        blocked_(search.blocked()),
        executed_(model.size()) {
    for (const std::uint32_t operation : order_) {
      state_ = model_.apply(state_, operation, nullptr).value();
      model_.set_executed(operation, true);
      executed_[operation] = true;
    }
  }

  ImpossibleWindow window() {
    show(blocked_);
    std::string reason;
    if (const auto after = model_.apply(state_, blocked_, &reason)) {
      reason = dead_end(*after);
    } else {
      reason += alternatives(reason);
    }
    show_context();
    std::ranges::sort(shown_, {}, [&](std::uint32_t operation) {
      return std::pair(model_.summary(operation).called, operation);
    });
    const auto row_of = [&](std::uint32_t operation) {
      return static_cast<std::size_t>(std::ranges::find(shown_, operation) - shown_.begin());
    };
    ImpossibleWindow window;
    for (const std::uint32_t index : shown_) window.operations.push_back(model_.describe(index));
    for (const std::uint32_t index : order_) {
      if (row_of(index) < shown_.size()) window.explained.push_back(row_of(index));
    }
    window.next.push_back({row_of(blocked_), std::move(reason)});
    for (std::uint32_t index = 0; index < model_.size(); ++index) {
      const bool contributes = executed_[index] || is_open(index);
      if (contributes && row_of(index) == shown_.size()) ++window.omitted;
    }
    return window;
  }

 private:
  bool is_open(std::uint32_t operation) const {
    return !executed_[operation] &&
           model_.summary(operation).called <= model_.summary(blocked_).returned;
  }

  void show(std::uint32_t operation) {
    if (shown_.size() == max_shown_operations || std::ranges::count(shown_, operation) > 0) return;
    shown_.push_back(operation);
  }

  // The last few executed operations, then the concurrent ones, then whatever else fits.
  void show_context() {
    const std::size_t recent = std::min(order_.size(), max_shown_operations / 2);
    for (std::size_t i = 1; i <= recent; ++i) show(order_[order_.size() - i]);
    for (auto index = static_cast<std::uint32_t>(model_.size()); index-- > 0;) {
      if (is_open(index)) show(index);
    }
    for (const std::uint32_t index : std::views::reverse(order_)) show(index);
  }

  std::string dead_end(SequentialModel::State after) {
    SequentialModel::DeadEnd why;
    model_.set_executed(blocked_, true);
    ensure(model_.is_dead_end(state_, after, blocked_, &why), "a reason for the violation");
    show(why.reader);
    return why.reason;
  }

  // What goes wrong instead if a concurrent operation is executed first.
  std::string alternatives(const std::string& reason) {
    constexpr std::size_t max_reasons = 3;
    std::set<std::string> reasons{reason};
    std::string text;
    for (std::uint32_t index = 0; index < model_.size() && reasons.size() < max_reasons; ++index) {
      if (index == blocked_ || !is_open(index)) continue;
      const auto after = model_.apply(state_, index, nullptr);
      std::string why;
      if (!after || model_.apply(*after, blocked_, &why) || !reasons.insert(why).second) continue;
      const auto other = model_.summary(index);
      text += fmt::format(". If the operation of client {} at {} takes effect first: {}",
                          other.client, interval_text(other), why);
      show(index);
    }
    return text;
  }

  SequentialModel& model_;
  const std::vector<std::uint32_t>& order_;
  std::uint32_t blocked_;
  std::vector<bool> executed_;
  SequentialModel::State state_ = 0;
  std::vector<std::uint32_t> shown_;
};

}  // namespace

ImpossibleWindow explain_violation(const ModelFactory& make_model) {
  // Without shortcuts, the search stops at the wrong result itself. With them it may stop earlier,
  // at the write that makes that result impossible, which is harder to read.
  constexpr std::uint64_t plain_limit = 20'000;
  const auto plain_model = make_model(false);
  ModelSearch plain(*plain_model, false);
  if (plain.run(plain_limit) == Verdict::not_linearizable) {
    return ViolationReport(*make_model(true), plain).window();
  }
  const auto model = make_model(false);
  ModelSearch search(*model);
  const Verdict verdict = search.run(std::numeric_limits<std::uint64_t>::max());
  ensure(verdict == Verdict::not_linearizable, "a history with a violation");
  return ViolationReport(*make_model(true), search).window();
}

std::string interval_text(const SequentialModel::Summary& operation) {
  return interval_text(KeyOperation{.called = operation.called, .returned = operation.returned},
                       ImpossibleWindow::Unit::bare);
}

}  // namespace raft
