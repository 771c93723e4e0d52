#pragma once
/// @file
/// A node behind an interface (simulation/host.h), in the shape that a whole server wants its node
/// to have (server/server.h). This way one compiled server runs the library's Raft and each of
/// the simulator's copies of it.

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "analysis/invariants/observer.h"
#include "analysis/invariants/relabelled_digest.h"
#include "analysis/invariants/state_summary.h"
#include "analysis/invariants/view.h"
#include "raft/node/any_message.h"
#include "raft/node/effects.h"
#include "sim/simulation/cloned.h"
#include "sim/simulation/host.h"
#include "sim/simulation/input.h"

namespace raft {

/// A value: its copy is a second node in the same state. Not for use from two threads at once.
class HostedNode {
 public:
  explicit HostedNode(std::unique_ptr<Host> host) : host_(std::move(host)) {}

  void step(const Input& input, Effects& effects) { host_->step(input, effects, *events); }
  void step(const ServerEvent& event, Effects& effects) {
    host_->hear(event, effects, *events);
  }
  [[nodiscard]] bool restore(const Saved& saved, Effects& effects) {
    return host_->restore(saved, effects, *events);
  }

  bool leads() const { return host_->summary().role == RoleName::leader; }
  std::optional<Snapshot> snapshot_after(LogIndex executed) const {
    return host_->snapshot_after(executed);
  }
  std::uint64_t digest(const Relabelling& names) const { return host_->digest(names); }
  const Host& host() const { return *host_; }

  Occurrences* events = nullptr;  ///< where to write what happens; there during each step

 private:
  Cloned<Host> host_;
};

template <std::derived_from<HostedNode> Hosted>
const Log& log_of(const Hosted& node) {
  return node.host().log();
}
template <std::derived_from<HostedNode> Hosted>
TermAndVote term_and_vote_of(const Hosted& node) {
  return node.host().summary().term_and_vote;
}
template <std::derived_from<HostedNode> Hosted>
MemberId holder_of(ServerId seat, const Hosted& node) {
  return node.host().holder(seat);
}
template <std::derived_from<HostedNode> Hosted>
View view_of(const Hosted& node) {
  return node.host().view();
}
template <std::derived_from<HostedNode> Hosted>
StateSummary summary_of(const Hosted& node) {
  return node.host().summary();
}

}  // namespace raft
