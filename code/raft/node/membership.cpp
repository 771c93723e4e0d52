// Membership changes (section 6 of the paper, and chapter 4 of the dissertation).
//
// A change has up to three phases. First the new voters catch up, without counting toward any
// quorum. Then the leader appends the new configuration. If more than one voter changes, that is a
// joint configuration, and the final one follows when it is committed.

#include <algorithm>
#include <utility>

#include "raft/core/majority.h"
#include "raft/node/raft.h"

namespace raft {

// ---- Membership changes

Answer Raft::change_voters(const Reconfigure& request) {
  using enum Refusal;
  if (!leads()) return refusal(not_leader);
  if (request.voters.empty()) return refusal(no_voters);
  if (is_changing()) return refusal(change_in_progress);  // rule: one-change-at-a-time
  // An earlier leader's uncommitted change can still win until we commit an entry in our term.
  const bool too_early = !has_committed_in_term();
  if (too_early) return refusal(no_commit_in_this_term);  // rule: commit-before-change
  if (is_transferring()) return refusal(transfer_in_progress);
  if (!ids_are_free(request.newcomers)) return refusal(seat_taken);  // panel: show ids_are_free

  Configuration next{.voters = request.voters,
                     .learners = request.learners - request.voters,
                     .roster = configuration().roster};
  for (const Roster::Place& member : request.newcomers.places()) next.roster.give(member);
  pending_change = PendingChange{.next = std::move(next)};
  forget_replaced_members(request.newcomers);
  update_peers();

  // New voters receive the log first. If they voted at once, commits might have to wait for them.
  for (const ServerId server : (request.voters - configuration().electorate()).without(id)) {
    pending_change->new_voters.push_back({.server = server, .target = last_index()});
    send_append_entries(progress(server));
  }
  continue_change();
  return ChangeBegun{};
}

bool Raft::is_changing() const {
  return pending_change || !configuration_committed() || configuration().joint();
}

bool Raft::has_committed_in_term() const { return log.holds({current_term, commit_index}); }

// ---- Member IDs
// There are only 64 server IDs, so a new member may reuse that of a removed one. The roster tells
// the two apart by their member IDs: a later member has a higher one. In the roster, a server ID is
// called a `seat`, and the member that has it is its `holder`.

// An ID passes to a newer member only after the earlier one has left. If they overlapped, two
// quorums could share a server ID without sharing a server.
bool Raft::ids_are_free(const Roster& new_members) const {
  for (const Roster::Place& place : new_members.places()) {
    const MemberId holder = configuration().roster.holder(place.seat);
    const bool in_use = configuration().everyone().contains(place.seat);
    if (in_use && place.member != holder) return false;
    if (!in_use && place.member <= holder) return false;
  }
  return true;
}

// What we know about one member's log says nothing about another member with the same server ID.
void Raft::forget_replaced_members(const Roster& others) {
  std::erase_if(followers, [&](const Progress& follower) {
    const MemberId other = others.holder(follower.id);
    return other != MemberId{} && other != configuration().roster.holder(follower.id);
  });
}

const Roster& Raft::roster() const {
  return pending_change ? pending_change->next.roster : configuration().roster;
}

// ---- Catching up

CatchUp* Raft::find_catch_up(ServerId server) {  // panel: fold
  if (!pending_change) return nullptr;
  const auto found = std::ranges::find(pending_change->new_voters, server, &CatchUp::server);
  return found != pending_change->new_voters.end() ? &*found : nullptr;
}

// Each round sends the entries that were appended during the round before. A server has caught up
// when a round takes less than an election timeout.
void Raft::continue_catch_up(ServerId server) {
  CatchUp* catch_up = find_catch_up(server);
  if (catch_up == nullptr || !catch_up->round_finished(match_index(server))) return;
  catch_up->begin_next_round(last_index(), settings.timing.election_timeout_min);
  continue_change();
}

// Appends the new configuration once its voters are ready.
void Raft::continue_change() {
  for (const CatchUp& catch_up : pending_change->new_voters) {
    if (!catch_up.ready(settings.timing.election_timeout_min)) return;
    if (pending_change->held.contains(catch_up.server)) return;
  }
  // If only one voter differs, every old majority overlaps every new one.
  const ServerSet current = configuration().voters;
  Configuration next = pending_change->next;
  const unsigned added = (next.voters - current).size();
  const unsigned removed = (current - next.voters).size();
  if (added + removed > 1) next.outgoing = current;  // rule: joint-consensus
  pending_change.reset();
  append(EntryKind::configuration, encode(next));
}

// Abandons a change whose new voters are too slow, so that it doesn't block other changes.
void Raft::tick_membership() {
  if (!pending_change) return;
  const std::uint32_t timeout = settings.timing.election_timeout_min;
  ++pending_change->ticks;
  bool abandon = settings.promotion_timeout && pending_change->ticks > timeout;
  for (CatchUp& catch_up : pending_change->new_voters) {
    ++catch_up.ticks;
    if (catch_up.hopeless(timeout)) abandon = true;
  }
  if (abandon) abandon_change();
}

void Raft::abandon_change() {
  forget_replaced_members(pending_change->next.roster);
  pending_change.reset();
  update_peers();
}

// Takes the step that follows the commit of a configuration.
void Raft::finish_change() {
  if (!configuration_committed()) return;
  if (configuration().joint()) {
    Configuration next = configuration();
    next.outgoing = {};
    append(EntryKind::configuration, encode(next));
  } else if (!configuration().voters.contains(id)) {
    become_follower();  // we have committed our own removal
  }
}

// ---- Configurations and quorums

// Puts into effect any configurations among the new entries, from `first` on.
void Raft::read_configurations(LogIndex first) {
  LogIndex index = first;
  for (const Entry& entry : log.from(first)) {
    if (entry.kind == EntryKind::configuration) {
      // panel: show
      configurations.push_back({index, decode_configuration(entry.command).value()});
    }
    index = index.next();
  }
  if (configurations.back().index >= first) update_peers();
}

// The latest configuration at or before `index`, or else the oldest that we know.
const ConfigurationEntry& Raft::configuration_at(LogIndex index) const {
  const ConfigurationEntry* latest = &configurations.front();
  for (const ConfigurationEntry& entry : configurations) {
    if (entry.index <= index) latest = &entry;
  }
  return *latest;
}

const Configuration& Raft::previous_configuration() const {
  if (configurations.size() == 1) return configuration();  // there is no earlier one
  return configurations[configurations.size() - 2].members;
}

// True if we have no right to start an election: we are a learner, removed, or not added yet.
bool Raft::is_removed() const {
  if (configuration().electorate().contains(id)) return false;
  // Until our removal is committed, we may be the only server that can win.
  const bool was_voter = previous_configuration().electorate().contains(id);
  const bool is_leaving = was_voter && !configuration_committed();
  return !is_leaving;
}

// The peers include the servers that were removed last, so that they learn of their removal.
void Raft::update_peers() {  // panel: fold
  peers = configuration().everyone() | previous_configuration().everyone();
  if (pending_change) peers = peers | pending_change->next.voters;
  peers.remove(id);
  if (!leads()) return;

  // The leader keeps one Progress for each peer. It guesses that a new peer has its whole log.
  std::erase_if(followers, [&](const Progress& follower) { return !peers.contains(follower.id); });
  for (const ServerId peer : peers) {
    if (std::ranges::count(followers, peer, &Progress::id) > 0) continue;
    followers.push_back({.id = peer, .next_index = last_index().next()});
  }
  std::ranges::sort(followers, {}, &Progress::id);
}

// During joint consensus, the old voters and the new ones must both agree.
bool Raft::is_quorum(ServerSet servers) const {
  const Configuration& members = configuration();
  if (members.joint() && !has_majority(servers, members.outgoing)) return false;
  return has_majority(servers, members.voters);
}

}  // namespace raft
