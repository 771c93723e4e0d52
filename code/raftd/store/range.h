#pragma once
/// @file
/// How a range of keys is read.

#include <optional>

#include "raftd/store/error.h"
#include "raftd/store/keyspace.h"
#include "raftd/store/requests.h"
#include "raftd/store/response_size.h"
#include "raftd/store/responses.h"

namespace raft::store {

/// Why the state after this revision cannot be read; nothing, if it can.
std::optional<Error> objection_to(Revision revision, const Keyspace& keys);

/// The keys that `range` asks for. Its revision must be readable. In key order, ascending or
/// descending, the cost is that of Keyspace::count() plus the keys up to the limit, including those
/// that a filter rejects. Any other order reads the whole range: O(keys * log limit).
RangeResponse read(const Range& range, const Keyspace& keys);
/// The same, but takes the keys' bytes from `budget`. Returns an empty response as soon as that
/// stops collecting.
RangeResponse read(const Range& range, const Keyspace& keys, ResponseBudget& budget);

/// Whether the range has a bound on the create or mod revision.
bool has_filter(const Range& range);
/// Whether the key is within those bounds.
bool passes_filters(const KeyValue& kv, const Range& range);

}  // namespace raft::store
