#pragma once
/// @file
/// What happened in a simulation. web/replay/ turns it into a trace.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/net/replica_types.h"
#include "raft/node/raft.h"

namespace raft::testing {

struct Recording {
  /// What a replay shows of a node.
  struct Node {
    Role role = Role::follower;
    TermAndVote term_and_vote = {};
    std::optional<ServerId> leader = {};
    LogIndex commit_index = {};
    Log log = {};
    Snapshot snapshot = {};
    LogIndex configuration_index = {};
    Configuration configuration = {};
  };
  struct Crashed {};
  /// A frame with one of Raft's messages.
  struct Sent {
    std::uint64_t number = 0;
    net::ReplicaId to = 0;
    std::string frame = {};
  };
  struct Delivered {
    std::uint64_t number = 0;
  };
  struct Lost {
    std::uint64_t number = 0;
  };
  struct Partitioned {
    ServerSet group = {};  ///< empty: healed
  };
  struct Applied {
    LogIndex index = {};
    std::string command = {};
    std::string result = {};
  };
  struct Note {
    std::string text = {};
  };
  /// The run has failed, and this is its last event.
  struct Failed {
    std::vector<std::string> facts = {};
  };
  using What =
      std::variant<Node, Crashed, Sent, Delivered, Lost, Partitioned, Applied, Note, Failed>;

  struct Event {
    std::chrono::milliseconds time{0};
    net::ReplicaId replica = 0;  ///< 0 if it concerns all
    What what;
  };

  std::vector<Event> events = {};
  std::uint64_t messages = 0;  ///< the number of the last one

  /// Adds an event, unless the replica's last one of that kind says the same.
  void add_node(std::chrono::milliseconds time, net::ReplicaId replica, const Raft& node);
};

}  // namespace raft::testing
