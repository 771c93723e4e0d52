// Log replication (section 5.3 of the paper), with pipelining and flow control. Read progress.h
// first: it has the leader's record of each follower.

#include <algorithm>

#include "raft/core/ensure.h"
#include "raft/node/raft.h"

namespace raft {

// ---- The leader appends entries

// The commands are not committed yet, and may never be.
Answer Raft::propose(std::span<const Command> commands, EntryKind kind) {
  using enum Refusal;
  if (!leads()) return refusal(not_leader);
  if (is_transferring()) return refusal(transfer_in_progress);
  // panel: show is_backlogged
  if (is_backlogged()) return refusal(too_much_uncommitted);  // rule: limit-uncommitted

  const LogIndex first = last_index().next();
  for (const Command& command : commands) log.append({current_term, kind, command});
  if (!commands.empty()) replicate(first);
  return Accepted{.first = first, .last = last_index()};
}

// A leader that cannot commit must not accept commands until it runs out of memory.
bool Raft::is_backlogged() const {
  return last_index() >= commit_index.after(settings.limits.entries_uncommitted) ||
         uncommitted.bytes() >= settings.limits.bytes_uncommitted;
}

void Raft::append(EntryKind kind, const Command& command) {
  log.append({current_term, kind, command});
  replicate(last_index());
}

// Saves and sends the entries that we have just appended, from `first` on.
void Raft::replicate(LogIndex first) {
  save_log_from(first);
  uncommitted.extend_to(last_index(), log);
  for (Progress& follower : followers) send_new_entries(follower);
  read_configurations(first);
}

// ---- The leader sends requests
// There are two kinds. send_append_entries sends the next entries, unless flow control holds them
// back. send_empty_request sends none, and ignores flow control. The other functions decide when:
//
//   send_heartbeats    on a timer
//   send_new_entries   after we append entries, and after a reply makes room for more
//   send_commit_index  after a reply, if the follower can commit more than we have told it

// Every follower must get a request, or it would start an election. The first loop may skip one
// that has requests in flight, so the second sends to those.
void Raft::send_heartbeats() {
  if (!leads()) return;
  for (Progress& follower : followers) send_append_entries(follower);
  send_snapshots();
  if (is_verifying()) send_verify_leader();  // in case a request or a reply was lost
  for (Progress& follower : followers) {
    if (follower.in_flight.empty()) continue;
    if (!follower.is_overdue()) ++follower.stalled_heartbeats;
    send_empty_request(follower);
  }
}

void Raft::send_new_entries(Progress& follower) {
  if (follower.probing) return;
  while (follower.next_index <= last_index() && can_send(follower)) send_append_entries(follower);
}

// Flow control. Without it, the requests to a slow follower would pile up without limit.
bool Raft::can_send(const Progress& follower) const {
  if (needs_snapshot(follower)) return false;
  if (follower.in_flight.empty()) return true;
  const bool is_full = follower.in_flight.size() >= max_in_flight(follower.next_index);
  // panel: show
  if (is_full) return false;                   // rule: limit-in-flight
  return follower.next_index <= last_index();  // a new commit index alone can wait for a reply
}

// An entry that exceeds a request's limit in bytes counts as several requests.
std::uint64_t Raft::max_in_flight(LogIndex next) const {
  const std::uint64_t requests = settings.limits.messages_under_way;
  const std::uint64_t limit = settings.limits.bytes_per_message;
  const std::uint64_t bytes = log.contains(next) ? log[next].command.bytes().size() : 0;
  return bytes > limit ? requests * limit / bytes : requests;
}

// Sends our commit index, and as many of the next entries as fit.
void Raft::send_append_entries(Progress& follower) {
  if (!can_send(follower)) return;
  const LogIndex next = follower.next_index;
  std::uint64_t count = entries_that_fit(next);
  if (follower.probing) {
    // The entries would be wasted if an equal probe, or the snapshot before them, is in flight.
    if (follower.last_probe == next || follower.snapshot_transfer) count = 0;
    follower.last_probe = next;
  } else {
    follower.note_sent(count, commit_index);
  }
  send(follower.id, AppendEntries{.prev_log = log.position(next.previous()),
                                  .entries = effects->entries().take(log, next, count),
                                  .leader_commit = commit_index});
}

// An entry that exceeds the limit in bytes travels alone.
std::uint64_t Raft::entries_that_fit(LogIndex first) const {
  std::uint64_t count = 0;
  std::uint64_t bytes = 0;
  for (const Entry& entry : log.from(first, settings.entries_per_message)) {
    bytes += entry.command.bytes().size();
    if (bytes > settings.limits.bytes_per_message && count > 0) break;
    ++count;
  }
  return count;
}

void Raft::send_empty_request(Progress& follower) {
  if (needs_snapshot(follower)) return;
  const LogIndex last_sent = follower.next_index.previous();
  LogIndex prev = follower.match_index;         // succeeds even if it overtakes those in flight
  if (follower.is_overdue()) prev = last_sent;  // fails if one was lost, so that we probe again
  if (prev < log.start()) prev = last_sent;     // we no longer know a compacted entry's term
  follower.sent_commit = std::max(follower.sent_commit, std::min(commit_index, prev));
  send(follower.id, AppendEntries{.prev_log = log.position(prev), .leader_commit = commit_index});
}

// ---- The leader handles replies

void Raft::handle_append_entries_reply(ServerId sender, const AppendEntriesReply& reply) {
  if (!leads() || !peers.contains(sender)) return;
  if (reply.success) {
    handle_success(sender, reply);
  } else {
    handle_rejection(progress(sender), reply);
  }
}

// The commit index advances afterward, in end_step.
void Raft::handle_success(ServerId sender, const AppendEntriesReply& reply) {
  progress(sender).acknowledge(reply.match_index);  // panel: show can_commit
  send_new_entries(progress(sender));
  continue_catch_up(sender);  // can change `followers`, so we keep no reference into it
  continue_snapshot_transfer(progress(sender));
  continue_transfer();
  send_commit_index(progress(sender));
}

void Raft::handle_rejection(Progress& follower, const AppendEntriesReply& reply) {
  if (!follower.is_outdated_rejection(reply.prev_log_index)) probe_earlier(follower, reply);
  continue_snapshot_transfer(follower);

  // A rejection of the last acknowledged entry may be late, or the follower's disk may have lost
  // entries. We cannot tell, so we probe with the next heartbeat. At worst, that repeats entries.
  const bool may_have_lost_entries = reply.prev_log_index == follower.match_index;
  if (may_have_lost_entries) {
    follower.start_probing(std::min(reply.conflict.index, follower.match_index).next());
    follower.match_index = {};
  }
}

// The follower's hint lets us go back by a whole term at a time, instead of by one entry.
void Raft::probe_earlier(Progress& follower, const AppendEntriesReply& reply) {
  const LogIndex may_match = log.last_not_after(reply.conflict.term, reply.conflict.index).index;
  LogIndex next = std::min(may_match.next(), reply.prev_log_index);
  next = std::max(next, follower.match_index.next());  // never go back over acknowledged entries
  if (follower.probing && next >= follower.next_index) return;  // it would be the same probe
  follower.start_probing(next);
  send_append_entries(follower);
}

// Tells the follower if it can now commit more of the entries that it has.
void Raft::send_commit_index(Progress& follower) {
  if (follower.probing) return;
  if (follower.sent_commit >= std::min(commit_index, follower.match_index)) return;
  if (can_send(follower)) {
    send_append_entries(follower);
  } else {
    send_commit_for_reads(follower);
  }
}

Progress& Raft::progress(ServerId follower) {  // panel: fold
  const auto found = std::ranges::find(followers, follower, &Progress::id);
  ensure(found != followers.end(), "a follower of this leader");
  return *found;
}

LogIndex Raft::match_index(ServerId follower) const {
  const auto found = std::ranges::find(followers, follower, &Progress::id);
  return found != followers.end() ? found->match_index : LogIndex{};
}

// ---- The leader commits entries

// This loops, because a commit can finish a membership change, and so change the quorum.
void Raft::advance_commit_index() {
  while (leads() && commit_index < last_index()) {
    const LogIndex n = highest_committable_index();
    if (n == commit_index) return;
    commit_index = n;  // panel: show can_commit
    uncommitted.shrink_to(commit_index, log);
    for (Progress& follower : followers) {
      if (!follower.probing) send_append_entries(follower);
    }
    finish_change();
    serve_reads();
  }
}

// We try only the indexes at which some server's log ends, however many entries are uncommitted.
LogIndex Raft::highest_committable_index() const {
  if (can_commit(last_index())) return last_index();
  LogIndex highest = commit_index;
  const LogIndex own = durable_index();
  if (own > highest && own < last_index() && can_commit(own)) highest = own;
  for (const Progress& follower : followers) {
    const LogIndex n = follower.match_index;
    if (n > highest && can_commit(n)) highest = n;
  }
  return highest;
}

bool Raft::can_commit(LogIndex n) const {
  ServerSet replicas = {id};
  if (durable_index() < n) replicas.remove(id);  // rule: wait-for-own-write
  for (const Progress& follower : followers) {
    if (follower.match_index >= n) replicas.add(follower.id);
  }
  if (!is_quorum(replicas)) return false;  // rule: commit-on-quorum
  // An entry from an earlier term can be overwritten even if a quorum has it (Figure 8).
  if (log.term_at(n) != current_term) return false;  // rule: commit-current-term
  return true;
}

// ---- The follower

void Raft::handle_append_entries(ServerId sender, const AppendEntries& request) {
  // Only a corrupt vote can give a term two leaders. We step down, and let a later term decide.
  if (leads()) return become_follower();
  follow(sender);

  const LogIndex prev = request.prev_log.index;
  if (prev > last_index()) return reject_entries(request);
  const bool matches = log.holds(request.prev_log);  // a compacted entry always matches
  if (!matches) return reject_entries(request);      // rule: consistency-check

  // A late request may repeat entries that we have, so we delete only those that conflict.
  const std::span<const Entry> entries = request.entries.span();
  const LogIndex last = prev.after(entries.size());
  const LogIndex first_new = log.first_missing(prev, entries);
  const bool conflict = first_new <= last && first_new <= last_index();
  if (conflict) truncate(first_new);  // rule: truncate-conflict
  if (last > last_index()) {
    const LogIndex first = last_index().next();
    log.append(entries.last(last.value - last_index().value));
    save_log_from(first);
    read_configurations(first);
  }

  // Entries after `last` may be left over from an old leader, so don't commit past it.
  commit_index = std::max(commit_index, std::min(request.leader_commit, last));
  send(sender, AppendEntriesReply{.success = true, .match_index = last});
}

// The hint is our last entry that could match the leader's log.
void Raft::reject_entries(const AppendEntries& request) {
  const LogPosition prev = request.prev_log;
  send(*leader, AppendEntriesReply{.success = false,
                                   .prev_log_index = prev.index,
                                   .conflict = log.last_not_after(prev.term, prev.index)});
}

// Deletes the entries from `first` on, and undoes any configuration among them.
void Raft::truncate(LogIndex first) {
  log.truncate_from(first);
  save_log_from(first);
  written_index = std::min(written_index, last_index());
  while (configurations.back().index >= first) configurations.pop_back();
  update_peers();
}

}  // namespace raft
