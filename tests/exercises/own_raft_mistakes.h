#pragma once
/// @file
/// Mistakes that students make, the level by which each must fail, and what the report must say.

#include "switchable_raft.h"

namespace raft {

/// One row of the table.
struct KnownMistake {
  const char* name;
  Mistake mistake;
  unsigned level;    ///< the level that teaches the rule
  const char* rule;  ///< the name of an Obligation; empty if no single step is to blame
};

#define MISTAKE(name) #name, Mistake::name

/// Every Mistake but `none`, in order.
inline constexpr KnownMistake known_mistakes[] = {
    {MISTAKE(no_term_increment), 2, "Starting an election"},
    {MISTAKE(no_self_vote), 1, "Starting an election"},
    {MISTAKE(own_vote_not_counted), 1, "Become leader"},
    {MISTAKE(vote_not_recorded), 1, "One vote per term"},
    {MISTAKE(votes_twice), 1, "One vote per term"},
    {MISTAKE(vote_cleared_by_heartbeat), 1, "One vote per term"},
    {MISTAKE(vote_kept_in_new_term), 2, "New term, new vote"},
    {MISTAKE(counts_denied_votes), 1, "Win with a majority"},
    {MISTAKE(counts_duplicate_votes), 1, "Win with a majority"},
    {MISTAKE(counts_stale_votes), 2, "Reject stale terms"},
    {MISTAKE(keeps_votes_of_last_election), 2, "Win with a majority"},
    {MISTAKE(half_wins_election), 1, "Win with a majority"},
    {MISTAKE(reply_term_ignored), 2, "Adopt a higher term"},
    {MISTAKE(leader_keeps_role), 2, "Step down"},
    {MISTAKE(candidate_ignores_leader), 2, "Step down"},
    {MISTAKE(grants_stale_request), 2, "Reject stale terms"},
    {MISTAKE(follows_stale_leader), 2, "Reject stale terms"},
    {MISTAKE(ignores_stale_leader), 2, "Reply to requests"},
    {MISTAKE(reply_echoes_term), 2, "Send the current term"},
    {MISTAKE(sole_voter_skips_election), 1, "Starting an election"},
    {MISTAKE(heartbeat_keeps_timer), 1, "Election timer"},
    {MISTAKE(stale_leader_resets_timer), 2, "Election timer"},
    {MISTAKE(denied_vote_resets_timer), 8, "Election timer"},
    {MISTAKE(candidate_never_retries), 2, "Election timer"},
    {MISTAKE(deposed_leader_keeps_deadline), 2, "Election timer"},
    {MISTAKE(leader_times_out), 1, "Election timer"},
    {MISTAKE(no_heartbeats), 1, "Heartbeats"},
    {MISTAKE(no_election_restriction), 8, "Election restriction"},
    {MISTAKE(compares_only_length), 8, "Election restriction"},
    {MISTAKE(compares_only_last_term), 8, "Election restriction"},
    {MISTAKE(needs_both_term_and_length), 8, "Grant the vote"},
    {MISTAKE(needs_strictly_newer_log), 1, "Grant the vote"},
    {MISTAKE(advertises_commit_index), 8, "Election restriction"},
    {MISTAKE(advertises_current_term), 1, "Well-formed messages"},
    {MISTAKE(heartbeat_skips_check), 5, "Consistency check"},
    {MISTAKE(checks_only_length), 8, "Consistency check"},
    {MISTAKE(always_truncates), 7, "Truncate only on a conflict"},
    {MISTAKE(never_truncates), 8, "Store the leader's entries"},
    {MISTAKE(overwrites_in_place), 8, "Store the leader's entries"},
    {MISTAKE(appends_duplicates), 7, "Store the leader's entries"},
    {MISTAKE(acknowledges_log_end), 8, "Acknowledge only what matches"},
    {MISTAKE(acknowledges_entry_count), 4, "Accept matching entries"},
    {MISTAKE(follower_accepts_proposal), 4, "Only the leader appends"},
    {MISTAKE(no_no_op), 5, "No-op entry"},
    {MISTAKE(prev_term_is_current_term), 5, "Send what the log contains"},
    {MISTAKE(entries_start_too_late), 4, "Send what the log contains"},
    {MISTAKE(sends_log_end_as_commit), 4, "Send what the log contains"},
    {MISTAKE(match_from_next), 7, "Commit on a majority"},
    {MISTAKE(match_from_log_end), 7, "Commit on a majority"},
    {MISTAKE(match_starts_at_log_end), 6, "Commit on a majority"},
    {MISTAKE(match_kept_between_terms), 8, "Commit on a majority"},
    {MISTAKE(counts_stale_acknowledgments), 8, "Reject stale terms"},
    {MISTAKE(counts_rejections), 6, "Commit on a majority"},
    {MISTAKE(never_backs_up), 5, ""},
    {MISTAKE(half_commits), 6, "Commit on a majority"},
    {MISTAKE(commits_on_append), 4, "Commit on a majority"},
    {MISTAKE(own_copy_not_counted), 4, "Advance the commit index"},
    {MISTAKE(commits_earlier_terms), 12, "Commit only the current term"},
    {MISTAKE(commit_not_capped), 8, "Follower's commit index"},
    {MISTAKE(commit_capped_at_log_end), 8, "Follower's commit index"},
    {MISTAKE(commit_before_check), 8, "Follower's commit index"},
    {MISTAKE(commit_decreases), 7, "Commit index never decreases"},
    {MISTAKE(heartbeat_skips_commit), 4, "Advance the commit index"},
    {MISTAKE(applies_uncommitted), 4, "Apply in order"},
    {MISTAKE(applies_only_newest), 5, "Apply in order"},
    {MISTAKE(term_saved_only_with_vote), 2, "Persist the term and vote"},
    {MISTAKE(vote_saved_only_with_term), 2, "Persist the term and vote"},
    {MISTAKE(own_vote_not_saved), 2, "Persist the term and vote"},
    {MISTAKE(vote_not_restored), 2, "Restore the term and vote"},
    {MISTAKE(follower_log_not_saved), 5, "Persist the log"},
    {MISTAKE(leader_log_not_saved), 5, "Persist the log"},
    {MISTAKE(saves_only_last_entry), 5, "Persist the log"},
    {MISTAKE(replacement_not_saved), 11, "Persist the log"},
    {MISTAKE(log_not_restored), 5, "Restore the log"},
    {MISTAKE(commit_restored_as_log_end), 5, "Restore the log"},
    {MISTAKE(joint_needs_only_new), 15, "Commit on a majority"},
    {MISTAKE(joint_needs_only_old), 15, "Commit on a majority"},
    {MISTAKE(counts_non_voters), 15, "Commit on a majority"},
    {MISTAKE(overlapping_changes), 15, "One change at a time"},
    {MISTAKE(configuration_survives_truncation), 15, "Win with a majority"},
    {MISTAKE(configuration_not_restored), 15, "Win with a majority"},
    {MISTAKE(removed_leader_stays), 15, "Step down after the removal"},
};

#undef MISTAKE

}  // namespace raft
