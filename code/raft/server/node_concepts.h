#pragma once
/// @file
/// The optional features of a node, which determine what its server does (server/server.h).

#include <concepts>
#include <tuple>
#include <variant>

#include "raft/availability/inputs.h"
#include "raft/clients/read_request.h"
#include "raft/compaction/snapshot_events.h"
#include "raft/server/snapshot_keeper.h"

namespace raft {

/// A node that can compact its log.
template <class NodeType>
concept Compacts = NodeType::template hears<SnapshotTaken>;

/// A node that answers reads.
template <class NodeType>
concept AnswersReads = NodeType::template hears<Read>;

/// A node whose entries may be sent before they are saved.
template <class NodeType>
concept WritesInParallel = NodeType::template hears<Written>;

/// A server's snapshot state, which is empty if its node does not compact.
template <class NodeType, class Machine>
struct SnapshotsOf {
  struct type {
    auto fields() const { return std::tuple<>(); }
  };
};
template <Compacts NodeType, class Machine>
struct SnapshotsOf<NodeType, Machine> {
  using type = SnapshotKeeper<Machine>;
};

/// The message in an input, which can be a message, another event, or a variant of both. Null if
/// there is none.
template <class Message, class Event>
const Message* message_in(const Event& event) {
  if constexpr (std::same_as<Event, Message>) {
    return &event;
  } else if constexpr (requires { std::get_if<Message>(&event); }) {
    return std::get_if<Message>(&event);
  } else {
    return nullptr;
  }
}

}  // namespace raft
