#pragma once
/// @file
/// Everything that the stage makes happen to a server, whatever its node is made of.

#include <concepts>
#include <variant>

#include "raft/availability/inputs.h"
#include "raft/clients/read_request.h"
#include "raft/compaction/snapshot_events.h"
#include "raft/node/any_message.h"
#include "raft/node/effects.h"
#include "raft/node/input.h"

namespace raft {

/// One input of a server.
using Input = std::variant<Tick, ElectionTimeout, HeartbeatTimeout, Propose, Reconfigure,
                           TransferLeadership, Message>;

/// What a server tells its node of what it does itself: a snapshot is made, clients want to read,
/// the log is written.
using ServerEvent = std::variant<SnapshotTaken, Read, Written, SnapshotCorrupt>;

/// One step of `node`, which is a sum of parts. An event that none of its parts hears leaves it as
/// it is, without effects.
template <class NodeType, class... Events>
void step(NodeType& node, const std::variant<Events...>& input, Effects& effects) {
  const auto handle = [&]<class Event>(const Event& event) {
    if constexpr (std::same_as<Event, Message> || NodeType::template hears<Event>) {
      node.step(event, effects);
    } else {
      effects.clear();
    }
  };
  std::visit(handle, input);
}

}  // namespace raft
