#pragma once
/// @file
/// Compares the membership changes that commit with those that clients have requested.

#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "raftd/member/member_change.h"
#include "sim/member_sim/report.h"

namespace raft::member_sim {

/// Fails the run if an acknowledged change has not committed, or if a change commits although each
/// request for it is rejected, before or afterwards. Only a new voter's promotion needs no request.
class ChangeLedger {
 public:
  explicit ChangeLedger(Report& report) : report_(report) {}

  void requested(const member::MemberChange& change) { ++records_[key_of(change)].unrejected; }
  void acknowledged(const member::MemberChange& change, Millis now);
  /// The client has received a definite error.
  void rejected(const member::MemberChange& change, store::Error error, Millis now);
  /// Call it for each configuration that commits, in order.
  void committed(const Configuration& before, const Configuration& after, Millis now);

 private:
  // The kind, the member's ID unless it is new, and its new URL if it gets one.
  using Key = std::tuple<member::MemberChange::Kind, std::uint64_t, std::string>;
  struct Record {
    int unrejected = 0;  // requests, including those in flight
    bool committed = false;
  };

  static Key key_of(const member::MemberChange& change);
  void check(const Key& key, Millis now);
  void fail(const Key& key, Millis now, const char* why);

  Report& report_;
  std::map<Key, Record> records_;
};

}  // namespace raft::member_sim
