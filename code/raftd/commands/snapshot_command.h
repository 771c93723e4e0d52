#pragma once
/// @file
/// `raftd snapshot`: takes a backup of a running cluster, says what is in it, and makes the
/// directories of a new cluster that begins with it.

namespace raft::service {

/// @param program  the name by which the user has run raftd
/// @param words    the first is "snapshot"
/// @return the exit code: 0 done; 1 it cannot be done; 2 bad options
int snapshot_command(const char* program, int count, char** words);

}  // namespace raft::service
