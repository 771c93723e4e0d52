#pragma once
/// @file
/// Transfers the leadership to the best voter that responds.

#include <optional>

#include "raft/coordination/local_server.h"
#include "raft/coordination/peer_probe.h"

namespace raft::coordination {

/// Raft pauses writes during a transfer, and abandons it after an election timeout.
class SuccessorSearch {
 public:
  SuccessorSearch(LocalServer& server, PeerProbe& probe) : server_(server), probe_(probe) {}

  /// If this server leads, makes one attempt to transfer. Call it again to retry.
  void start();
  /// Call it once per turn.
  /// @param avoided  voters to choose only if no other one responds in time
  void poll(ServerSet avoided = {});

 private:
  struct Search {
    PeerProbe::Round round = {};
    LogIndex commit_index = {};  // when the search began
  };

  void choose_successor(Search search, ServerSet avoided);

  LocalServer& server_;
  PeerProbe& probe_;
  std::optional<Search> search_;
  ServerSet tried_;  // successors that have not taken over in this term
};

}  // namespace raft::coordination
