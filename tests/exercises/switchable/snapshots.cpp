// How the switchable Raft compacts its log, and sends and installs snapshots.

#include "server.h"

namespace raft {

Output SwitchableServer::snapshot_taken(const Snapshot& snapshot) {
  snapshot_ = snapshot;
  state_.log.compact(snapshot.last.index);
  output_.save.snapshot = true;
  if (switches_.snapshot_on_compaction && leads()) {
    for (const ServerId peer : peers()) {
      if (progress_[peer].match < state_.log.start()) send_snapshot(peer);
    }
  }
  return finish_step();
}

void SwitchableServer::send_snapshot(ServerId peer) {
  Progress& progress = progress_[peer];
  if (switches_.after_snapshot == AfterSnapshot::waits) {
    const std::uint64_t timeout = timing().election_timeout_max;
    const bool pending = progress.snapshot_sent_at && now_ - *progress.snapshot_sent_at < timeout;
    const bool active = now_ - progress.replied_at < timeout;
    if (pending || !active) return send_empty(peer, state_.log.start());
  }
  output_.snapshot_to.add(peer);
  progress.snapshot_sent_at = progress.sent_at = now_;
  if (switches_.after_snapshot == AfterSnapshot::sends_entries) {
    progress.next = snapshot_.last.index.next();
  }
}

Output SwitchableServer::snapshot_arrived(ServerId from, Term leader_term,
                                          const Snapshot& snapshot) {
  observe_term(leader_term);
  if (leader_term < term()) {
    send(from, AppendEntriesReply{});
    return finish_step();
  }
  follow(from);
  const LogIndex end = snapshot.last.index;
  const bool matches = state_.log.holds(snapshot.last);
  if (!matches || (switches_.installs_matching_snapshot && end > state_.commit_index)) {
    install(snapshot);
  }
  raise_commit(end);
  const LogIndex match = switches_.acknowledges_commit_index ? state_.commit_index : end;
  send(from, AppendEntriesReply{.success = true, .match_index = match});
  return finish_step();
}

void SwitchableServer::install(const Snapshot& snapshot) {
  if (state_.log.holds(snapshot.last)) {
    state_.log.compact(snapshot.last.index);
  } else {
    state_.log.reset(snapshot.last);
  }
  snapshot_ = snapshot;
  state_.last_applied = snapshot.last.index;
  output_.save.snapshot = true;
  find_members();
}

}  // namespace raft
