#pragma once
/// @file
/// What Raft requires of a single step of a server: each rule's name, its statement, and where the
/// book teaches it. step_checker.h checks them.

#include <cstdint>

namespace raft {

/// A rule for one step.
enum class Obligation : std::uint8_t {
  // Every correct Raft follows these in every step.
  report_state,
  well_formed_message,
  current_term_in_message,
  adopt_higher_term,
  step_down,
  reject_stale_term,
  new_term_new_vote,
  one_vote_per_term,
  start_election,
  election_quorum,
  election_restriction,
  persist_term_and_vote,
  persist_log,
  restore_term_and_vote,
  restore_log,
  leader_appends,
  request_matches_log,
  consistency_check,
  truncate_only_conflicts,
  store_entries,
  match_index,
  follower_commit,
  commit_quorum,
  commit_current_term,
  commit_never_decreases,
  apply_in_order,
  one_change_at_a_time,
  answer_proposal,
  compaction_keeps_entries,
  compact_on_disk,
  restore_snapshot,
  install_snapshot,
  persist_snapshot,
  snapshot_match_index,
  keep_matching_entries,
  ignore_old_snapshot,
  apply_once,
  repeat_result,
  read_quorum,
  read_index,
  read_after_commit,
  pre_vote_not_binding,
  pre_vote_log,
  pre_vote_quorum,
  // A server that departs from these is still safe, but may make no progress.
  election_timer,
  heartbeats,
  reply_to_requests,
  grant_vote,
  win_election,
  no_op,
  accept_entries,
  advance_commit,
  random_timeouts,
  contact_every_voter,
  forced_election,
  send_no_op,
  send_proposal,
  back_up,
  latest_configuration,
  removed_server,
  removed_leader,
  discard_entries,
  accept_compacted,
  send_snapshot,
  accept_snapshot,
  snapshot_configuration,
  stale_round,
  fresh_confirmation,
  answer_reads,
  protect_leader,
  grant_pre_vote,
  keep_leading,
  check_quorum,
};

/// What a report says about a rule.
struct ObligationText {
  const char* name;
  unsigned level;  ///< the first level that requires it
  unsigned chapter;
  const char* statement;
  const char* section;  ///< a heading in that chapter
};

/// The text of this rule.
const ObligationText& obligation_text(Obligation rule);

/// Whether breaking the rule fails a run. The others only help to explain a run that failed.
constexpr bool is_strict(Obligation rule) { return rule < Obligation::election_timer; }

/// Whether only the scenarios need the rule. A Raft without it is correct, but a step behind them.
constexpr bool is_convention(Obligation rule) {
  return rule == Obligation::forced_election || rule == Obligation::send_no_op ||
         rule == Obligation::send_proposal;
}

/// The number of rules.
inline constexpr unsigned obligation_count = static_cast<unsigned>(Obligation::check_quorum) + 1;

}  // namespace raft
