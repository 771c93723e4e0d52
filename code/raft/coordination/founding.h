#pragma once
/// @file
/// Decides when the founders of a new cluster have all met.
///
/// A majority of empty directories looks just like a new cluster, even if they are only volumes
/// that were mounted late. Any founder that is missing could have the real data. So a cluster forms
/// only when each founder has met every other one, with an unfounded directory.

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "raft/coordination/incarnations.h"

namespace raft::coordination {

/// It lives only in memory, so until the founding, any founder can start over with a new directory.
class Founding {
 public:
  using Member = Incarnations::Member;

  Founding(std::vector<Member> founders, Member self, std::uint64_t own_number)
      : founders_(std::move(founders)), self_(self) {
    met_.set(self, own_number);
  }

  /// The numbers of the founders that this server has met, including its own.
  const Incarnations& met() const { return met_; }
  /// An unfounded server has connected. Returns whether met() has changed.
  bool meet(Member peer, std::uint64_t number, const Incarnations& met_by_peer);
  /// The IDs of the founders that this server has not met. After that, the IDs of the peers that
  /// another founder has not met, or that have not met this server. None once all have met.
  std::vector<std::uint64_t> missing() const;

 private:
  std::vector<Member> founders_;
  Member self_;
  Incarnations met_;
  std::map<Member, Incarnations> met_by_;
};

}  // namespace raft::coordination
