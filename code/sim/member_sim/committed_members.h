#pragma once
/// @file
/// The membership that has really committed, read from the members' logs, and the checks of what
/// each member believes about it.

#include <cstdint>
#include <map>
#include <set>

#include "sim/member_sim/change_ledger.h"
#include "sim/member_sim/world.h"

namespace raft::member_sim {

class CommittedMembers {
 public:
  explicit CommittedMembers(World& world);

  const Configuration& configuration() const { return configuration_; }
  bool is_member(const Host& host) const { return host.is_in(configuration_); }
  /// It learns of each configuration that commits.
  ChangeLedger& ledger() { return ledger_; }
  /// Call it after each turn of a member. Fails the run if the member stops without cause.
  void observe(const Host& host);
  /// Counts the leader's latest configuration if another entry commits in its place.
  void expect_overwrite(const View& leader);
  /// Fails the run if a member that has caught up has a wrong address book.
  void check_address_book(const Host& host);

 private:
  void adopt(Configuration configuration);

  World& world_;
  ChangeLedger ledger_{world_.report};
  LogIndex commit_index_;
  Configuration configuration_;
  std::set<std::uint64_t> ever_committed_;  // member IDs
  std::map<LogIndex, Term> doomed_;
};

}  // namespace raft::member_sim
