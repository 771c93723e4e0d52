#include "invariants/rules.h"

#include <array>
#include <utility>

namespace raft {
namespace {

constexpr auto sentences = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"ElectionRestriction",
     "A voter denies its vote if its own log is more up-to-date than the candidate's."},
    {"CommitCurrentTermOnly", "A leader counts replicas of its own term's entries only."},
    {"Durability",
     "A vote, a term and an entry are saved before the message leaves that depends on them."},
    {"OneChangeAtATime", "A leader refuses a change of the members while another is under way."},
    {"JointConsensus",
     "While the members change from an old set to a new one, every decision needs a majority of "
     "each."},
    {"CommitBeforeChange",
     "A leader that has committed nothing in its term refuses to change the members."},
    {"CommitBeforeRead",
     "A leader that has committed nothing in its term gives no read its index."},
    {"VerifyBeforeRead",
     "A leader answers a read when a majority has confirmed, since the read came, that it leads."},
    {"LeaderLease",
     "A leader that a majority has just confirmed answers reads for a while without asking."},
    {"Stickiness", "A server that hears its leader heeds no candidate, whatever its term."},
    {"PreVote",
     "A server begins a new term only if a majority has said that it would vote for it."},
    {"ParallelWrite",
     "A leader sends an entry while its own disk still writes it, and counts itself when that is "
     "done."},
    {"CheckQuorum",
     "A leader leaves office when no majority, or not its own disk, has answered for an election "
     "timeout."},
    {"FlowControl",
     "To each follower a leader has only so many messages with entries under way at a time."},
    {"UncommittedLimit",
     "A leader refuses commands when too many of its entries wait to be committed."},
    {"KnownVoters", "A server refuses a joint configuration whose old voters are strangers to it."},
    // The marked lines of the plain Raft.
    {"one-vote-per-term", "A server grants its vote to at most one candidate in each term."},
    {"reject-stale-term", "A server rejects a message whose term is lower than its own."},
    {"consistency-check",
     "A follower rejects AppendEntries unless its log has the entry before the new ones."},
    {"truncate-conflict", "A follower deletes a conflicting entry and every entry after it."},
    {"commit-on-quorum", "A leader commits an entry only when a majority has stored it."},
    {"election-restriction",
     "A voter denies its vote if its own log is more up-to-date than the candidate's."},
    {"commit-current-term", "A leader commits by counting replicas only for entries of its term."},
    {"persist-term", "A server's current term survives a restart."},
    {"persist-vote", "A server's vote survives a restart."},
    {"persist-log", "A server's log survives a restart."},
    {"one-change-at-a-time",
     "A leader rejects a membership change until the previous one is committed."},
    {"commit-before-change",
     "A leader rejects a membership change until it has committed an entry in its term."},
    {"joint-consensus",
     "A change of several servers goes through a joint configuration, which needs both majorities."},
});

}  // namespace

std::string_view rule_text(std::string_view rule) {
  for (const auto& [name, sentence] : sentences) {
    if (name == rule) return sentence;
  }
  return "";
}

}  // namespace raft
