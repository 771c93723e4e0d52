#pragma once
/// @file
/// A simulated machine that runs one member.

#include <memory>

#include "raftd/member/member.h"
#include "sim/member_sim/machine.h"

namespace raft::member_sim {

/// SimulatedCluster changes it. Others only read it. Its name is that of its slot, as in traces.
struct Host : Machine {
  member::Settings settings = {};
  std::unique_ptr<member::Tracer> tracer = {};
  std::unique_ptr<member::Member> member = {};  ///< null while the host is down

  LogIndex installed_snapshot = {};  ///< the last index of the latest snapshot from a leader
  unsigned turns_without_input = 0;
  MessageId arriving = 0;  ///< the traced message that the member is handling
  /// How it introduces itself, as of the last Outputs::peers_changed.
  member::AddressBook::Entry greeting = {};

  bool leads() const { return member && member->status().leader == id; }
  /// 0 while it is down.
  LogIndex applied_index() const { return member ? member->status().applied_index : LogIndex{}; }
  /// False once it has been removed, even if a new member has its slot.
  bool is_in(const Configuration& members) const {
    return members.everyone().contains(slot()) && members.roster.holder(slot()).value == id;
  }
};

}  // namespace raft::member_sim
