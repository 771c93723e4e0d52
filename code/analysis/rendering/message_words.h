#pragma once
/// @file
/// What a message says, in words: in a sentence, and in the few characters of a label. Each message
/// has both here, or its name will do for a label; of one without a sentence nobody can tell.

#include <string>

#include "raft/node/messages.h"

namespace raft {

/// The contents, without a verb: "last log entry #4 of term 2", "granted", "heartbeat after #4 of
/// ...".
std::string said_by(const RequestVote& body);
std::string said_by(const RequestVoteReply& body);
std::string said_by(const AppendEntries& body);
std::string said_by(const AppendEntriesReply& body);
std::string said_by(const InstallSnapshot& body);
std::string said_by(const InstallSnapshotReply& body);
std::string said_by(const VerifyLeader& body);
std::string said_by(const VerifyLeaderReply& body);
std::string said_by(const ReadIndex& body);
std::string said_by(const ReadIndexReply& body);
std::string said_by(const RequestPreVote& body);
std::string said_by(const RequestPreVoteReply& body);
std::string said_by(const TimeoutNow& body);

/// The whole message as a label: its name, if no shorter words are known.
template <class M>
std::string label_of(const M&) {
  return std::string(M::traits.name);
}
/// "vote granted"
std::string label_of(const RequestVoteReply& body);
/// "append x=1", "append 3 entries", "heartbeat"
std::string label_of(const AppendEntries& body);
/// "accepted #3", "rejected #4"
std::string label_of(const AppendEntriesReply& body);
/// "snapshot #5, 0 of 210 bytes"
std::string label_of(const InstallSnapshot& body);
/// "has 64 bytes"
std::string label_of(const InstallSnapshotReply& body);
/// "leader check"
std::string label_of(const VerifyLeader& body);
/// "confirmed", "rejected"
std::string label_of(const VerifyLeaderReply& body);
/// "ReadIndex"
std::string label_of(const ReadIndex& body);
/// "read index #5", "rejected"
std::string label_of(const ReadIndexReply& body);
/// "pre-vote granted"
std::string label_of(const RequestPreVoteReply& body);

}  // namespace raft
