// Leader election (section 5.2 of the paper), and three extensions from the dissertation that keep
// a cluster available: pre-vote (9.6), check-quorum (6.2) and leadership transfer (3.10).

#include "raft/node/raft.h"

namespace raft {

// ---- Leader election

// Drops everything that depends on our role or on the leader.
void Raft::become_follower(std::optional<ServerId> new_leader) {
  if (leads()) reset_election_timer();  // until now, `ticks` timed the heartbeats
  role = Role::follower;
  leader = new_leader;
  pre_votes.reset();
  followers.clear();
  transfer_ticks_left = 0;
  pending_change.reset();
  update_peers();
  reject_reads();
}

// Call this for each request from the leader of the current term.
void Raft::follow(ServerId sender) {
  if (leader != sender) become_follower(sender);
  reset_election_timer();
}

void Raft::handle_election_timeout() {
  if (leads()) return;
  const bool ask_first = settings.pre_vote && current_term > Term{};  // term 0 has no leader
  if (ask_first) return start_pre_vote();                             // rule: pre-vote
  start_election();
}

void Raft::start_election(bool for_transfer) {
  reset_election_timer();
  if (is_removed()) return;  // panel: show is_removed
  become_follower();         // forgets the leader and ends any pre-vote
  role = Role::candidate;
  current_term = current_term.next();
  voted_for = id;
  votes = {id};
  for (const ServerId peer : peers) {
    send(peer, RequestVote{.last_log = log.last(), .transfer = for_transfer});
  }
  if (is_quorum(votes)) become_leader();  // in a cluster of one
}

void Raft::handle_request_vote(ServerId candidate, const RequestVote& request) {
  bool grant = true;
  if (voted_for && voted_for != candidate) grant = false;  // rule: one-vote-per-term
  if (!is_up_to_date(request.last_log)) grant = false;     // rule: election-restriction
  if (grant) {
    voted_for = candidate;
    reset_election_timer();
  }
  send(candidate, RequestVoteReply{.vote_granted = grant});
}

// Is the candidate's log at least as up-to-date as ours? The last term decides, then the length.
bool Raft::is_up_to_date(LogPosition last_log) const {
  if (last_log.term != log.last().term) return last_log.term > log.last().term;
  return last_log.index >= last_index();
}

void Raft::handle_request_vote_reply(ServerId voter, const RequestVoteReply& reply) {
  if (role != Role::candidate || !reply.vote_granted) return;
  votes.add(voter);
  if (is_quorum(votes)) become_leader();
}

void Raft::become_leader() {
  role = Role::leader;
  leader = id;
  ticks = 0;
  pre_votes.reset();
  update_peers();  // creates the followers' Progress
  uncommitted = LogBytes(commit_index);

  // Nothing that was confirmed in an earlier term counts in this one.
  confirmed_round = round;
  lease_ticks_left = 0;
  lease_revoked = false;

  append(EntryKind::no_op);  // committing this no-op commits all earlier entries
  restart_quorum_check();
  send_heartbeats();
}

// ---- Pre-vote

// Asks whether we could win an election, without raising our term. Otherwise a server that is cut
// off would raise its term again and again, and depose a working leader when it returns.
//
// The request carries our current term, so it needs no exception from the rules about terms. Our
// role stays the same, so a candidate can still win with a late vote.
void Raft::start_pre_vote() {
  reset_election_timer();
  if (is_removed()) return;       // panel: show is_removed
  if (leader) become_follower();  // so that we stop redirecting clients to that leader
  pre_votes = ServerSet{id};
  ++poll;
  for (const ServerId peer : peers) {
    send(peer, RequestPreVote{.last_log = log.last(), .poll = poll});
  }
  if (is_quorum(*pre_votes)) start_election();  // in a cluster of one
}

// A pre-vote promises nothing, so we don't record it or reset our timer.
void Raft::handle_request_pre_vote(ServerId sender, const RequestPreVote& request) {
  const bool grant = is_up_to_date(request.last_log);
  send(sender, RequestPreVoteReply{.vote_granted = grant, .poll = request.poll});
}

void Raft::handle_request_pre_vote_reply(ServerId voter, const RequestPreVoteReply& reply) {
  if (!pre_votes || !reply.vote_granted) return;
  // The voter of an earlier poll may have found a leader since. Release 0.9 replies without a
  // number. Those grants must count, or a cluster could not elect during an upgrade.
  if (reply.poll != 0 && reply.poll != poll) return;  // rule: match-poll
  pre_votes->add(voter);
  if (is_quorum(*pre_votes)) start_election();
}

// ---- Check-quorum

// A leader that cannot reach a quorum steps down, so that its heartbeats don't keep the others from
// electing a better one. So does a leader whose disk hangs, because it cannot answer clients.
void Raft::check_quorum() {
  ++ticks_since_check;
  if (ticks_since_check < election_timeout) return;
  const bool disk_works = durable_index() >= awaited_write;  // panel: show
  if (!disk_works || !is_quorum(responded.with(id))) return become_follower();
  restart_quorum_check();
}

void Raft::restart_quorum_check() {  // panel: fold
  responded = {};
  ticks_since_check = 0;
  const bool is_writing = durable_index() < last_index();
  awaited_write = is_writing ? durable_index().next() : LogIndex{};
}

// ---- Leadership transfer

// The leader accepts no commands until the transfer ends or times out.
Answer Raft::transfer_leadership(ServerId target) {
  using enum Refusal;
  if (!leads()) return refusal(not_leader);
  if (is_transferring()) return refusal(transfer_in_progress);
  if (target == id || !configuration().voters.contains(target)) return refusal(no_such_voter);
  transfer_target = target;
  transfer_ticks_left = settings.timing.election_timeout_min;
  timeout_now_sent = false;
  continue_transfer();
  return TransferBegun{};
}

// Once the target has our whole log, it can win, so we tell it to start an election.
void Raft::continue_transfer() {
  if (!is_transferring() || timeout_now_sent) return;
  if (match_index(transfer_target) < last_index()) return;
  send(transfer_target, TimeoutNow{});
  timeout_now_sent = true;

  // That election ignores our lease, and the network can delay it for any length of time.
  lease_revoked = true;  // rule: transfer-revokes-lease
}

}  // namespace raft
