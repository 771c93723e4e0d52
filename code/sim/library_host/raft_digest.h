#pragma once
/// @file
/// The fingerprint of the library's Raft, by which the model checker recognizes a state that it has
/// seen. It must cover all the state that can affect a later step, and should cover no more.
///
/// A test checks that each field of the Raft is used below, or is in this list.
///
/// Left out:
/// - `settings`: never changes. The model checker renames servers only if they have the same.
/// - `saved_term_and_vote`: between steps, it equals `current_term` and `voted_for`.
/// - `peers`, `uncommitted`, `since_snapshot`: computed from fields that are covered.
/// - `last_read`: it only makes each read's number unlike all earlier ones.
/// - `poll`: the same for pre-votes, which the model checker does not run.
/// - `held`: only a Replica holds back a promotion, and the model checker runs none.
/// - `size`: a transfer's size is that of the snapshot.
/// - `effects`: null between steps.

#include "analysis/invariants/relabelled_digest.h"
#include "raft/node/raft.h"

namespace raft::raft_digest {

inline void add_progress(RelabelledDigest& digest, const Progress& follower) {
  digest.add_all(follower.id, follower.next_index, follower.match_index, follower.probing,
                 follower.last_probe, follower.in_flight, follower.stalled_heartbeats,
                 follower.sent_commit, follower.read_index);
  digest.add_all(follower.pin.has_value(), follower.snapshot_transfer.has_value());
  if (const auto& pin = follower.pin) digest.add_all(pin->after, pin->idle_heartbeats);
  if (const auto& transfer = follower.snapshot_transfer) {
    digest.add_all(transfer->acknowledged, transfer->next, transfer->sent_once, transfer->all_sent,
                   transfer->idle_heartbeats, transfer->timer);
  }
}

inline void add_catch_up(RelabelledDigest& digest, const CatchUp& catch_up) {
  digest.add_all(catch_up.server, catch_up.target, catch_up.slow_rounds, catch_up.quick);
}

void add_leader(RelabelledDigest& digest, const auto& node) {
  digest.add_in_any_order(node.followers, add_progress);
  digest.add_all(node.confirmed_round, node.lease_ticks_left > 0, node.lease_revoked);
  if (node.is_verifying()) digest.add(node.confirmations);
  digest.add_all(node.is_transferring(), node.pending_change.has_value());
  if (node.is_transferring()) digest.add_all(node.transfer_target, node.timeout_now_sent);
  if (node.pending_change) {
    digest.add(node.pending_change->next);
    digest.add_in_any_order(node.pending_change->new_voters, add_catch_up);
  }
}

/// Leaves out the timers, and what only a tick reads. Without a clock, they decide nothing that an
/// input could not.
void add_state(RelabelledDigest& digest, const auto& node) {
  digest.add_all(node.id, node.current_term, node.voted_for, node.log, node.snapshot,
                 node.snapshot_corrupt, static_cast<int>(node.role), node.leader, node.pre_votes,
                 node.commit_index, node.last_applied);
  if (node.settings.parallel_write) digest.add(node.written_index);
  if (node.role == Role::candidate) digest.add(node.votes);
  if (node.leads()) add_leader(digest, node);

  digest.add(node.configurations.size());
  for (const auto& entry : node.configurations) digest.add_all(entry.index, entry.members);

  digest.add(node.incoming.has_value());
  if (const auto& incoming = node.incoming) {
    digest.add_all(incoming->snapshot, incoming->received, incoming->checksum,
                   incoming->early_chunks);
  }

  digest.add_all(node.round, node.forwarded_batch, node.pending_reads.size());
  for (const PendingRead& read : node.pending_reads) {
    digest.add_all(read.number, read.origin, read.ticket.number, static_cast<int>(read.policy),
                   read.round, read.index);
  }
}

void add_timers(RelabelledDigest& digest, const auto& node) {
  digest.add_all(node.random.state(), node.ticks, node.election_timeout, node.ticks_since_leader,
                 node.ticks_since_check, node.transfer_ticks_left, node.round_ticks,
                 node.lease_ticks_left, node.ticks_since_forward);
  if (node.leads()) digest.add_all(node.responded, node.awaited_write);
  if (!node.pending_change) return;
  digest.add(node.pending_change->ticks);
  for (const CatchUp& catch_up : node.pending_change->new_voters) digest.add(catch_up.ticks);
}

}  // namespace raft::raft_digest
