#pragma once
/// @file
/// What a member knows about the cluster: its members, their addresses and the leader.
///
/// The log alone is not enough. It may be behind, or end with a change that will be overwritten,
/// and the member must still reach the leader that will repair it. So the address book has three
/// sources. Where they disagree about a slot, the first of these wins:
///
/// 1. A peer that has connected. A member starts only after its addition has committed.
/// 2. A peer's report of the committed members, until this log has an entry from the current
/// leader.
/// 3. The latest configuration in the log.
///
/// IDs order the members of a slot only if their additions have committed.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raftd/member/address_book.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Follows the configuration in the log, and finds out when this member has been removed.
class Cluster {
 public:
  explicit Cluster(Core& core);

  /// Catches up with the Raft node. Returns whether there is a new leader.
  bool update();
  void tick();
  void introduce(const AddressBook::Entry& peer);
  void receive(std::uint64_t from, const MembershipQuery& query);
  void receive(const MembershipNews& news);
  /// Sends the message to every other member.
  void broadcast(const PeerMessage& message);

  const AddressBook& book() const { return book_; }
  /// The URLs at which to try a member of the book, in order. See Member::urls_of().
  std::vector<std::string> urls_of(const AddressBook::Entry& peer) const;
  const Configuration& configuration() const { return configuration_; }
  /// Whether the latest configuration has this member's entry, is applied, and is not joint.
  bool settled() const;
  /// Whether that member's removal is known to be committed.
  bool was_removed(ServerId slot, std::uint64_t id) const;
  /// Whether this member has been removed.
  bool removed() const { return removed_; }
  /// The leader's ID, or 0.
  std::uint64_t leader() const { return book_.id_of(core_.raft.leader()); }
  /// For how long no leader has been known.
  std::uint64_t leaderless_ticks() const { return leaderless_ticks_; }
  std::uint64_t leader_changes() const { return leader_changes_; }

 private:
  using EntriesBySlot = std::map<ServerId, AddressBook::Entry>;

  bool follow_configuration();
  std::uint64_t removal_notice_ticks() const;
  bool is_other_slot(ServerId slot) const;
  void rebuild_book();

  Core& core_;
  AddressBook logged_;  // the book according to the log
  EntriesBySlot introduced_;
  EntriesBySlot reported_;
  AddressBook book_;
  Configuration configuration_;
  LogIndex committed_index_;        // of the configuration that book_ was checked against
  std::uint64_t committed_at_ = 0;  // the tick at which that index last changed
  bool in_sync_ = false;            // a leader is known, and the log has an entry of its term
  std::uint64_t ticks_out_of_sync_ = 0;
  bool removed_ = false;
  std::uint64_t leaderless_ticks_ = 0;
  Term leader_term_;  // the latest term in which a leader was known
  std::uint64_t leader_changes_ = 0;
};

}  // namespace raft::member
