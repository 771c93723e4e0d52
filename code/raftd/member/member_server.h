#pragma once
/// @file
/// Presents a member to the code that it shares with the library's replica
/// (code/raft/coordination/).

#include <cstdint>
#include <optional>

#include "raft/coordination/local_server.h"
#include "raftd/member/cluster.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Has no state of its own.
class MemberServer final : public coordination::LocalServer {
 public:
  MemberServer(Core& core, Cluster& cluster) : core_(core), cluster_(cluster) {}

  ServerId slot() const override { return core_.settings.me; }
  const Timing& timing() const override { return core_.settings.raft.timing; }
  std::uint64_t ticks() const override { return core_.ticks; }

  Term term() const override { return core_.raft.term(); }
  Term applied_term() const override { return core_.raft.applied_term(); }
  bool leads() const override { return core_.raft.leads(); }
  bool knows_leader() const override { return cluster_.leader() != 0; }
  LogIndex last_index() const override { return core_.raft.log().last_index(); }
  LogIndex commit_index() const override { return core_.raft.commit_index(); }
  LogIndex match_index(ServerId peer) const override { return core_.raft.match_index(peer); }
  LogIndex durable_index() const override { return core_.raft.durable_index(); }
  void append_no_op() override { core_.raft.append_no_op(); }

  const Configuration& configuration() const override { return core_.raft.configuration(); }
  LogIndex configuration_index() const override { return core_.raft.configuration_index(); }
  bool configuration_settled() const override {
    return cluster_.settled() && !core_.raft.reconfiguring();
  }
  bool reconfigure(const Reconfigure& change) override { return core_.raft.reconfigure(change); }
  bool transferring() const override { return core_.raft.transferring(); }
  void transfer_leadership(ServerId to) override { core_.raft.transfer_leadership(to); }

  std::optional<ServerId> find_peer(std::uint64_t member) const override {
    const AddressBook::Entry* const peer = cluster_.book().find(member);
    return peer != nullptr ? std::optional(peer->seat) : std::nullopt;
  }
  std::uint64_t leader_link_busy_at() const override {
    return core_.links.busy_at(cluster_.leader());
  }
  void ping(std::uint64_t round) override { cluster_.broadcast(Ping{round}); }

 private:
  Core& core_;
  Cluster& cluster_;
};

}  // namespace raft::member
