#pragma once
/// @file
/// The first user of a cluster. From then on everybody must say who he is.

namespace raft::service {

/// `raftd enable-auth`: makes the user root with a drawn password, and enables users. The password
/// is kept in a file that nobody else can read. Where users are enabled already, nothing is done.
/// @return the program's exit code
int enable_auth_command(int count, char** words);

}  // namespace raft::service
