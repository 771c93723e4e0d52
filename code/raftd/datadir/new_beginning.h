#pragma once
/// @file
/// A new cluster that does not begin empty: with the state of a backup, or with what is left of a
/// cluster that has lost its majority.

#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "raftd/datadir/identity.h"
#include "raftd/datadir/member_settings.h"
#include "raftd/security/guarded_store.h"

namespace raft::service {

/// Writes the first snapshot of a member's log, in the member's directory: the cluster has the
/// members of its book, all of which vote, and this state. Each member must begin with the same.
/// @return or why it cannot be written
std::expected<void, std::string> begin_log_with(const security::GuardedStore& state,
                                                const Identity& member,
                                                const std::string& directory);

/// What a member went on with alone.
struct LeftBehind {
  std::vector<std::string> others = {};  ///< their names
  store::Revision revision = 0;  ///< before the bump
  store::Revision bump = 0;
};
/// A member whose cluster has lost its majority for good leaves it, and becomes a new cluster of
/// one. It takes everything that is in its log for decided, since nobody can say any more what was.
/// What the others had and this one had not is lost. If it fails or is interrupted, the member is
/// in either the old cluster or the new one, with all its data, and the call can be repeated.
/// @param settings  with this member alone in the book
/// @param bump      what to add to the revision; none: safe_revision_bump()
/// @return or why it cannot, and what to do about it
std::expected<LeftBehind, std::string> leave_lost_cluster(const MemberSettings& settings,
                                                          std::optional<store::Revision> bump);

}  // namespace raft::service
