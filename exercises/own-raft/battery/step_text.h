#pragma once
/// @file
/// A server's state, inputs and messages in a report, with the names of the protocol.

#include <string>

#include "sim/simulation/input.h"
#include "stranger.h"

namespace raft {

/// For example, "index 3, term 2".
std::string position_text(LogPosition position);
/// For example, "follower in term 2, voted for S1, log ends at (index 3, term 2), commit index 1".
std::string state_text(RoleName role, const TermAndVote& term_and_vote, LogPosition last,
                       LogIndex commit_index);
/// The same, and where the log starts if it has been compacted.
std::string state_text(const Figure2& state);
/// For example, ", log compacted up to index 3"; empty for a log that starts at index 1.
std::string compaction_text(const Log& log);
/// For example, "RequestVoteReply (term 2, voteGranted true)".
std::string message_text(const Figure2Message& message);
std::string message_text(const ReadMessage& message);
std::string message_text(const PreVoteMessage& message);
/// For example, "lastIncludedIndex 9, lastIncludedTerm 2".
std::string snapshot_text(const Snapshot& snapshot);
/// For example, "propose (2 commands)". Null stands for a read or a new snapshot.
std::string input_text(const Input* input);

}  // namespace raft
