#pragma once
/// @file
/// Which messages of a reader's server the simulator drops, and why.

#include <concepts>
#include <variant>

#include "raft/node/gate.h"
#include "raft/node/messages.h"

namespace raft {

/// Why no correct server sends this body in `term`; null if one could.
inline const char* why_malformed(const auto& body, Term term) {
  return well_formed(body, term) ? nullptr : "an index or a term in it is impossible";
}

inline const char* why_malformed(const RequestVote& request, Term term) {
  if (well_formed(request, term)) return nullptr;
  if (in_range(request.last_log)) return "lastLogTerm must be lower than the new term";
  return "lastLogIndex and lastLogTerm must be those of an entry, or both 0 for an empty log";
}

inline const char* why_malformed(const RequestPreVote& request, Term term) {
  if (well_formed(request, term)) return nullptr;
  if (in_range(request.last_log)) return "lastLogTerm must not exceed the message's term";
  return why_malformed(RequestVote{request.last_log}, term);
}

inline const char* why_malformed(const AppendEntries& request, Term term) {
  if (well_formed(request, term)) return nullptr;
  if (!in_range(request.prev_log)) {
    return "prevLogIndex and prevLogTerm must be those of an entry, or both 0 at the start of the "
           "log";
  }
  if (!in_range(request.leader_commit)) return "leaderCommit is out of range";
  return "the entries' terms must be at least 1, never decrease from prevLogTerm on, and not "
         "exceed the message's term";
}

/// The fields of a rejection are hints that only the reader's code interprets.
inline const char* why_malformed(const AppendEntriesReply& reply, Term) {
  return reply.success && !in_range(reply.match_index) ? "matchIndex is out of range" : nullptr;
}

/// The same for a whole message, apart from its sender and receiver.
template <class... Bodies>
const char* why_malformed(const MessageOf<Bodies...>& message) {
  const auto is_pre_vote = []<class Body>(const Body&) {
    return std::same_as<Body, RequestPreVote> || std::same_as<Body, RequestPreVoteReply>;
  };
  if (message.term == Term{} && !std::visit(is_pre_vote, message.body)) {
    return "a message's term must be at least 1";
  }
  if (!in_range(message.term)) return "its term is out of range";
  return std::visit([&](const auto& body) { return why_malformed(body, message.term); },
                    message.body);
}

}  // namespace raft
