#include "analysis/invariants/invariant.h"

#include <array>
#include <utility>

#include "analysis/invariants/promise_texts.h"

namespace raft {
namespace {

constexpr std::array<const char*, 11> all_names = {
    "Election Safety",      "Leader Append-Only", "Log Matching",   "Leader Completeness",
    "State Machine Safety", "Term Monotonicity",  "Vote Stability", "Commit Monotonicity",
    "Apply Order",          "Stable Storage",     "Snapshot Safety"};

// Each invariant's statement, and its source in the paper.
constexpr std::array<const char*, 11> clauses = {
    "At most one leader can be elected in a given term (paper 5.2, Figure 3).",
    "A leader only appends to its log. It never overwrites or deletes its entries (paper 5.3, "
    "Figure 3).",
    "If two logs have an entry with the same index and term, they are identical up to that entry "
    "(paper 5.3, Figure 3).",
    "An entry that is committed in one term is in the log of the leader of every higher term "
    "(paper 5.4, Figure 3).",
    "Once a server has applied an entry at some index, no server ever applies a different entry at "
    "that index (paper 5.4.3, Figure 3).",
    "A server's current term never decreases (paper 5.1; Figure 2, currentTerm).",
    "A server votes for at most one candidate in a given term (paper 5.2; Figure 2, votedFor).",
    "A server's commit index never decreases, and committed entries are never truncated (paper "
    "5.3; Figure 2, commitIndex).",
    "A server applies only committed entries, in log order (paper 5.3; Figure 2, lastApplied).",
    "After a restart, a server's term, vote and log are at least as recent as when it last sent a "
    "message (paper 5.1; Figure 2, persistent state).",
    "A snapshot ends at a committed entry. It contains the state and the configuration that result "
    "from applying the log up to that entry (paper 7; Figure 13)."};

// What to check in an implementation that violates the invariant.
constexpr std::array<const char*, 11> likely_mistakes = {
    "Does a server vote only once per term, and persist the vote before it replies? Does a "
    "candidate count each voter once, and only votes for its current term from servers in its "
    "configuration?",
    "Does a leader handle AppendEntries as if it were a follower? A leader that sees a higher term "
    "must step down first.",
    "Does a follower reject AppendEntries unless its log matches prevLogIndex and prevLogTerm? "
    "Does it delete a conflicting entry and every entry after it?",
    "Does a voter compare the candidate's log with its own before it votes (5.4.1)? Does a leader "
    "commit by counting replicas only for entries of its current term (5.4.2)? Is an entry "
    "persisted before it is acknowledged? During a membership change, can there be two disjoint "
    "majorities?",
    "Does a follower limit its commit index to the smaller of leaderCommit and the index of the "
    "last entry that the request covers? Does a leader commit by counting replicas only for "
    "entries of its current term (5.4.2)? Can a candidate win without a committed entry (5.4.1)?",
    "Does a server reject a message with a lower term, or does it adopt that term?",
    "Is votedFor checked before a vote is granted, cleared only when the term increases, and "
    "persisted before the reply is sent?",
    "Can a delayed message lower the commit index? Does a follower truncate its log when there is "
    "no conflict?",
    "Does a follower adopt a leaderCommit that is past the end of its log? Are entries applied "
    "beyond the commit index?",
    "Are the file and its directory synced before a message that depends on them is sent? Is a "
    "failed fsync retried and then trusted? Is corruption mistaken for the end of the log?",
    "Does a snapshot contain only applied state, with the configuration as of its last entry? Does "
    "a follower replace its whole state when it installs one, and discard a log that conflicts "
    "with it? Can it mix chunks of two snapshots?"};

constexpr PromiseTexts<Invariant, 11> texts{all_names, clauses, likely_mistakes};

}  // namespace

std::span<const char* const> invariant_names() { return texts.names; }

std::optional<Invariant> find_invariant(std::string_view name) { return texts.find(name); }

Violation broken(Invariant invariant, ServerId server, std::vector<std::string> facts) {
  return texts.broken(invariant, server, std::move(facts));
}

}  // namespace raft
