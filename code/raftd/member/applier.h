#pragma once
/// @file
/// Applies committed entries to the store, and keeps the typed results for the rest of the member.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/log.h"
#include "raftd/member/request.h"
#include "raftd/security/guarded_store.h"

namespace raft::member {

/// What it takes to compute a write's large response on another thread.
struct DeferredResponse {
  store::Store before = {};
  store::Request request = {};
};
/// A proposal from this run of this member was applied.
struct ProposalApplied {
  RequestId id = 0;
  store::Answer answer = {};
  std::shared_ptr<const DeferredResponse> deferred = {};  ///< if set, `answer` lacks its keys
};
/// A lease was granted or revoked.
struct LeaseChanged {
  store::LeaseId id = 0;
};
/// The history was compacted. Watches may still need the events that `before` has.
struct HistoryCompacted {
  store::Store before = {};
};
using ApplyEvent = std::variant<ProposalApplied, LeaseChanged, HistoryCompacted>;

/// RaftNode calls this for each entry that the server has ready. Not thread-safe.
class Applier {
 public:
  /// @param origin  the `origin` in the ProposalId of this member's own proposals
  /// @param max_cost  see Settings::max_apply_cost
  void configure(std::uint64_t origin, const store::ExecuteOptions& options,
                 std::size_t max_inline_reads,
                 std::uint64_t max_cost = std::numeric_limits<std::uint64_t>::max()) {
    origin_ = origin;
    options_ = options;
    max_inline_reads_ = max_inline_reads;
    max_cost_ = max_cost;
  }

  /// False if the entry must wait for the next turn, or for an unfinished delete.
  bool can_apply(const Entry& entry, const security::GuardedStore& state);
  /// Returns an empty string for a command, and nothing for any other entry.
  std::optional<std::string> apply(const Entry& entry, security::GuardedStore& state);

  /// The events since the last call, in log order.
  std::vector<ApplyEvent> take_events() { return std::exchange(events_, {}); }
  /// Ends a turn, and returns whether an entry had to wait in it.
  bool take_stalled() {
    cost_ = 0;
    return std::exchange(stalled_, false);
  }

 private:
  // `own` is null for another member's proposal.
  store::Answer execute(const security::Signed& command, ProposalApplied* own,
                        std::size_t max_operations, security::GuardedStore& state);

  std::uint64_t origin_ = 0;
  store::ExecuteOptions options_;
  std::size_t max_inline_reads_ = 0;
  std::uint64_t max_cost_ = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t cost_ = 0;  // of this turn
  std::vector<ApplyEvent> events_;
  bool stalled_ = false;
};

}  // namespace raft::member
