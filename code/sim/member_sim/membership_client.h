#pragma once
/// @file
/// Sends an operator's membership changes, and checks their responses against the committed log.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "sim/member_sim/committed_members.h"
#include "sim/member_sim/world.h"

namespace raft::member_sim {

class MembershipClient {
 public:
  /// Receives the ID of the member that was changed, or nothing after an error.
  using Done = std::function<void(std::optional<std::uint64_t>)>;

  MembershipClient(World& world, CommittedMembers& committed)
      : world_(world), committed_(committed) {}

  void send(Host& host, const member::MemberChange& change, Done done = {},
            CallOptions options = {});
  /// A peer URL that no member has had.
  std::string new_url();

  unsigned in_flight() const { return in_flight_; }
  /// Whether to send no more, because each change can hold up the next for an election timeout.
  bool busy() const { return in_flight_ >= 2; }
  /// Whether no leader can still start a change that was sent.
  bool quiet() const { return in_flight_ == 0 && world_.now() >= quiet_from_; }

 private:
  void count_success(member::MemberChange::Kind kind, bool of_leader);

  World& world_;
  CommittedMembers& committed_;
  unsigned in_flight_ = 0;
  unsigned last_url_ = 0;
  Millis quiet_from_{0};
};

}  // namespace raft::member_sim
