#pragma once
/// @file
/// The guarantees that a simulation checks. Those that demand progress count only healthy time, in
/// which one leader has a quorum that no fault affects.

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace raft::member_sim {

enum class Guarantee : std::uint8_t {
  /// A write returns the model's result for its position in the log. A read returns the model's
  /// keys at its revision. A linearizable read or a backup includes every write that was applied
  /// before it was sent. An invalid request is rejected.
  strict_serializability,
  /// An acknowledged write is applied once. A write with a definite error has no effect. A write
  /// that times out or is canceled is applied at most once.
  exactly_once,
  /// A member responds only with revisions and results that it has applied.
  apply_before_response,
  /// The revisions that one member shows never decrease, even across restarts. Status and hash
  /// requests are exempt.
  monotonic_revisions,
  /// A watch receives each matching event once, in order and in whole revisions, also after it
  /// resumes at another member.
  watch_delivery,
  /// A progress notification follows all earlier events, and never makes a client resume before its
  /// start revision.
  watch_progress,
  /// No outage cancels a watch: at most its stream ends, and the client resumes. A watch ends only
  /// if its user lacks permission, or after a compaction if its events were gone when it started,
  /// its member skipped them with a snapshot, or they exceed the member's buffers.
  watch_survival,
  /// Automatic compaction keeps the configured period or number of revisions, allowing for clock
  /// drift.
  history_retention,
  /// Automatic compaction discards older revisions after enough healthy time.
  bounded_history,
  /// A lease lasts for its TTL from the sending of each acknowledged grant or renewal, allowing for
  /// clock drift.
  lease_duration,
  /// An idle lease expires after enough healthy time, even if the leader changes every few seconds.
  /// A renewal without permission does not count.
  lease_expiry,
  /// Renewals and TTL queries agree with the model. A successful renewal has a revision from before
  /// the lease's revocation.
  lease_status,
  /// Members never choose the same lease ID twice, even across a restore.
  unique_lease_ids,
  /// A client gets a lock only while its key is the oldest in the queue, so fencing tokens
  /// increase.
  mutual_exclusion,
  /// An observer receives every leader and proclamation in order, unless a compaction has removed
  /// them.
  election_order,
  /// A simple token lasts for its TTL from the login, and from each use in healthy time.
  token_validity,
  /// An unused token expires.
  token_expiry,
  /// Each request is allowed or denied as the model would at some time while it was in flight: a
  /// read at its revision, and a write at its position in the log. A denied write has no effect. A
  /// watch receives no event that was written after its user had lost the permission.
  authorization,
  /// A membership change does not leave the running members without a quorum.
  quorum_preservation,
  /// An acknowledged membership change has committed, and a rejected one never does. A member
  /// stops only after its removal has committed, and cannot join again with an empty disk.
  membership_results,
  /// A member that has caught up has the committed ID and URLs for each slot, and no member whose
  /// addition was overwritten.
  address_books,
  /// No request times out after 2.5 seconds of healthy time at its member. Leadership transfers are
  /// exempt. So are a write whose member has installed a snapshot that may contain it, and a
  /// membership change whose caller has lost the permission. A change of users or roles does not
  /// make a request fail with an old auth revision, unless there are eight in a row.
  availability,
  /// After the last fault, all requests finish, all watches and members catch up, new voters are
  /// promoted, and removed members stop if they know the address of any remaining member.
  recovery,
  /// All members apply the same commands and reach the model's state. Their hashes match, and none
  /// raises the CORRUPT alarm.
  identical_state,
  /// Each callback runs once, watch streams respect flow control, and a member without input runs
  /// out of work.
  driver_contract,
};

/// In the order of Guarantee.
inline constexpr auto guarantee_names = std::to_array<std::string_view>({
    "Strict serializability",
    "Exactly-once writes",
    "Apply before response",
    "Monotonic revisions",
    "Watch delivery",
    "Watch progress",
    "Watch survival",
    "History retention",
    "Bounded history",
    "Lease duration",
    "Lease expiry",
    "Lease status",
    "Unique lease IDs",
    "Mutual exclusion",
    "Election order",
    "Token validity",
    "Token expiry",
    "Authorization",
    "Quorum preservation",
    "Membership results",
    "Address books",
    "Availability",
    "Recovery",
    "Identical state",
    "Driver contract",
});

constexpr std::string_view name_of(Guarantee guarantee) {
  return guarantee_names.at(static_cast<std::size_t>(guarantee));
}

}  // namespace raft::member_sim
