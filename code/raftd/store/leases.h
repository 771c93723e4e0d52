#pragma once
/// @file
/// Leases, and which keys end with them. There is no time in here: a lease ends when the log says
/// so. A server that looked at its own clock would end it earlier or later than the others, and
/// have another state from then on. The leader's clock counts, and what it says comes as commands
/// (store/lease_deadlines.h).

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raftd/store/key_value.h"
#include "raftd/store/sorted_table.h"

namespace raft::store {

struct Lease {
  LeaseId id = 0;
  std::int64_t ttl = 0;        ///< as it was granted, in seconds
  std::int64_t remaining = 0;  ///< what the leader wrote down last; 0: all

  static auto parts(auto& self) { return std::tie(self.id, self.ttl, self.remaining); }
  friend bool operator==(const Lease&, const Lease&) = default;
};

/// A regular value.
class Leases {
 public:
  Leases() = default;
  /// Of a snapshot, without their keys.
  Leases(const std::vector<Lease>& leases, std::uint64_t chosen);

  /// Null if there is none of this name.
  const Lease* find(LeaseId id) const { return leases_.find(id); }
  const SortedTable<Lease, &Lease::id>& all() const { return leases_; }
  std::vector<std::string> keys_of(LeaseId id) const;
  /// The lease's first key that is not before `from`, or null. Valid until the leases change.
  const std::string* next_key_of(LeaseId id, std::string_view from) const;
  /// Calls `visit` with the lease's keys from `from` on, in order, until it returns false.
  template <class Visit>
  void visit_keys(LeaseId id, std::string_view from, Visit visit) const {
    auto one = attachments_.from({id, std::string(from)});
    while (one != attachments_.end() && one->first == id && visit(one->second)) ++one;
  }
  /// The number of keys attached to the lease. O(log n * log n).
  std::uint64_t count_keys(LeaseId id) const;

  /// An id that no lease has, and that was never chosen before: who still holds the id of a lease
  /// that has ended must not prolong another's.
  LeaseId choose_id();
  /// How many were chosen.
  std::uint64_t chosen() const { return chosen_; }

  void grant(const Lease& lease) { leases_.insert(lease); }
  /// The lease must be there, and have no keys any more.
  void end(LeaseId id);
  /// Ends a lease that must exist. Its keys stay attached to the ID until they are moved.
  void end_before_keys(LeaseId id) { leases_.erase(leases_.from(id)); }
  /// Nothing, if there is no such lease.
  void set_remaining(LeaseId id, std::int64_t seconds);

  /// The key goes from one lease to another; 0: none.
  void move(std::string_view key, LeaseId from, LeaseId to);

  friend bool operator==(const Leases& a, const Leases& b) {
    return a.leases_ == b.leases_ && a.chosen_ == b.chosen_;
  }

 private:
  using Attachment = std::pair<LeaseId, std::string>;  // and the key
  static const Attachment& itself(const Attachment& attachment) { return attachment; }
  struct AttachmentCount {
    std::uint64_t count = 0;

    static AttachmentCount of(const Attachment&) { return {1}; }
    void add(const AttachmentCount& other) { count += other.count; }
    void remove(const AttachmentCount& other) { count -= other.count; }
  };

  SortedTable<Lease, &Lease::id> leases_;
  SortedTable<Attachment, &itself, AttachmentCount> attachments_;  // follows from the keys
  std::uint64_t chosen_ = 0;
};

}  // namespace raft::store
