#pragma once
/// @file
/// A host: one server's node, whatever its type. The stage, the scenarios and the program are
/// compiled once and run any sum of parts through this interface.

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
#include "raft/node/node.h"
#include "raft/node/setup.h"
#include "raft/server/node_state.h"
#include "sim/simulation/input.h"

namespace raft {

/// A node behind a type-independent face. Not for use from two threads at once.
class Host {
 public:
  virtual ~Host() = default;

  /// Node::step; what happened inside is added to `occurrences`.
  virtual void step(const Input& input, Effects& effects, Occurrences& occurrences) = 0;
  /// Node::restore, on a host that has not stepped yet.
  [[nodiscard]] virtual bool restore(const Saved& saved, Effects& effects,
                                     Occurrences& occurrences) = 0;
  /// Likewise a step, for what the server tells of itself.
  virtual void hear(const ServerEvent&, Effects& effects, Occurrences&) { effects.clear(); }
  /// Who sits there, as far as its log says.
  virtual MemberId holder(ServerId) const { return {}; }
  /// The snapshot that can be made of the state after this entry, which is executed last; none, if
  /// none can be made now, or the node makes none.
  virtual std::optional<Snapshot> snapshot_after(LogIndex) const { return std::nullopt; }
  virtual View view() const = 0;
  /// What of the view is needed after each step.
  virtual StateSummary summary() const { return summary_of(view()); }
  virtual const Log& log() const { return *view().log; }
  virtual std::unique_ptr<Host> clone() const = 0;
  /// The fingerprint of the node's whole state.
  virtual std::uint64_t digest() const = 0;
  /// The fingerprint of all that decides the node's answers to inputs other than ticks, with the
  /// servers called by these names.
  virtual std::uint64_t digest(const Relabelling& names) const = 0;
  /// Whether the node treats all servers alike, whatever their ids.
  virtual bool treats_all_alike() const = 0;
};

/// The host of a node made of `Parts`.
template <class... Parts>
class HostOf final : public Host {
 public:
  using NodeType = Node<Observer, Parts...>;

  explicit HostOf(const Setup& setup) : node_(setup) {}

  void step(const Input& input, Effects& effects, Occurrences& occurrences) override {
    take(input, effects, occurrences);
  }
  void hear(const ServerEvent& event, Effects& effects, Occurrences& occurrences) override {
    take(event, effects, occurrences);
  }
  MemberId holder(ServerId seat) const override { return holder_of(seat, node_); }
  std::optional<Snapshot> snapshot_after([[maybe_unused]] LogIndex executed) const override {
    if constexpr (NodeType::template hears<SnapshotTaken>) {
      return node_.snapshot_after(executed, node_);
    } else {
      return std::nullopt;
    }
  }
  bool restore(const Saved& saved, Effects& effects, Occurrences& occurrences) override {
    node_.notebook.pages = &occurrences;
    const bool sound = node_.restore(saved, effects);
    node_.notebook.pages = nullptr;
    return sound;
  }
  View view() const override { return view_of(node_); }
  StateSummary summary() const override { return summary_of(node_); }
  const Log& log() const override {
    if constexpr (requires { node_.log; }) {
      return node_.log;
    } else {
      return Host::log();
    }
  }
  std::unique_ptr<Host> clone() const override { return std::make_unique<HostOf>(*this); }
  std::uint64_t digest() const override { return parts_in(Digest{}); }
  std::uint64_t digest(const Relabelling& names) const override {
    return parts_in(RelabelledDigest(names));
  }
  bool treats_all_alike() const override { return true; }

 private:
  static_assert(std::same_as<typename NodeType::Message, Message>,
                "a node on the stage speaks what the stage can carry");

  // As digest_of(node_), without a tuple of all parts: there are more than a hundred lists of them,
  // and a long tuple is slow to compile.
  std::uint64_t parts_in(auto digest) const {
    (digest.add(static_cast<const Parts&>(node_)), ...);
    return digest.value();
  }

  void take(const auto& event, Effects& effects, Occurrences& occurrences) {
    node_.notebook.pages = &occurrences;
    raft::step(node_, event, effects);
    node_.notebook.pages = nullptr;
  }

  NodeType node_;
};

/// Makes a host.
using MakeHost = std::unique_ptr<Host> (*)(const Setup&);

template <class... Parts>
std::unique_ptr<Host> make_host(const Setup& setup) {
  return std::make_unique<HostOf<Parts...>>(setup);
}

}  // namespace raft
