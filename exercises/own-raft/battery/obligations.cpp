#include "obligations.h"

#include <iterator>

namespace raft {
namespace {

// In the order of the enumeration.
constexpr ObligationText obligation_texts[] = {
    {"Report your state", 1, 2,
     "The grader knows a server's role, currentTerm and votedFor only from its state. Include "
     "state in every reply that changes one of them (in C++, update the struct that state() "
     "returns).",
     "Server state"},
    {"Well-formed messages", 1, 2,
     "The simulator drops a message that no correct server could have sent.", "Messages"},
    {"Send the current term", 1, 2, "Every request and reply carries its sender's current term.",
     "Stale terms"},
    {"Adopt a higher term", 2, 2,
     "A server that sees a higher term in any request or reply makes it its current term.",
     "Stale terms"},
    {"Step down", 2, 2,
     "A server becomes a follower when it sees a higher term, or an AppendEntries from the leader "
     "of its own term.",
     "Stale terms"},
    {"Reject stale terms", 2, 2,
     "A server rejects a request with a lower term, and ignores a reply with a lower term.",
     "Stale terms"},
    {"New term, new vote", 2, 2, "A server clears its vote when it adopts a higher term.",
     "One vote per term"},
    {"One vote per term", 1, 2,
     "A server records each vote that it grants, and keeps it until the term changes.",
     "One vote per term"},
    {"Starting an election", 1, 2,
     "To start an election, a server increments its term, becomes a candidate and votes for "
     "itself.",
     "Starting an election"},
    {"Win with a majority", 1, 2,
     "A candidate becomes leader only with votes that a majority of the voters granted in this "
     "term.",
     "Counting votes"},
    {"Election restriction", 5, 4,
     "A RequestVote names the candidate's last entry. A server grants its vote only if that is at "
     "least as up-to-date as its own last entry: compare the terms, then the indexes.",
     "The election restriction"},
    {"Persist the term and vote", 2, 4,
     "A server saves its term and vote before it sends a message that depends on them.",
     "Persist before sending"},
    {"Persist the log", 5, 4,
     "A server saves entries before it acknowledges them or counts its own copy. A save must "
     "start at the lowest index that changed.",
     "Persist before sending"},
    {"Restore the term and vote", 2, 4, "A server restarts with the term and vote that it saved.",
     "Persistent and volatile state"},
    {"Restore the log", 5, 4,
     "A server restarts with the log that it saved. Its commit index starts at 0, or at the end of "
     "its snapshot, because saved entries may be uncommitted.",
     "Persistent and volatile state"},
    {"Only the leader appends", 4, 3,
     "Only a leader creates entries and sends AppendEntries. A new entry has the leader's current "
     "term.",
     "Log entries"},
    {"Send what the log contains", 4, 3,
     "An AppendEntries carries consecutive entries of the leader's log, the index and term of the "
     "entry just before them, and no more than the leader's commit index.",
     "AppendEntries"},
    {"Consistency check", 4, 3,
     "A follower rejects an AppendEntries, even an empty one, unless its log has an entry with "
     "index prevLogIndex and term prevLogTerm.",
     "The consistency check"},
    {"Truncate only on a conflict", 4, 3,
     "A server deletes entries only from the first one that conflicts with the leader's: same "
     "index, different term. A delayed request must not shorten the log.",
     "Truncation and late messages"},
    {"Store the leader's entries", 4, 3,
     "A follower deletes a conflicting entry and all that follow it, and then appends only the "
     "entries that it doesn't have.",
     "Truncation and late messages"},
    {"Acknowledge only what matches", 4, 3,
     "In a successful reply, matchIndex is the last index that the request covered. Later "
     "entries in the follower's log may differ from the leader's.",
     "Tracking followers: next_index and match_index"},
    {"Follower's commit index", 4, 3,
     "A follower commits up to the smaller of leaderCommit and the last index that an accepted "
     "request covered.",
     "The follower's commit index"},
    {"Commit on a majority", 4, 3,
     "A leader commits an entry only when a majority of the voters have acknowledged it in this "
     "term.",
     "The leader's commit index"},
    {"Commit only the current term", 12, 4,
     "A leader counts replicas only for an entry of its current term. Earlier entries are "
     "committed along with it.",
     "The commit check"},
    {"Commit index never decreases", 4, 3,
     "A delayed request or a new leader may carry a lower commit index. A server keeps its own.",
     "The follower's commit index"},
    {"Apply in order", 4, 3,
     "A server applies each committed entry once, in log order, and no other entry.",
     "Applying entries"},
    {"One change at a time", 15, 5,
     "A leader appends a configuration only when the previous one is committed.",
     "One change at a time"},
    {"Answer a proposal", 4, 3,
     "A leader that appends a proposal accepts it, and names the indexes of its entries. The "
     "client gets its response when they are applied.",
     "Log entries"},
    {"Compaction keeps later entries", 17, 8,
     "A server discards only the entries that its snapshot covers. It keeps the later ones, and "
     "the index and term of the last one that it discarded.",
     "Taking a snapshot"},
    {"Compact the log on disk", 17, 8,
     "A server that discards entries sets save.snapshot. Otherwise its saved log grows forever.",
     "Saving and recovering"},
    {"Restart from the snapshot", 17, 8,
     "A snapshot is committed and applied, so after a restart, commitIndex starts at its "
     "lastIncludedIndex.",
     "Saving and recovering"},
    {"Install the whole snapshot", 18, 8,
     "A snapshot that a follower installs replaces its store, and its whole log unless that "
     "contains the snapshot's last entry. Everything up to lastIncludedIndex is then committed "
     "and applied.",
     "Installing a snapshot"},
    {"Persist the snapshot", 18, 8,
     "A follower that is missing a snapshot's last entry installs and saves the snapshot before "
     "it acknowledges it.",
     "Installing a snapshot"},
    {"Acknowledge only the snapshot", 18, 8,
     "The reply to InstallSnapshot has matchIndex equal to lastIncludedIndex. Later entries in "
     "the follower's log may differ from the leader's.",
     "Installing a snapshot"},
    {"Keep the entries after a snapshot", 19, 8,
     "If a follower's log contains a snapshot's last entry, it keeps the entries that follow. It "
     "may have acknowledged them, and the leader may have committed them.",
     "Installing a snapshot"},
    {"Ignore an old snapshot", 19, 8,
     "A delayed snapshot that is older than the follower's own changes nothing. The follower only "
     "acknowledges it.",
     "Installing a snapshot"},
    {"Apply each command once", 21, 9,
     "A server applies a command whose number is higher than the latest of its session, and skips "
     "a command that it has applied before.",
     "Sessions"},
    {"Return the original result", 21, 9,
     "A server returns the result of applying a new command, and stores it. A retry of that "
     "command gets the same result.",
     "Sessions"},
    {"Confirm leadership before a read", 22, 9,
     "Only a leader serves a read, and only after a majority has replied in its term to a round "
     "that it started after the read arrived. A lease is not enough, because scenarios force "
     "elections while the clocks stand still.",
     "Confirming leadership"},
    {"Read index", 22, 9,
     "readIndex is at least the leader's commitIndex from when the read arrived. To reject a "
     "read, respond with no index (null), not with 0.",
     "ReadIndex reads"},
    {"Commit before serving reads", 22, 9,
     "A new leader doesn't know which of its entries are committed. Its commitIndex is a safe "
     "read index only once an entry of its own term is committed.",
     "A new leader's commit index"},
    {"A pre-vote is not binding", 23, 10,
     "Requesting or granting a pre-vote records no vote and starts no term. If RequestPreVote "
     "carries the next term, a server adopts that term neither from the request nor from a reply "
     "that grants it.",
     "Pre-vote"},
    {"A pre-vote checks the log", 23, 10,
     "A RequestPreVote names its sender's last entry. A server grants it only if that is at least "
     "as up-to-date as its own last entry.",
     "Answering and counting"},
    {"Win the pre-vote first", 23, 10,
     "When its own timer expires after term 0, a server increments its term only once a majority "
     "has granted it a pre-vote. That goes for a candidate too.",
     "Pre-vote"},
    {"Election timer", 1, 2,
     "A server restarts its election timer when it starts an election, grants a vote, or receives "
     "an AppendEntries from the current leader. A leader that steps down restarts it too, unless "
     "it has kept that timer running. When the timer expires, a server starts an election unless "
     "it is the leader. To restart it, set wakeAt to now plus a timeout. Each wake uses up that "
     "request (in C++, count Tick inputs).",
     "Split votes and randomized timeouts"},
    {"Heartbeats", 1, 2,
     "A leader sends AppendEntries at least once per heartbeat interval. Set wakeAt to now plus "
     "that interval when it wins, and again after each wake (in C++, count Tick inputs).",
     "Heartbeats"},
    {"Reply to requests", 2, 2,
     "A server replies to an AppendEntries even when it rejects it, so that the sender can step "
     "down or back up.",
     "Stale terms"},
    {"Grant the vote", 1, 2,
     "A server grants its vote if it hasn't voted for another candidate in this term and the "
     "candidate's log is at least as up-to-date as its own.",
     "One vote per term"},
    {"Become leader", 1, 2,
     "A candidate becomes leader as soon as it has a majority of the votes, counting its own.",
     "Counting votes"},
    {"No-op entry", 5, 4, "A new leader appends a no-op entry in the step in which it wins.",
     "The no-op entry"},
    {"Accept matching entries", 4, 3,
     "A follower accepts a request that passes the consistency check, and replies with the last "
     "index that the request covered.",
     "The consistency check"},
    {"Advance the commit index", 4, 3,
     "A leader commits an entry of its term once a majority stores it, counting its own copy. A "
     "follower takes the commit index from every request that it accepts, even an empty one.",
     "Committing and applying"},
    {"Randomized timeouts", 1, 2,
     "Servers with equal timeouts split the vote every time. Give each server its own random "
     "number generator, seeded with that server's seed, and draw a new timeout for each election.",
     "Split votes and randomized timeouts"},
    {"Contact every voter", 1, 2,
     "A candidate sends RequestVote, and a leader sends AppendEntries, to every other voter.",
     "Starting an election"},
    {"Forced elections", 1, 10,
     "The scenarios need a forced electionTimeout to start a real election at once, without a "
     "pre-vote. If your servers ignore RequestVote while they have a leader, set transfer in the "
     "requests of such an election, and never ignore those.",
     "Leadership transfer"},
    {"Send the no-op at once", 4, 4,
     "The scenarios need a new leader to send its no-op to every follower in the step in which it "
     "wins. Set nextIndex before you append the no-op, so that the first AppendEntries carries "
     "it.",
     "The no-op entry"},
    {"Send a proposal at once", 4, 3,
     "The scenarios need a leader to send new entries in the step that accepts them, not with the "
     "next heartbeat. It may skip a follower whose reply it is waiting for.",
     "AppendEntries"},
    {"Back up after a rejection", 5, 3,
     "When a follower rejects an AppendEntries, the leader lowers its nextIndex and tries again.",
     "Repairing a follower's log"},
    {"Use the latest configuration", 15, 5,
     "A server uses the latest configuration in its log, whether or not it is committed.",
     "When a configuration takes effect"},
    {"Serve until the removal is committed", 15, 5,
     "A server that is being removed keeps leading, or starting elections, until it knows that "
     "its removal is committed. It may be the only server that can win.",
     "Removing the leader"},
    {"Step down after the removal", 15, 5,
     "A leader that is not in its latest configuration steps down once that configuration is "
     "committed. Its heartbeats would keep the voters from electing a leader.",
     "Removing the leader"},
    {"Discard what a snapshot covers", 17, 8,
     "When the store has taken a snapshot, the server discards the entries that it covers, and "
     "sets save.snapshot to discard them on disk too.",
     "Taking a snapshot"},
    {"Accept a request that starts in the snapshot", 17, 8,
     "The entries that a snapshot covers are committed, so they match the leader's. If "
     "prevLogIndex is among them, a follower skips them and accepts the rest, or replies in "
     "another way that moves the leader's nextIndex forward.",
     "Requests that name a discarded entry"},
    {"Send the snapshot", 18, 8,
     "When a follower needs entries that the leader has discarded, the leader sends "
     "InstallSnapshot, and sends it again if it is lost.",
     "Sending a snapshot"},
    {"Acknowledge a snapshot", 18, 8,
     "A follower responds to its leader's snapshot with a successful AppendEntriesReply whose "
     "matchIndex is lastIncludedIndex, even if it already has those entries.",
     "Installing a snapshot"},
    {"Use the snapshot's configuration", 20, 8,
     "If its log has no configuration entry, a server uses the configuration in its snapshot: "
     "after compacting, after a restart, and after installing the leader's.",
     "Snapshot metadata"},
    {"Don't confirm a stale round", 22, 9,
     "A server doesn't echo the round of a VerifyLeader with a lower term. The reply carries the "
     "current term, so a sender that has been elected again could count it for a new read.",
     "Confirming leadership"},
    {"Count only fresh replies", 22, 9,
     "An AppendEntriesReply doesn't identify its request, so it may be older than the read. "
     "Confirm leadership with VerifyLeader and its round.",
     "Confirming leadership"},
    {"Respond to reads", 22, 9,
     "A follower echoes the round of its leader's VerifyLeader. The leader responds to a read "
     "once a majority has done so and an entry of its term is committed.",
     "Serving reads"},
    {"Protect a working leader", 23, 10,
     "A server doesn't grant a pre-vote while it is the leader, or within electionTimeoutMin of a "
     "message from the leader. Such a message also ends its own pre-vote.",
     "Leader stickiness"},
    {"Grant the pre-vote", 1, 10,
     "A server that has had no message from a leader for electionTimeoutMin grants a pre-vote if "
     "the sender's log is at least as up-to-date as its own. It does so even if it has voted, is "
     "not a voter, or has not timed out itself.",
     "Answering and counting"},
    {"Keep leading with a majority", 1, 10,
     "A leader steps down in its own term only if a majority, counting itself, hasn't responded "
     "for an election timeout. A rejection counts as a response.",
     "Check-quorum"},
    {"Check-quorum", 24, 10,
     "A leader steps down if a majority hasn't responded within an election timeout.",
     "Check-quorum"},
};
static_assert(std::size(obligation_texts) == obligation_count);

}  // namespace

const ObligationText& obligation_text(Obligation rule) {
  return obligation_texts[static_cast<unsigned>(rule)];
}

}  // namespace raft
