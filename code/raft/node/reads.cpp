// Linearizable reads without a log entry (section 6.4 of the dissertation).
//
// Raft answers each read with a read index. The driver serves the read from the state machine once
// it has applied that entry. The leader may give out an index only if it knows that it was still
// the leader when the read arrived. It learns that from a round of VerifyLeader requests, or from
// a lease. A follower asks the leader for the index.

#include <algorithm>
#include <utility>

#include "raft/node/raft.h"

namespace raft {

// ---- Reads

void Raft::start_read(const Read& request) {
  const auto [policy, ticket] = request;
  if (policy == ReadPolicy::local) return answer(ticket, ReadAt{last_applied});  // may be stale
  if (leads()) {
    add_read(id, ticket, policy);
    serve_reads();
  } else if (leader && policy == ReadPolicy::verified) {
    add_read(id, ticket, policy);
    forward_reads();
  } else {
    answer(ticket, refusal(Refusal::not_leader));
  }
}

void Raft::add_read(ServerId origin, Ticket ticket, ReadPolicy policy) {
  ++last_read;
  PendingRead read{
      .number = last_read, .origin = origin, .ticket = ticket, .policy = policy, .round = round};
  // Our latest round started before this read arrived, so it proves nothing. Wait for the next.
  ++read.round;  // rule: new-round-per-read
  // It need not wait for entries that are committed after it arrived.
  if (leads() && has_committed_in_term()) read.index = commit_index;
  pending_reads.push_back(read);
}

// If this is true, every write that finished before the read arrived is at or below its index.
bool Raft::can_read(const PendingRead& read) const {
  // A new leader doesn't know how much of its log is committed until it commits an entry itself.
  if (!has_committed_in_term()) return false;  // rule: commit-before-read
  if (read.policy == ReadPolicy::lease && has_lease()) return true;
  if (confirmed_round < read.round) return false;  // rule: verify-before-read
  return true;
}

void Raft::serve_reads() {
  for (const PendingRead& read : pending_reads) {  // panel: show
    if (!can_read(read)) continue;
    const LogIndex index = read.index.value_or(commit_index);
    if (read.origin == id) {
      answer(read.ticket, ReadAt{index});
    } else {
      send_read_index_reply(read.origin, {.batch = read.ticket.number, .index = index});
    }
  }
  std::erase_if(pending_reads, [&](const PendingRead& read) { return can_read(read); });
}

// The leader has changed. Followers reject their own reads when they learn that.
void Raft::reject_reads() {
  for (const PendingRead& read : pending_reads) {
    if (read.origin == id) answer(read.ticket, refusal(Refusal::not_leader));  // panel: show
  }
  pending_reads.clear();
  forwarded_batch.reset();
}

// ---- Verifying leadership

// Starts a round if a read needs one. One round is in flight at a time, and it serves all the reads
// that arrived before it started.
void Raft::start_round() {
  if (!leads() || is_verifying()) return;
  if (pending_reads.empty() || pending_reads.back().round <= confirmed_round) return;
  ++round;
  round_ticks = 0;
  confirmations = {id};
  send_verify_leader();
}

void Raft::send_verify_leader() {
  for (const ServerId peer : peers - confirmations) send(peer, VerifyLeader{.round = round});
  if (is_quorum(confirmations)) finish_round();  // the cluster has one voter, or has shrunk
}

// This counts as a heartbeat.
void Raft::handle_verify_leader(ServerId sender, const VerifyLeader& request) {
  if (leads()) return;
  follow(sender);
  send(sender, VerifyLeaderReply{.round = request.round});
}

void Raft::handle_verify_leader_reply(ServerId follower, const VerifyLeaderReply& reply) {
  if (!leads() || !is_verifying() || reply.round != round) return;
  confirmations.add(follower);
  if (is_quorum(confirmations)) finish_round();
}

void Raft::finish_round() {
  confirmed_round = round;
  renew_lease();
  serve_reads();
}

// ---- Leases
// A follower that confirms a round ignores candidates for the next election timeout (see
// is_disruptive). No other leader can be elected in that time, so reads need no round of their own.

bool Raft::has_lease() const {
  if (lease_ticks_left == 0) return false;  // rule: lease-expires
  return !lease_revoked;
}

void Raft::renew_lease() {
  // A follower's clock may tick just after it confirms. That clock may run fast, and ours slow.
  const std::uint64_t timeout = settings.timing.election_timeout_min - 1;
  const std::uint64_t error = settings.timing.clock_error;  // in thousandths
  lease_ticks_left = timeout * (1000 - error) / (1000 + error);
  // The lease began when we sent the requests, because the replies may have been delayed.
  lease_ticks_left -= std::min(lease_ticks_left, round_ticks);
}

void Raft::age_lease(std::uint64_t elapsed) {  // panel: fold
  round_ticks += elapsed;
  lease_ticks_left -= std::min(lease_ticks_left, elapsed);
}

// ---- Reads on a follower

// One request is in flight at a time. Reads that arrive meanwhile go with the next.
void Raft::forward_reads() {
  if (forwarded_batch || pending_reads.empty()) return;
  forwarded_batch = last_read;
  send_read_index();
}

void Raft::send_read_index() {
  ticks_since_forward = 0;
  send(*leader, ReadIndex{.batch = *forwarded_batch});
}

void Raft::tick_reads() {
  age_lease(1);
  if (!forwarded_batch) return;
  ++ticks_since_forward;
  // panel: show
  if (ticks_since_forward >= settings.timing.heartbeat_interval) send_read_index();  // again
}

// The leader keeps only each follower's latest batch, and treats it as one read.
void Raft::handle_read_index(ServerId follower, const ReadIndex& request) {
  if (!leads()) return;
  const Ticket batch{request.batch};
  const auto earlier = std::ranges::find(pending_reads, follower, &PendingRead::origin);
  if (earlier != pending_reads.end()) {
    if (earlier->ticket == batch) return;  // a duplicate
    pending_reads.erase(earlier);
  }
  add_read(follower, batch, ReadPolicy::verified);
  serve_reads();
}

void Raft::send_read_index_reply(ServerId to, const ReadIndexReply& reply) {
  if (peers.contains(to)) {
    Progress& follower = progress(to);
    follower.read_index = reply.index;
    send_commit_for_reads(follower);
  }
  send(to, reply);
}

// A follower serves a read only once it knows that the read index is committed. Flow control would
// delay that news until the follower's disk has synced the requests in flight, so we go around it.
void Raft::send_commit_for_reads(Progress& follower) {
  const LogIndex needed = std::min(follower.read_index, follower.match_index);
  if (follower.sent_commit < needed && !follower.in_flight.empty()) send_empty_request(follower);
}

void Raft::handle_read_index_reply(const ReadIndexReply& reply) {
  if (reply.batch != forwarded_batch) return;
  const auto is_in_batch = [&](const PendingRead& read) { return read.number <= reply.batch; };
  for (const PendingRead& read : pending_reads) {
    if (is_in_batch(read)) answer(read.ticket, ReadAt{reply.index});
  }
  std::erase_if(pending_reads, is_in_batch);
  forwarded_batch.reset();
  forward_reads();
}

}  // namespace raft
