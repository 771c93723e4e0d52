#pragma once
/// @file
/// Runs the library's Raft in the simulator. A copy with marks can record its steps.

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "analysis/invariants/raft_view.h"
#include "analysis/invariants/step_events.h"
#include "sim/library_host/library_steps.h"
#include "sim/library_host/raft_digest.h"
#include "sim/plain_host/server_call.h"
#include "sim/simulation/host.h"
#include "sim/simulation/rule_switch.h"

namespace raft {

/// @tparam Node  Raft, one of the simulator's copies of it, or a reader's
template <class Node>
class RaftHost final : public Host {
 public:
  /// @param disabled  has an effect only on a copy with rule switches
  explicit RaftHost(const Setup& setup, RuleSet disabled = {})
      : disabled_(disabled), node_(setup) {}
  RaftHost(Node node, RuleSet disabled) : disabled_(disabled), node_(std::move(node)) {}

  void step(const Input& input, Effects& effects, Occurrences& occurrences) override {
    take_step(input, effects, occurrences);
  }
  void hear(const ServerEvent& event, Effects& effects, Occurrences& occurrences) override {
    take_step(event, effects, occurrences);
  }
  bool restore(const Saved& saved, Effects& effects, Occurrences& occurrences) override {
    bool is_valid = false;
    run(saved, effects, occurrences, [&] {
      const plain_host::RecordedLines recorded;
      is_valid = node_.restore(saved, effects);
    });
    return is_valid;
  }

  MemberId holder(ServerId server) const override { return node_.roster().holder(server); }
  std::optional<Snapshot> snapshot_after(LogIndex applied) const override {
    return node_.snapshot_after(applied);
  }
  View view() const override { return view_of(node_); }
  StateSummary summary() const override { return summary_of(node_); }
  const Log& log() const override { return node_.log; }
  std::unique_ptr<Host> clone() const override { return std::make_unique<RaftHost>(*this); }

  std::uint64_t digest() const override {
    const Relabelling own_names;
    RelabelledDigest digest(own_names);
    raft_digest::add_state(digest, node_);
    raft_digest::add_timers(digest, node_);
    return digest.value();
  }
  std::uint64_t digest(const Relabelling& names) const override {
    RelabelledDigest digest(names);
    raft_digest::add_state(digest, node_);
    return digest.value();
  }
  bool treats_all_alike() const override { return true; }

 private:
  static constexpr bool has_marks = !std::same_as<Node, Raft>;

  void take_step(const auto& input, Effects& effects, Occurrences& occurrences) {
    run(input, effects, occurrences, [&] {
      const StepEvents events(node_);
      std::visit([&](const auto& one) { step_node(one, effects); }, input);
      events.add_to(occurrences, node_, effects);
    });
  }

  void step_node(const auto& input, Effects& effects) {
    if constexpr (has_marks) {
      const plain_host::RecordedLines recorded;
      node_.step(input, effects);
    } else {
      node_.step(input, effects);
    }
  }

  void run(const auto& input, const Effects& effects, const Occurrences& occurrences,
           const auto& step) {
    const plain_host::ServerCall call(disabled_);
    if constexpr (has_marks) {
      if (plain_host::is_recording()) {
        return library_steps::record(node_, input, effects, occurrences, step);
      }
      if (plain_host::in_step_scope()) library_steps::begin(input);  // a crash report names it
    }
    step();
  }

  RuleSet disabled_;
  Node node_;
};

}  // namespace raft
