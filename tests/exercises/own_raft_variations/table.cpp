// The variations, with their sources: the Raft paper, Ongaro's dissertation, Jon Gjengset's
// Students' Guide to Raft, and functions of etcd-io/raft. switchable_raft.h describes each switch.

#include "variations.h"

namespace raft::variations {

std::span<const Variation> all() {
  using S = RaftSwitches;
  // clang-format off
  static const std::vector<Variation> table = {
      // Timers and elections
      {"polled-timers", "etcd: Tick", 2, [](S& s) { s.polls_timers = true; }},
      {"one-timeout-per-term", "etcd: reset", 3, [](S& s) { s.one_timeout_per_term = true; }},
      {"new-term-restarts-timer", "etcd: becomeFollower", 8,
       [](S& s) { s.new_term_restarts_timer = true; }, {}, {}, "pre-vote-current-term"},
      {"resends-vote-requests", "dissertation 3.3", 2,
       [](S& s) { s.resends_vote_requests = true; }},
      {"candidate-concedes", "etcd: stepCandidate", 8, [](S& s) { s.concedes = true; }},
      {"drops-stale-vote-requests", "etcd: Step", 2,
       [](S& s) { s.drops_stale_vote_requests = true; }},
      {"pre-vote-current-term", "dissertation 9.6", 2,
       [](S& s) { s.pre_vote = PreVote::current_term; }, "pre-vote"},
      {"pre-vote-in-term-0", "dissertation 9.6", 1,
       [](S& s) { s.pre_vote = PreVote::current_term_from_0; }, "pre-vote"},
      {"pre-vote-next-term", "etcd: campaign, Step", 1,
       [](S& s) { s.pre_vote = PreVote::next_term; }, "pre-vote"},
      {"sticky-drops", "paper 6", 3, [](S& s) { s.stickiness = Stickiness::drops; }, "stickiness"},
      {"sticky-denies", "dissertation 4.2.3", 3, [](S& s) { s.stickiness = Stickiness::denies; },
       "stickiness"},
      {"check-quorum-earliest", "dissertation 6.2", 3,
       [](S& s) { s.check_quorum = CheckQuorum::earliest; }, "check-quorum"},
      {"check-quorum-periodic", "etcd: tickHeartbeat", 3,
       [](S& s) { s.check_quorum = CheckQuorum::every_min; }, "check-quorum"},
      {"check-quorum-latest", "dissertation 6.2", 3,
       [](S& s) { s.check_quorum = CheckQuorum::every_max; }, "check-quorum"},
      // Repairing a follower's log
      {"no-hint", "dissertation 3.5", 9, [](S& s) { s.hint = ConflictHint::none; }, "hint",
       {"09/01", "09/02", "09/03", "09/08"}},
      {"guide-hint", "Students' Guide: optimizations", 9,
       [](S& s) { s.hint = ConflictHint::first_of_term; }, "hint"},
      {"index-hint", "Students' Guide: optimizations", 9,
       [](S& s) { s.hint = ConflictHint::index_without_term; }, "hint"},
      {"log-length-hint", "dissertation 4.2.1", 9,
       [](S& s) { s.hint = ConflictHint::log_length; },
       "hint", {"09/01", "09/02"}},
      {"bisection", "dissertation 3.5", 9, [](S& s) { s.hint = ConflictHint::bisection; }, "hint"},
      {"rejection-without-index", "paper Figure 2", 9,
       [](S& s) { s.echoes_rejected_index = false; }},
      {"empty-probes", "dissertation 3.5", 4, [](S& s) { s.empty_probes = true; }, {}, {"10/01"}},
      {"retries-with-heartbeat", "dissertation 3.5", 9, [](S& s) { s.resends_at_once = false; }},
      // Flow control, heartbeats and committing
      {"no-pipelining", "dissertation 3.5", 7, [](S& s) { s.pipelines = false; }, "flow",
       {"10/04", "10/05"}},
      {"optimistic-pipelining", "dissertation 10.2.2", 9,
       [](S& s) { s.flow = FlowControl::optimistic; }, "flow"},
      {"probe-replicate", "etcd: tracker.Progress", 7,
       [](S& s) { s.flow = FlowControl::probe_replicate; }, "flow"},
      {"one-request-in-flight", "dissertation 10.2.2", 7,
       [](S& s) { s.flow = FlowControl::one_request; }, "flow"},
      {"empty-heartbeats", "etcd: sendHeartbeat", 5, [](S& s) { s.empty_heartbeats = true; }},
      {"heartbeats-only-when-idle", "paper Figure 2", 4,
       [](S& s) { s.heartbeats_only_when_idle = true; }},
      {"broadcasts-commit", "etcd: stepLeader", 4, [](S& s) { s.broadcasts_commit = true; }},
      {"commits-what-all-store", "dissertation 3.6.2", 15,
       [](S& s) { s.commits_what_all_store = true; }, {}, {}, "empty-probes"},
      {"acknowledges-commit-index", "etcd: handleAppendEntries", 7,
       [](S& s) { s.acknowledges_commit_index = true; }},
      // Persistence
      {"saves-whole-log", "dissertation 3.8", 4, [](S& s) { s.saves_whole_log = true; }},
      {"saves-term-lazily", "paper Figure 2", 2,
       [](S& s) { s.saves_term_lazily = true; }},
      // Membership
      {"always-joint", "paper 6", 15, [](S& s) { s.changes = ChangeStyle::always_joint; },
       "changes"},
      {"single-server-changes", "dissertation 4.1", 15,
       [](S& s) { s.changes = ChangeStyle::one_at_a_time; }, "changes", {"15/15"}},
      {"catch-up-rounds", "dissertation 4.2.1", 15, [](S& s) { s.catches_up_in_rounds = true; }},
      {"new-server-from-index-1", "dissertation 4.2.1", 15,
       [](S& s) { s.new_servers_start_empty = true; }},
      {"removed-servers-uninformed", "dissertation 4.2.3", 15,
       [](S& s) { s.informs_removed_servers = false; }, {}, {}, "sticky-drops"},
      // Snapshots, sessions and reads
      {"waits-after-snapshot", "etcd: maybeSendSnapshot", 19,
       [](S& s) { s.after_snapshot = AfterSnapshot::waits; }, "snapshot"},
      {"entries-after-snapshot", "etcd: Progress.BecomeProbe", 19,
       [](S& s) { s.after_snapshot = AfterSnapshot::sends_entries; }, "snapshot"},
      {"snapshot-on-compaction", "paper 7", 18, [](S& s) { s.snapshot_on_compaction = true; }},
      {"installs-matching-snapshot", "dissertation 5.1", 19,
       [](S& s) { s.installs_matching_snapshot = true; }},
      {"caches-every-result", "dissertation 6.3", 21, [](S& s) { s.caches_every_result = true; }},
      {"batched-reads", "dissertation 6.4", 22,
       [](S& s) { s.read_rounds = ReadRounds::after_previous_round; }, "reads"},
      {"deferred-reads", "etcd: stepLeader", 22,
       [](S& s) { s.read_rounds = ReadRounds::after_first_commit; }, "reads"},
      {"reads-with-heartbeat", "dissertation 6.4", 22,
       [](S& s) { s.read_rounds = ReadRounds::with_heartbeat; }, "reads"},
      {"read-index-at-arrival", "dissertation 6.4", 22,
       [](S& s) { s.reads_at_arrival_index = true; }},
      {"verify-is-heartbeat", "dissertation 6.4", 22, [](S& s) { s.verify_is_heartbeat = true; }},
  };
  // clang-format on
  return table;
}

}  // namespace raft::variations
