#pragma once
/// @file
/// `raftd wal`: finds the log in a member's directory, and hands over to `raft wal`, which is
/// installed beside this program.

namespace raft::service {

/// @param words  beginning with "wal"
/// @return the exit code, if it cannot hand over
int wal_command(int count, char** words);

}  // namespace raft::service
