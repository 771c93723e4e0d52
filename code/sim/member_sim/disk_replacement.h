#pragma once
/// @file
/// A member loses its disk, and tries to join again with an empty one. The cluster must reject it.
/// The operator then removes it, and adds a new member at its address.

#include <cstdint>

#include "sim/member_sim/membership_client.h"

namespace raft::member_sim {

/// Replaces one member at a time.
class DiskReplacement {
 public:
  DiskReplacement(World& world, const CommittedMembers& committed, MembershipClient& client)
      : world_(world), committed_(committed), client_(client) {}

  /// Does nothing if the cluster might not survive the loss.
  void start(Dice& dice);
  void poll();

 private:
  bool can_lose(const Host& victim) const;
  void rejoin(Host& via);

  World& world_;
  const CommittedMembers& committed_;
  MembershipClient& client_;
  Dice dice_{0};
  const Host* lost_ = nullptr;
  bool must_rejoin_ = false;
  bool waiting_ = false;  // for a response
};

}  // namespace raft::member_sim
