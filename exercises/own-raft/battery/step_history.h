#pragma once
/// @file
/// What the step checks remember between steps. Times are milliseconds on the server's own clock.
/// That clock stands still while a scenario delivers messages, so steps are numbered too.

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "stranger.h"

namespace raft {

/// What a leader has exchanged with one follower in its term.
struct FollowerRecord {
  std::uint64_t sent_at = 0;     ///< the latest AppendEntries or InstallSnapshot
  std::uint64_t replied_at = 0;  ///< the latest AppendEntriesReply
  unsigned unanswered = 0;       ///< requests minus replies
  LogIndex prev_log_index = {};  ///< in the latest AppendEntries
  /// The rejections since the leader last tried something new, and when the first one arrived.
  unsigned rejections = 0;
  std::uint64_t rejecting_since = 0;
  bool snapshot_sent = false;  ///< since the last successful reply

  std::map<std::uint64_t, std::uint64_t> rounds = {};  ///< the step that first sent each round
  std::uint64_t request_step = 0;                      ///< the step that sent the latest request
  std::uint64_t confirmed_step = 0;                    ///< it has answered a request from this step
  std::uint64_t possible_step = 0;  ///< it may have, but AppendEntriesReply doesn't show it
};

/// A read that has no response yet.
struct ReadRecord {
  Ticket ticket = {};
  std::uint64_t step = 0;  ///< in which it arrived
  Term term = {};
  LogIndex commit_index = {};
  LogIndex last_index = {};
  /// The lowest safe read index, once a majority may have confirmed the leader.
  std::optional<LogIndex> min_index = {};
  /// When a majority had certainly confirmed it.
  std::optional<std::uint64_t> confirmed_at = {};
};

/// The commands of one session that a server has applied.
struct SessionRecord {
  std::set<std::uint64_t> applied = {};
  std::uint64_t latest = 0;
  std::string result = {};  ///< of the latest
};

/// What a server has received and saved since it started. A regular value.
struct StepHistory {
  StepHistory() = default;
  /// For a server that starts with this on its disk.
  explicit StepHistory(const Saved& disk)
      : saved(disk.term_and_vote),
        applied(disk.snapshot.last.index),
        sessions_complete(applied == LogIndex{}) {}

  /// What was delivered in the current term.
  struct TermRecord {
    ServerSet votes = {};
    std::map<ServerId, LogIndex> acknowledged = {};
    LogIndex verified = {};  ///< the log is known to match the leader's up to here
    LogIndex leader_commit = {};
    std::map<ServerId, FollowerRecord> followers = {};
    bool timed_out = false;           ///< and requested pre-votes
    std::uint64_t leading_since = 0;  ///< in the configuration with this index:
    LogIndex members_since = {};
    /// The latest message from the leader, unless this server has timed out since.
    std::optional<std::uint64_t> leader_contact = {};
    std::optional<ServerId> leader = {};
    std::optional<std::uint64_t> removed_at = {};  ///< when this leader committed its removal
  };
  TermRecord in_term = {};
  TermAndVote saved = {};
  std::optional<LogIndex> unsaved_from = {};
  LogIndex applied = {};
  std::uint64_t timer_ticks = 0;  ///< since the election or heartbeat timer had to restart
  bool timer_restarted = false;   ///< false if that event only allowed a restart
  bool stepped_down = false;      ///< that event was the end of its leadership
  unsigned early_elections = 0;   ///< in a row, each right after it stepped down

  std::uint64_t now = 0;
  std::uint64_t step = 0;
  bool reconfigured = false;         ///< it has had a configuration other than the first
  unsigned unsaved_compactions = 0;  ///< in a row
  std::vector<ReadRecord> reads = {};
  std::map<std::uint64_t, SessionRecord> sessions = {};
  bool sessions_complete = true;     ///< false once a snapshot has replaced some of the commands
  ServerSet pre_votes = {};          ///< granted since the term began
  bool polling = false;              ///< has requested pre-votes, and found no leader since
  std::uint64_t last_leader_at = 0;  ///< when it last followed, or was, a leader of any term
};

/// What the steps of all servers in a run have shown.
struct ClusterHistory {
  Term highest_term = {};
  bool polls_carry_next_term = false;   ///< as in etcd
  bool grants_keep_lower_term = false;  ///< a voter has granted a pre-vote from a lower term
  std::optional<std::pair<ServerId, Term>> forced_election = {};   ///< the latest
  std::map<ServerId, std::array<std::uint64_t, 3>> timeouts = {};  ///< the latest that expired
  /// The followers whose latest reply rejected a prevLogIndex from before their snapshot, and those
  /// of them whose leader has made no progress since.
  ServerSet reject_compacted = {};
  ServerSet stalled = {};
};

}  // namespace raft
