#pragma once
/// @file
/// Finds out which peers are responding now. The time of a peer's last message is not enough: it
/// may have crashed a moment ago.

#include <cstdint>
#include <map>

#include "raft/coordination/local_server.h"
#include "raft/core/server_set.h"

namespace raft::coordination {

/// Pings all peers, and repeats the ping for an election timeout in case it is lost.
class PeerProbe {
 public:
  /// A probe that has been started.
  struct Round {
    std::uint64_t number = 0;
    std::uint64_t started = 0;  ///< in ticks
  };

  /// Rounds are numbered from `last_round` + 1. If replies carry these numbers, choose it at
  /// random, so that a reply to an earlier run is ignored.
  PeerProbe(LocalServer& server, std::uint64_t last_round)
      : server_(server), last_{.number = last_round} {}

  Round start() {
    last_ = {last_.number + 1, server_.ticks()};
    active_ = true;
    server_.ping(last_.number);
    return last_;
  }
  void tick() {
    active_ = active_ && !expired(last_);
    if (!active_) return replies_.clear();
    if (server_.ticks() % server_.timing().heartbeat_interval == 0) server_.ping(last_.number);
  }
  /// The member with this ID has replied to the ping of `round`.
  void receive(std::uint64_t from, std::uint64_t round) {
    if (round <= last_.number && round > replies_[from]) replies_[from] = round;
  }
  /// The same for a reply without a number, which counts for every round so far.
  void receive(std::uint64_t from) {
    if (active_) receive(from, last_.number);
  }

  /// This server, and the peers that have replied since the round started.
  ServerSet responsive(const Round& round) const {
    ServerSet servers{server_.slot()};
    for (const auto& [id, number] : replies_) {
      const auto slot = server_.find_peer(id);
      if (slot && number >= round.number) servers.add(*slot);
    }
    return servers;
  }
  /// Whether the peers that have not replied can be considered down.
  bool expired(const Round& round) const {
    return server_.ticks() - round.started >= server_.timing().election_timeout_min;
  }

 private:
  LocalServer& server_;
  Round last_;
  bool active_ = false;
  std::map<std::uint64_t, std::uint64_t> replies_;  // each peer's latest round
};

}  // namespace raft::coordination
