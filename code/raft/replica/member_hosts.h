#pragma once
/// @file
/// Decides whether a certificate is a member's. The CA may have signed others, such as a client's.

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raft/membership/configuration.h"
#include "raft/net/replica_types.h"

namespace raft::net {

/// Whether one of a certificate's names is the host of one of these addresses.
bool names_a_host(const std::vector<std::string>& names, const Members& members);

/// The members' addresses according to others. A replica that has lagged behind needs them, because
/// the leader may have joined or moved since the last configuration in its log.
class ReportedMembers {
 public:
  /// Replaces that sender's earlier report.
  void receive(ServerId sender, Members members) { reports_[sender] = std::move(members); }
  /// Whether the names include the host of a reported member that `committed` has not removed.
  bool vouch_for(const std::vector<std::string>& names, const Configuration& committed) const;

 private:
  std::map<ServerId, Members> reports_;
};

/// Those of the members that `committed` has not removed.
Members without_removed(Members members, const Configuration& committed);

}  // namespace raft::net
