#pragma once
/// @file
/// Raises the revision of a store that has lost its latest writes, so that no revision is issued
/// twice and old watches are canceled.

#include <chrono>
#include <expected>
#include <string>

#include "raftd/security/guarded_store.h"

namespace raft::service {

/// The bump that raises `revision` to the microseconds from 1970 to `now`. A cluster issues less
/// than one revision per microsecond, so that exceeds the revisions of every earlier history, even
/// one that began with such a bump. Until the year 2255 it is below 2^53, and so exact in a double.
/// @return or why this clock gives no safe bump, and the remedy
std::expected<store::Revision, std::string> safe_revision_bump(
    store::Revision revision, std::chrono::system_clock::time_point now);

/// Adds `bump` to the revision, and compacts all history. A bump of 0 changes nothing.
/// @return an error if the revision would be too large
std::expected<void, std::string> bump_revision(security::GuardedStore& state, store::Revision bump);

}  // namespace raft::service
