#pragma once
/// @file
/// What can be said of a request by itself, whatever the store holds: whether it may be asked at
/// all. A server asks before it proposes, so that nothing pointless enters the log; the store asks
/// again, since the log is all that it believes.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>

#include "raftd/store/error.h"
#include "raftd/store/requests.h"

namespace raft::store {

/// The default limit on a transaction's comparisons, and on the operations in each branch. A nested
/// transaction has what is left of the limit. Whatever the limit is, none may be deeper than this.
inline constexpr std::size_t most_operations = 128;
/// The limit for a request that a server has already accepted. Servers may have different limits,
/// and the result of a log entry must not depend on them.
inline constexpr std::size_t any_operations = std::numeric_limits<std::size_t>::max();

/// Why the request is refused by any store; nothing, if it is not. A transaction may change a key
/// once at most, whichever branches it takes: there is one change of a key in a revision.
/// O(n log n) in the operations.
std::optional<Error> objection_to(const Request& request);
std::optional<Error> objection_to(const Question& question);
/// The same with another limit than `most_operations`.
std::optional<Error> objection_to(const Request& request, std::size_t max_operations);
std::optional<Error> objection_to(const Question& question, std::size_t max_operations);

/// No branch of it changes anything, so that it needs no entry in the log.
bool only_reads(const Txn& txn);
/// By how much it may make the store larger, in bytes; 0: not at all. A store without space refuses
/// what needs some.
std::uint64_t space_for(const Request& request);

}  // namespace raft::store
