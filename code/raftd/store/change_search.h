#pragma once
/// @file
/// Finds the changes of a range of keys, for a watch.

#include <functional>
#include <string_view>

#include "raftd/store/change.h"
#include "raftd/store/key_value.h"
#include "raftd/store/keyspace.h"

namespace raft::store {

/// Calls `visit` with each change of the range from revision `first` on, in history order, until it
/// returns false. `first` must not be compacted. The search uses the history or the index,
/// whichever has less to skip, so a watch of a few keys does not pay for changes to all the others.
void visit_changes(const Keyspace& keys, const KeyRange& range, Revision first,
                   const std::function<bool(const Change&)>& visit);

/// The first change of the run whose key is not before `key`, or the run's last change if there is
/// none. The run must be complete and not compacted. O(log n * log n).
Keyspace::History::Iterator search_run(const Keyspace& keys, SortedRun run, std::string_view key);

}  // namespace raft::store
