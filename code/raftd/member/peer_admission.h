#pragma once
/// @file
/// Runs coordination/admission.h for a member, and words its decisions for the operator.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "raft/coordination/admission.h"
#include "raftd/member/cluster.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Not thread-safe.
class PeerAdmission {
 public:
  PeerAdmission(Core& core, Cluster& cluster, const coordination::LocalServer& server);

  /// Returns the reason to send to a peer that is rejected.
  std::expected<void, std::string> admit(const AddressBook::Entry& peer,
                                         const coordination::Announcement& announcement);
  coordination::Announcement announcement_for(std::uint64_t peer) const;
  /// The peer's admit() has returned `reason`.
  void rejected_by(std::uint64_t peer, std::string_view reason);

  bool may_receive(const Message& message) { return admission_.may_receive(message); }
  void tick();
  /// Call it last in each turn. Drops the Raft messages that may not be sent.
  void end_turn();

  bool awaits_founders() const { return admission_.awaits_founders(); }
  /// For whom the member waits, if its cluster has not formed.
  std::optional<std::string> describe_missing_founders() const;
  /// Why the member must stop, and the remedy.
  std::optional<std::string> describe_refusal() const;

 private:
  std::string name_of(std::uint64_t id) const;

  Core& core_;
  Cluster& cluster_;
  coordination::Admission admission_;
};

}  // namespace raft::member
