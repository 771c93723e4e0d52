// Which server a report names as the one that committed an entry.

#include <algorithm>
#include <cstdint>
#include <string>

#include "analysis/invariants/invariants.h"
#include "analysis/rendering/words.h"

namespace raft {

void Invariants::credit_commits(const View& leader) {
  const Term term = leader.term_and_vote.current_term;
  const LogIndex last{std::min<std::uint64_t>(leader.commit_index.value, committed_.size())};
  for (LogIndex index = last; leader.log->contains(index); index = index.previous()) {
    Commitment& commitment = committed_[index.value - 1];
    if (commitment.term != term || commitment.role == RoleName::leader) break;
    // A faulty follower may have committed an entry that the leader never had.
    if (known_[commitment.entry].entry != (*leader.log)[index]) continue;
    commitment.server = leader.server;
    commitment.role = RoleName::leader;
  }
}

// Only a leader decides that an entry is committed. Chapter 1's servers have no terms or roles.
std::string Invariants::describe(const Commitment& commitment, LogIndex index) const {
  const std::string server = to_string(commitment.server);
  const std::string entry = describe(commitment.entry, index);
  if (commitment.term == Term{}) return server + " committed " + entry;
  const std::string in_term = " in term " + to_string(commitment.term);
  if (commitment.role == RoleName::leader) return server + " committed " + entry + in_term;
  return server + " marked " + entry + " as committed while it was a " +
         std::string(role_text(commitment.role)) + in_term;
}

}  // namespace raft
