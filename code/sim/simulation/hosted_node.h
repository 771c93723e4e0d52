#pragma once
/// @file
/// A node behind an interface (simulation/host.h), in the shape that a whole server wants its node
/// to have (server/server.h). There are more than a hundred node types on the stage: each
/// chapter's, each without one of its rules, and each bug's. This way none of them needs a server
/// compiled for it alone.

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
/// @tparam Heard  what the node wants to know of its server, of ServerEvent
template <class... Heard>
class HostedNode {
 public:
  using Message = raft::Message;
  using Effects = raft::Effects;

  template <class Event>
  static constexpr bool hears =
      (std::same_as<Event, Heard> || ...) || std::same_as<Event, SnapshotCorrupt>;

  explicit HostedNode(std::unique_ptr<Host> host) : host_(std::move(host)) {}

  void step(const Input& input, Effects& effects) { host_->step(input, effects, *notebook.pages); }
  void step(const ServerEvent& event, Effects& effects) {
    host_->hear(event, effects, *notebook.pages);
  }
  [[nodiscard]] bool restore(const Saved& saved, Effects& effects) {
    return host_->restore(saved, effects, *notebook.pages);
  }

  bool leads() const { return host_->summary().role == RoleName::leader; }
  std::optional<Snapshot> snapshot_after(LogIndex executed, const HostedNode&) const {
    return host_->snapshot_after(executed);
  }
  std::uint64_t digest(const Relabelling& names) const { return host_->digest(names); }
  const Host& host() const { return *host_; }

  Observer::Notebook notebook;  ///< where to write what happens; there during each step

 private:
  Cloned<Host> host_;
};

template <class... Heard>
const Log& log_of(const HostedNode<Heard...>& node) {
  return node.host().log();
}
template <class... Heard>
TermAndVote term_and_vote_of(const HostedNode<Heard...>& node) {
  return node.host().summary().term_and_vote;
}
template <class... Heard>
MemberId holder_of(ServerId seat, const HostedNode<Heard...>& node) {
  return node.host().holder(seat);
}
template <class... Heard>
View view_of(const HostedNode<Heard...>& node) {
  return node.host().view();
}
template <class... Heard>
StateSummary summary_of(const HostedNode<Heard...>& node) {
  return node.host().summary();
}

}  // namespace raft
