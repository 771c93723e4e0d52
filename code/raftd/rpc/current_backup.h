#pragma once
/// @file
/// What the Snapshot call adds to etcd's: the backup is current, unless the client opts out.

namespace raft::service {

/// With this metadata set to "true", the member sends its own state, which may be stale.
inline constexpr const char* local_backup_key = "raftd-local-backup";

/// The error of a member that cannot confirm with a quorum that its state is current.
inline constexpr const char* backup_not_current =
    "this member cannot confirm that its data is current, because it has no leader or has not "
    "caught up. Save the backup from another member. If the quorum is lost for good, use "
    "'raftd snapshot save --local'";

}  // namespace raft::service
