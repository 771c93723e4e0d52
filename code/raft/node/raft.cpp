// Steps, persistence, time, and the rules that apply to every message.

#include "raft/node/raft.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/core/ensure.h"
#include "raft/node/gate.h"

namespace raft {

Raft::Raft(const Setup& setup)
    : id(setup.me),
      settings(setup),
      random(setup.seed),
      // If polls and reads were numbered from 0, they could match a reply from before a crash. So
      // they start at a random number, which the shift keeps far from overflowing.
      poll(stirred(setup.seed) >> 16),
      ticks_since_leader(setup.timing.election_timeout_min),
      last_read(poll),
      configurations{{LogIndex{}, {.voters = setup.voters, .roster = setup.roster}}} {
  ensure(sound(setup), "a valid setup (node/setup.h)");
  update_peers();
  reset_election_timer();
}

// ---- Steps

void Raft::begin_step(Effects& result) {  // panel: fold
  result.clear();
  effects = &result;
}

// Many kinds of input can let the leader commit entries or start a round for its reads. So it
// checks for both here, after every step.
void Raft::end_step() {  // panel: fold
  advance_commit_index();
  start_round();
  save_term_and_vote();
  if (last_applied < commit_index) {
    effects->apply = {.after = last_applied, .up_to = commit_index};
    last_applied = commit_index;
  }
  effects = nullptr;
}

void Raft::handle(const Message& message) { receive(message); }
void Raft::handle(Tick) { tick(); }
void Raft::handle(ElectionTimeout) { handle_election_timeout(); }
void Raft::handle(HeartbeatTimeout) { send_heartbeats(); }
void Raft::handle(TicksMissed missed) { age_lease(missed.count); }
void Raft::handle(const Read& request) { start_read(request); }
void Raft::handle(const SnapshotTaken& report) { compact(report.snapshot); }
void Raft::handle(SnapshotCorrupt) { mark_snapshot_corrupt(); }

// Every result goes into `answers`, with its ticket. A proposal's or a change's is known at once,
// so a simple driver can read it from `answer` instead.
void Raft::handle(const Propose& request) {
  effects->answer = propose(request.commands, request.kind);
  answer(request.ticket, effects->answer);
}

void Raft::handle(AppendNoOp) {
  if (leads()) append(EntryKind::no_op);
}

void Raft::handle(const Reconfigure& request) {
  effects->answer = change_voters(request);
  answer(request.ticket, effects->answer);
}

void Raft::handle(HoldPromotion request) {
  if (pending_change) pending_change->held = request.servers;
}

void Raft::handle(AbandonChange) {
  if (pending_change) abandon_change();
}

void Raft::handle(const TransferLeadership& request) {
  answer(request.ticket, transfer_leadership(request.to));
}

void Raft::handle(const Written& report) {  // panel: show handle can_commit
  // Without the option, we would already have counted these entries as written.
  ensure(settings.parallel_write, "Setup::parallel_write, because the driver reports its writes");
  // Another entry may have replaced this one while it was on its way to the disk.
  if (log.holds(report.last)) written_index = std::max(written_index, report.last.index);
}

void Raft::answer(Ticket ticket, const Answer& result) {  // panel: fold
  effects->answers.push_back({ticket, result});
}

// ---- Persistence
// The driver saves a step's changes before it sends the step's messages. So a crash cannot make us
// forget a vote or an entry that another server has been told about.
//
// With `parallel_write`, a leader's AppendEntries and the messages of reads may leave as soon as
// the term is saved. That is safe because can_commit counts our own copy only once it is written.

void Raft::save_term_and_vote() {  // panel: fold
  const TermAndVote latest{current_term, voted_for};
  if (latest == saved_term_and_vote) return;
  saved_term_and_vote = latest;
  effects->save.term_and_vote = latest;
}

void Raft::save_log_from(LogIndex first) {  // panel: fold
  effects->save.log_from = std::min(first, effects->save.log_from.value_or(first));
}

bool Raft::restore(const Saved& saved, Effects& result) {
  begin_step(result);
  const bool valid = well_formed(saved);
  if (valid) load(saved);
  end_step();
  return valid;
}

void Raft::load(const Saved& saved) {
  current_term = saved.term_and_vote.current_term;  // rule: persist-term
  voted_for = saved.term_and_vote.voted_for;        // rule: persist-vote
  log = saved.log;                                  // rule: persist-log
  saved_term_and_vote = {current_term, voted_for};
  read_configurations(log.first_index());

  // We may have confirmed a leader's lease just before the crash, so we assume that we did.
  if (current_term > Term{}) ticks_since_leader = 0;  // rule: wait-after-restart

  // A snapshot from the leader has its own file. If we crashed just after saving it, then the log
  // and the term on the disk are still the old ones.
  snapshot = saved.snapshot;
  if (!log.holds(snapshot.last)) {
    log.reset(snapshot.last);
    save_log_from(log.first_index());
  }
  if (snapshot.last.term > current_term) {
    current_term = snapshot.last.term;
    voted_for.reset();
  }
  if (snapshot != Snapshot{}) start_after_snapshot();
  written_index = last_index();
}

// ---- Time

void Raft::tick() {
  ++ticks;
  ++ticks_since_leader;
  if (leads() && ticks >= settings.timing.heartbeat_interval) {
    ticks = 0;
    send_heartbeats();
  } else if (!leads() && ticks >= election_timeout) {
    handle_election_timeout();
  }
  tick_membership();
  tick_reads();
  if (is_transferring()) --transfer_ticks_left;
  if (leads() && settings.check_quorum) check_quorum();  // rule: check-quorum
}

// The timeout is random, so that two servers rarely start an election together.
void Raft::reset_election_timer() {  // panel: fold
  const Timing& timing = settings.timing;
  election_timeout = static_cast<std::uint32_t>(
      random.between(timing.election_timeout_min, timing.election_timeout_max));
  ticks = 0;
}

// ---- Sending and receiving

// We know only server IDs. Server fills in the two member IDs, and checks them (server/door.h).
void Raft::send(ServerId to, Message::Body body) {  // panel: fold
  effects->messages.emplace_back(id, to, current_term, std::move(body), MemberId{}, MemberId{});
}

void Raft::receive(const Message& message) {
  effects->message_refused = !is_valid(message);
  if (effects->message_refused) return;               // panel: show receive is_valid
  effects->message_ignored = is_disruptive(message);  // rule: ignore-disruptive-servers
  if (effects->message_ignored) return;               // panel: show receive is_disruptive

  if (message.term > current_term) {  // panel: show
    current_term = message.term;
    voted_for.reset();
    become_follower();
  }
  if (message.term < current_term) return reject_stale(message);  // rule: reject-stale-term

  dispatch(message.from, message.body);
  note_contact(message);
}

void Raft::dispatch(ServerId from, const Message::Body& body) {  // panel: fold
  if (const auto* append_request = std::get_if<AppendEntries>(&body)) {
    handle_append_entries(from, *append_request);
  } else if (const auto* append_reply = std::get_if<AppendEntriesReply>(&body)) {
    handle_append_entries_reply(from, *append_reply);
  } else if (const auto* vote_request = std::get_if<RequestVote>(&body)) {
    handle_request_vote(from, *vote_request);
  } else if (const auto* vote_reply = std::get_if<RequestVoteReply>(&body)) {
    handle_request_vote_reply(from, *vote_reply);
  } else if (const auto* pre_request = std::get_if<RequestPreVote>(&body)) {
    handle_request_pre_vote(from, *pre_request);
  } else if (const auto* pre_reply = std::get_if<RequestPreVoteReply>(&body)) {
    handle_request_pre_vote_reply(from, *pre_reply);
  } else if (const auto* chunk = std::get_if<InstallSnapshot>(&body)) {
    handle_install_snapshot(from, *chunk);
  } else if (const auto* chunk_reply = std::get_if<InstallSnapshotReply>(&body)) {
    handle_install_snapshot_reply(from, *chunk_reply);
  } else if (const auto* verify = std::get_if<VerifyLeader>(&body)) {
    handle_verify_leader(from, *verify);
  } else if (const auto* verified = std::get_if<VerifyLeaderReply>(&body)) {
    handle_verify_leader_reply(from, *verified);
  } else if (const auto* read_request = std::get_if<ReadIndex>(&body)) {
    handle_read_index(from, *read_request);
  } else if (const auto* read_reply = std::get_if<ReadIndexReply>(&body)) {
    handle_read_index_reply(*read_reply);
  } else if (std::holds_alternative<TimeoutNow>(body) && !leads()) {
    start_election(/*for_transfer=*/true);
  }
}

// A server that has a working leader ignores a request for its vote, and even the request's term.
bool Raft::is_disruptive(const Message& message) const {
  const bool has_leader = leads() || ticks_since_leader < settings.timing.election_timeout_min;
  if (!settings.leader_stickiness || !has_leader) return false;
  if (const auto* vote = std::get_if<RequestVote>(&message.body)) return !vote->transfer;
  return message.is<RequestPreVote>();
}

// The reply carries our higher term, which makes the sender step down.
void Raft::reject_stale(const Message& message) {  // panel: show receive
  const ServerId sender = message.from;
  if (message.is<RequestVote>()) send(sender, RequestVoteReply{.vote_granted = false});
  if (message.is<RequestPreVote>()) send(sender, RequestPreVoteReply{.vote_granted = false});
  if (message.is<AppendEntries>()) send(sender, AppendEntriesReply{.success = false});
  if (message.is<InstallSnapshot>()) send(sender, InstallSnapshotReply{});
  if (message.is<VerifyLeader>()) send(sender, VerifyLeaderReply{});
  if (message.is<ReadIndex>()) send(sender, ReadIndexReply{});
}

// A follower notes that its leader is alive, and a leader notes that its follower is.
void Raft::note_contact(const Message& message) {  // panel: fold
  // A server that takes part in a pre-vote has stopped leading.
  const bool is_pre_vote = message.is<RequestPreVote>() || message.is<RequestPreVoteReply>();
  if (message.from == leader && !is_pre_vote) ticks_since_leader = 0;

  // Reads don't wait for the sender's disk, so they don't show that it can store entries.
  const bool is_read = message.is<VerifyLeaderReply>() || message.is<ReadIndex>();
  if (leads() && !is_read) responded.add(message.from);
}

}  // namespace raft
