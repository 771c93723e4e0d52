#pragma once
/// @file
/// The gate: what no honest server would send is turned away before any part sees it. This does not
/// make Raft safe from liars, who can lie plausibly (chapter 1's generals). It keeps a damaged
/// message or a broken peer from stopping a healthy server.

#include <algorithm>
#include <cstdint>
#include <span>
#include <variant>

#include "raft/membership/configuration.h"
#include "raft/node/effects.h"
#include "raft/node/messages.h"

namespace raft {

/// Far above anything a cluster reaches and far below where an addition could wrap.
inline constexpr std::uint64_t highest_number = std::uint64_t{1} << 62;

constexpr bool in_range(ServerId server) {
  return server.value >= 1 && server.value <= ServerId::highest;
}
constexpr bool in_range(Term term) { return term.value < highest_number; }
constexpr bool in_range(LogIndex index) { return index.value < highest_number; }
/// Index 0 and term 0 belong together: before the first entry there was no term.
constexpr bool in_range(LogPosition p) {
  if (p.index.value == 0) return p.term.value == 0;
  return p.term.value != 0 && in_range(p.term) && in_range(p.index);
}

/// Whether a server in `term` could say this at all.
inline bool well_formed(const RequestVote& request, Term term) {
  // The sender has just begun a new term, so none of its entries can be of that term.
  return in_range(request.last_log) && request.last_log.term < term;
}

inline bool well_formed(const RequestVoteReply&, Term) { return true; }

// Terms begin at 1 and never decrease along a log, and nobody holds an entry of a later term than
// its own.
inline bool in_order(Term before, std::span<const Entry> entries, Term last) {
  if (!entries.empty() && entries.front().term.value == 0) return false;
  for (const Entry& entry : entries) {
    if (entry.term < before) return false;
    before = entry.term;
  }
  return before <= last;
}

inline bool well_formed(const AppendEntries& request, Term term) {
  if (!in_range(request.prev_log) || !in_range(request.leader_commit)) return false;
  return in_order(request.prev_log.term, request.entries.span(), term);
}

inline bool well_formed(const AppendEntriesReply& reply, Term term) {
  return in_range(reply.match_index) && in_range(reply.prev_log_index) &&
         in_range(reply.conflict) && reply.conflict.term <= term;
}

inline bool well_formed(const InstallSnapshot& request, Term term) {
  const Snapshot& snapshot = *request.snapshot;
  return in_range(snapshot.last) && snapshot.last.index.value > 0 && snapshot.last.term <= term &&
         snapshot.members_since <= snapshot.last.index && request.offset <= snapshot.size &&
         request.piece->size() <= snapshot.size - request.offset;
}

inline bool well_formed(const InstallSnapshotReply& reply, Term) { return in_range(reply.last); }

inline bool well_formed(const VerifyLeader&, Term) { return true; }
inline bool well_formed(const VerifyLeaderReply&, Term) { return true; }
inline bool well_formed(const ReadIndex&, Term) { return true; }
inline bool well_formed(const ReadIndexReply& reply, Term) { return in_range(reply.index); }

inline bool well_formed(const RequestPreVote& request, Term term) {
  // The sender is still in the term of its last entry, or in a later one.
  return in_range(request.last_log) && request.last_log.term <= term;
}
inline bool well_formed(const RequestPreVoteReply&, Term) { return true; }
inline bool well_formed(const TimeoutNow&, Term) { return true; }

/// Whether an honest server sends this to me at all, whatever it says: it is from another server
/// there is, and from a term that there can be.
template <class... Bodies>
bool well_addressed(const MessageOf<Bodies...>& message, ServerId me) {
  return message.to == me && message.from != me && in_range(message.from) &&
         in_range(message.term) && message.term.value != 0;
}

/// Whether this message could have come from an honest server at all: its address and its body are
/// well formed. O(number of entries).
template <class... Bodies>
bool well_formed(const MessageOf<Bodies...>& message, ServerId me) {
  return well_addressed(message, me) &&
         std::visit([&](const auto& body) { return well_formed(body, message.term); },
                    message.body);
}

/// Whether a server could have saved this: a vote for a server there is, terms that never decrease
/// along the log, none later than the current one, and valid configurations. O(length of the log).
inline bool well_formed(const Saved& saved) {
  const auto& [current_term, voted_for] = saved.term_and_vote;
  if (!in_range(current_term) || (voted_for && !in_range(*voted_for))) return false;
  const Log& log = saved.log;
  if (!in_order(log.term_at(log.start()), log.entries(), current_term)) return false;
  for (const Entry& entry : log.entries()) {
    const bool is_configuration = entry.kind == EntryKind::configuration;
    if (is_configuration && !decode_configuration(entry.command)) return false;
  }
  // The snapshot must cover every entry before the start of the log.
  if (saved.snapshot.last.index < log.start()) return false;
  return saved.snapshot == Snapshot{} || decode_configuration(saved.snapshot.members);
}

}  // namespace raft
