#pragma once
/// @file
/// A reader's Raft for all 24 levels whose style and bugs are chosen at run time, so that all the
/// variants cost one compilation. tests/exercises/own_raft_variations lists the source of each
/// style.

#include <cstdint>
#include <memory>

#include "stranger.h"

namespace raft {

/// A mistake in one place of the files in switchable/.
enum class Mistake {
  none,
  // Elections
  no_term_increment,
  no_self_vote,
  own_vote_not_counted,
  vote_not_recorded,
  votes_twice,
  vote_cleared_by_heartbeat,
  vote_kept_in_new_term,
  counts_denied_votes,
  counts_duplicate_votes,
  counts_stale_votes,
  keeps_votes_of_last_election,
  half_wins_election,
  reply_term_ignored,
  leader_keeps_role,
  candidate_ignores_leader,
  grants_stale_request,
  follows_stale_leader,
  ignores_stale_leader,
  reply_echoes_term,
  sole_voter_skips_election,
  // Timers
  heartbeat_keeps_timer,
  stale_leader_resets_timer,
  denied_vote_resets_timer,
  candidate_never_retries,
  deposed_leader_keeps_deadline,
  leader_times_out,
  no_heartbeats,
  // The election restriction
  no_election_restriction,
  compares_only_length,
  compares_only_last_term,
  needs_both_term_and_length,
  needs_strictly_newer_log,
  advertises_commit_index,
  advertises_current_term,
  // The follower's log
  heartbeat_skips_check,
  checks_only_length,
  always_truncates,
  never_truncates,
  overwrites_in_place,
  appends_duplicates,
  acknowledges_log_end,
  acknowledges_entry_count,
  // The leader
  follower_accepts_proposal,
  no_no_op,
  prev_term_is_current_term,
  entries_start_too_late,
  sends_log_end_as_commit,
  match_from_next,
  match_from_log_end,
  match_starts_at_log_end,
  match_kept_between_terms,
  counts_stale_acknowledgments,
  counts_rejections,
  never_backs_up,
  // Committing and applying
  half_commits,
  commits_on_append,
  own_copy_not_counted,
  commits_earlier_terms,
  commit_not_capped,
  commit_capped_at_log_end,
  commit_before_check,
  commit_decreases,
  heartbeat_skips_commit,
  applies_uncommitted,
  applies_only_newest,
  // Persistence
  term_saved_only_with_vote,
  vote_saved_only_with_term,
  own_vote_not_saved,
  vote_not_restored,
  follower_log_not_saved,
  leader_log_not_saved,
  saves_only_last_entry,
  replacement_not_saved,
  log_not_restored,
  commit_restored_as_log_end,
  // Membership
  joint_needs_only_new,
  joint_needs_only_old,
  counts_non_voters,
  overlapping_changes,
  configuration_survives_truncation,
  configuration_not_restored,
  removed_leader_stays,
};

/// What a rejection tells the leader.
enum class ConflictHint {
  none,
  position,            ///< the last index and term at which the logs can still match
  index_without_term,  ///< only an index, before the first entry of the conflicting term
  first_of_term,       ///< the conflicting term and its first index; term 0 for a short log
  log_length,          ///< the follower's last index
  bisection,           ///< nothing, and the leader halves the range that is left
};

/// When a leader may send entries to a follower.
enum class FlowControl {
  none,             ///< at any time
  optimistic,       ///< pipelines even before the first reply
  probe_replicate,  ///< one request until a success, and then a window of requests
  one_request,      ///< only after the reply to the previous request
};

/// The term in a RequestPreVote.
enum class PreVote { none, current_term, current_term_from_0, next_term };

/// What a server with a live leader does with a RequestVote.
enum class Stickiness { none, drops, denies };

/// When a leader that has lost its quorum steps down.
enum class CheckQuorum {
  none,
  earliest,   ///< as soon as the replies are election_timeout_min old
  every_min,  ///< checks once per election_timeout_min
  every_max,  ///< checks once per election_timeout_max
};

/// The configuration entries for a membership change.
enum class ChangeStyle { joint_if_needed, always_joint, one_at_a_time };

/// When a leader starts the round that confirms a read.
enum class ReadRounds { at_once, after_previous_round, after_first_commit, with_heartbeat };

/// What a leader does after it has sent a snapshot.
enum class AfterSnapshot { resends, waits, sends_entries };

/// The default is correct. It passes levels 23 and 24 once pre_vote and check_quorum are set.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the fields are grouped by subject
struct RaftSwitches {
  Mistake mistake = Mistake::none;
  ConflictHint hint = ConflictHint::position;
  bool batches = true;          ///< otherwise a request carries at most one entry
  bool pipelines = true;        ///< advances next_index when it sends
  bool resends_at_once = true;  ///< otherwise a rejected request waits for the next heartbeat
  bool truncates_on_rejection = false;  ///< deletes a conflicting entry at prev_log at once
  std::uint64_t stream = 0;             ///< selects the timeouts that a seed produces

  // Timers and elections
  bool polls_timers = false;             ///< looks at its timers every 10 ms
  bool one_timeout_per_term = false;     ///< otherwise each restart of the timer draws one
  bool new_term_restarts_timer = false;  ///< even if it denies the vote
  bool resends_vote_requests = false;    ///< once per heartbeat interval
  bool concedes = false;                 ///< becomes a follower when a majority denies its vote
  bool drops_stale_vote_requests = false;
  PreVote pre_vote = PreVote::none;
  Stickiness stickiness = Stickiness::none;
  CheckQuorum check_quorum = CheckQuorum::none;

  // Replication
  FlowControl flow = FlowControl::none;
  bool echoes_rejected_index = true;
  bool empty_probes = false;               ///< sends no entries until the logs are known to match
  bool empty_heartbeats = false;           ///< a heartbeat follows match_index; its reply resends
  bool heartbeats_only_when_idle = false;  ///< keeps a heartbeat timer for each follower
  bool broadcasts_commit = false;          ///< otherwise the next request carries the commit index
  bool commits_what_all_store = false;     ///< whatever the entry's term
  bool acknowledges_commit_index = false;  ///< in reply to a request from before that index
  bool saves_whole_log = false;
  bool saves_term_lazily = false;  ///< only before it sends or saves something else

  // Membership
  ChangeStyle changes = ChangeStyle::joint_if_needed;
  bool catches_up_in_rounds = false;
  bool new_servers_start_empty = false;  ///< so their next_index starts at 1
  bool informs_removed_servers = true;

  // Snapshots and clients
  AfterSnapshot after_snapshot = AfterSnapshot::resends;
  bool snapshot_on_compaction = false;      ///< sends it at once to the followers that may need it
  bool installs_matching_snapshot = false;  ///< and keeps the entries after it
  ReadRounds read_rounds = ReadRounds::at_once;
  bool reads_at_arrival_index = false;  ///< otherwise at the commit index when it responds
  bool verify_is_heartbeat = false;     ///< VerifyLeader restarts a follower's election timer
  bool caches_every_result = false;     ///< otherwise only a session's latest
};

/// Applies to the servers that start from now on.
void set_raft_switches(const RaftSwitches& switches);

/// Makes one server.
std::unique_ptr<Stranger> switchable_raft(const Setup& setup, const Saved& saved);

}  // namespace raft
