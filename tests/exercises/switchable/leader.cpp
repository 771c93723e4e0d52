// The switchable Raft's leader: appending entries and committing them.

#include <algorithm>
#include <utility>

#include "server.h"

namespace raft {

void SwitchableServer::become_leader() {
  state_.role = RoleName::leader;
  state_.leader = setup_.me;
  timer_started_at_ = quorum_checked_at_ = now_;
  heartbeat_at_ = now_ + timing().heartbeat_interval;
  for (const ServerId peer : peers()) {
    const LogIndex old_match = progress_[peer].match;
    track(peer);
    if (bug(match_kept_between_terms)) progress_[peer].match = old_match;
    if (bug(match_starts_at_log_end)) progress_[peer].match = last().next();
  }
  if (!bug(no_no_op)) append({.term = term(), .kind = EntryKind::no_op});
  for (const ServerId peer : peers()) send_entries(peer);
  advance_commit();
}

void SwitchableServer::track(ServerId peer) {
  progress_[peer] = {.next = last().next(),
                     .probing = switches_.flow != FlowControl::optimistic,
                     .replied_at = now_};
}

void SwitchableServer::append(Entry entry) {
  const bool configuration = entry.kind == EntryKind::configuration;
  state_.log.append(std::move(entry));
  if (!bug(leader_log_not_saved)) save_from(last());
  if (configuration) find_members();
}

void SwitchableServer::on(const Propose& propose) {
  if (!leads() && !bug(follower_accepts_proposal)) {
    output_.answer = Refused{Refusal::not_leader, state_.leader};
    return;
  }
  const LogIndex first = last().next();
  for (const Command& command : propose.commands) append({.term = term(), .command = command});
  output_.answer = Accepted{first, last()};
  replicate();
  advance_commit();
}

void SwitchableServer::replicate() {
  if (!leads()) return;
  for (const ServerId peer : peers()) {
    const Progress& progress = progress_[peer];
    if (!paused(progress) && progress.next > state_.log.start()) send_entries(peer);
  }
}

bool SwitchableServer::replicated(LogIndex index) {
  ServerSet replicas;
  if (!bug(own_copy_not_counted)) replicas.add(setup_.me);
  for (const ServerId peer : peers()) {
    if (progress_[peer].match >= index) replicas.add(peer);
  }
  if (bug(half_commits)) return 2 * replicas.size() >= members_.voters.size();
  return is_quorum(replicas) || bug(commits_on_append);
}

// Under an uncommitted configuration, the voters that it lists may not be all of them.
bool SwitchableServer::stored_everywhere(LogIndex index) {
  if (members_since_ > state_.commit_index) return false;
  for (const ServerId voter : members_.electorate().without(setup_.me)) {
    if (progress_[voter].match < index) return false;
  }
  return true;
}

void SwitchableServer::advance_commit() {
  if (!leads()) return;
  const LogIndex before = state_.commit_index;
  LogIndex highest = last();
  if (!replicated(highest)) {
    highest = {};
    for (const ServerId peer : peers()) {
      const LogIndex match = std::min(progress_[peer].match, last());
      if (match > highest && replicated(match)) highest = match;
    }
  }
  if (highest > before) {
    const bool safe = state_.log.term_at(highest) == term() ||
                      (switches_.commits_what_all_store && stored_everywhere(highest));
    if (safe || bug(commits_earlier_terms)) state_.commit_index = highest;
  }
  if (switches_.broadcasts_commit && state_.commit_index > before) replicate();
  if (members_since_ > state_.commit_index) return;
  if (members_.joint()) {
    append_configuration({members_.voters, {}});
  } else if (!members_.voters.contains(setup_.me) && !bug(removed_leader_stays)) {
    become_follower();
  }
}

bool SwitchableServer::committed_in_term() {
  return state_.log.term_at(state_.commit_index) == term();
}

}  // namespace raft
