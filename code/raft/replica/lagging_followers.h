#pragma once
/// @file
/// What a replica knows about peers whose state machines are far behind.
///
/// Under full load, a follower that is only as fast as its leader would never catch up, so the
/// leader slows down for it. The leader keeps measuring whether that helps, and stops if it does
/// not.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/server_set.h"
#include "raft/core/vocabulary.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// Times are in ticks. Not thread-safe.
class LaggingFollowers {
 public:
  /// `log` receives a line whenever a slowdown starts or ends, and must outlive this object.
  LaggingFollowers(std::uint64_t election_timeout, std::vector<std::string>& log)
      : election_timeout_(election_timeout), log_(log) {}

  void receive(ReplicaId id, const BacklogNotice& notice, std::uint64_t now);
  /// Whether the follower has recently reported that it is far behind.
  bool contains(ReplicaId id, std::uint64_t now) const;
  /// The slots of all such followers.
  ServerSet slots(std::uint64_t now) const;
  /// The index in the follower's latest notice, which must exist.
  LogIndex applied_by(ReplicaId id) const;

  /// Call it before each turn. Returns whether the leader should slow down.
  /// @param applied  the leader's last applied entry
  bool poll(std::uint64_t now, LogIndex applied);
  /// The slowdown has delayed a command. Under light load it never does.
  void slowed_down(std::uint64_t now, LogIndex applied);
  /// This replica no longer leads.
  void end_slowdowns();

 private:
  // The start of a period in which the two state machines' progress is compared.
  struct Sample {
    std::uint64_t tick = 0;
    LogIndex follower = {};
    LogIndex leader = {};
  };
  struct Follower {
    LogIndex applied = {};
    bool has_new_notice = false;
    std::uint64_t behind_until = 0;
    std::uint64_t ignored_until = 0;
    std::optional<Sample> sample = {};  // set while the leader slows down for it
    bool slowed_down = false;           // and that has delayed a command
  };

  void update(ReplicaId id, Follower& follower, std::uint64_t now, LogIndex applied);
  void end_slowdown(ReplicaId id, Follower& follower, const char* reason);

  std::uint64_t election_timeout_;
  std::vector<std::string>& log_;
  std::map<ReplicaId, Follower> followers_;
};

}  // namespace raft::net
