#pragma once
/// @file
/// What is noted of a whole server while it works, for the trace and the invariants. The node is
/// ahead of its disk, so each step is kept as it was until it is durable; a crash drops those that
/// are not. No copy of the log is among them.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "analysis/invariants/observer.h"
#include "analysis/invariants/state_summary.h"
#include "raft/node/effects.h"
#include "sim/simulation/driver.h"
#include "sim/simulation/hosted_node.h"

namespace raft {

/// The notes of a NotedNode's steps.
class ServerNotes {
 public:
  struct Step {
    std::uint64_t save = 0;  ///< it is durable when this save is
    Save saves = {};
    StateSummary after = {};
    Occurrences happened = {};
  };

  /// Something comes from outside. The server may take more than one step because of it.
  /// @param may_be_quiet  no note is kept of its step if nothing comes of it
  void input_begins(bool may_be_quiet = false) {
    // A step that saves is judged by what is noted of it alone, unless it is the last one.
    may_be_quiet_ = may_be_quiet && (steps_.empty() || !steps_.back().saves.needed());
    answers_.clear();
    refused_message_ = false;
    turned_away_ = false;
    stepped_ = false;
  }
  void turned_away() { turned_away_ = true; }
  void step_begins(auto& node) { node.events = &happened_; }
  void step_ended(auto& node, const Effects& effects, std::uint64_t save) {
    node.events = nullptr;
    stepped_ = true;
    const StateSummary after = summary_of(node);
    const bool may_be_quiet = std::exchange(may_be_quiet_, false);
    if (may_be_quiet && effects.empty() && happened_.empty() && after == summary_) return;
    summary_ = after;
    steps_.push_back({save, effects.save, after, std::exchange(happened_, {})});
    ++untold_;
    answers_.insert(answers_.end(), effects.answers.begin(), effects.answers.end());
    refused_message_ |= effects.message_refused;
  }

  /// Those that are not known to be durable, in their order; the last one is the last.
  const std::deque<Step>& steps() const { return steps_; }
  Step take_first() {
    Step first = std::move(steps_.front());
    steps_.pop_front();
    return first;
  }
  const StateSummary& summary() const { return summary_; }  ///< after the last step
  bool any_untold() const { return untold_ > 0; }
  /// The next of them that was not asked about yet, or null.
  const Step* next_untold() { return untold_ == 0 ? nullptr : &steps_[steps_.size() - untold_--]; }
  const std::vector<Answered>& answers() const { return answers_; }  ///< since the last input
  bool refused_message() const { return refused_message_; }          ///< the last input was one
  bool message_turned_away() const { return turned_away_; }          ///< likewise, at the door
  bool stepped() const { return stepped_; }                          ///< since the last input
  std::vector<ExecutedCommand>& executed() { return executed_; }

 private:
  Occurrences happened_;  // in the step under way
  bool may_be_quiet_ = false;
  StateSummary summary_;
  std::deque<Step> steps_;
  std::size_t untold_ = 0;  // of the last steps
  std::vector<Answered> answers_;
  bool refused_message_ = false;
  bool turned_away_ = false;
  bool stepped_ = false;
  std::vector<ExecutedCommand> executed_;
};

/// A node that keeps notes of its steps.
class NotedNode : public HostedNode {
 public:
  using HostedNode::HostedNode;

  void step(const auto& input, Effects& effects) {
    notes.step_begins(*this);
    HostedNode::step(input, effects);
    end_step(effects);
  }
  [[nodiscard]] bool restore(const Saved& saved, Effects& effects) {
    notes.step_begins(*this);
    if (!HostedNode::restore(saved, effects)) return false;
    end_step(effects);
    return true;
  }

  ServerNotes notes;

 private:
  void end_step(const Effects& effects) {
    if (effects.save.needed()) ++saves_;
    notes.step_ended(*this, effects, saves_);
  }

  std::uint64_t saves_ = 0;  // the write-ahead log numbers them in the same way
};

}  // namespace raft
