#pragma once
/// @file
/// Known bugs, which show that the simulation finds real faults. Each disables one rule.
///
/// Most rules are statements of code/raftd/member/, code/raft/coordination/ or code/raftd/security/
/// that follow a comment "rule: NAME". They can be disabled only in the library
/// raft-member-switchable (switchable.cmake). The simulation imitates the lack of the other rules
/// around the member's interface.

#include <array>
#include <string_view>

#include "sim/member_sim/guarantee.h"

namespace raft::member_sim {

struct Bug {
  std::string_view name;
  std::string_view rule;
  Guarantee violates;
  std::string_view description;
};

inline constexpr auto known_bugs = std::to_array<Bug>({
    {"removal-loses-quorum", "health-check", Guarantee::quorum_preservation,
     "The leader removes a member without checking that a quorum of the rest is running."},
    {"lease-id-repeats", "random-lease-id", Guarantee::unique_lease_ids,
     "Lease IDs come from a counter in the store, so they repeat after a restore."},
    {"responds-before-applying", "respond-after-apply", Guarantee::apply_before_response,
     "A follower passes on the leader's response to a write that it has not applied yet."},
    {"stale-read", "read-index", Guarantee::strict_serializability,
     "A member serves a linearizable read from its own store, without asking the leader."},
    {"stale-backup", "current-backup", Guarantee::strict_serializability,
     "A member without a leader sends its own store as a backup."},
    {"renewal-outlives-revocation", "revision-before-renewal", Guarantee::lease_status,
     "A renewal's header has the revision at the time of the response, which can follow the "
     "revocation."},
    {"progress-before-start", "progress-waits-for-start", Guarantee::watch_progress,
     "A watch from a future revision reports progress, so its client resumes before that "
     "revision."},
    {"compaction-cancels-watch", "buffer-before-compaction", Guarantee::watch_survival,
     "A compaction cancels watches that were up to date before the member's last batch of "
     "entries."},
    {"waits-for-old-leader", "retry-at-new-leader", Guarantee::availability,
     "A forwarded request, such as a renewal, waits for its timeout although there is a new "
     "leader."},
    {"lease-never-expires", "lease-checkpoints", Guarantee::lease_expiry,
     "Each new leader restarts every lease's timer, so leader changes extend a lease forever."},
    {"forgets-inherited-checkpoint", "inherit-checkpoints", Guarantee::lease_duration,
     "A new leader renews a lease without clearing its predecessor's checkpoint, so the next "
     "leader ends the lease early."},
    {"used-token-expires", "use-renews-token", Guarantee::token_validity,
     "Using a simple token does not renew it."},
    {"compacts-too-early", "keep-retention-period", Guarantee::history_retention,
     "Periodic compaction discards revisions that are younger than the retention period."},
    {"keeps-overwritten-member", "forget-overwritten-members", Guarantee::address_books,
     "A member keeps the address from an overwritten addition, in place of any member with a lower "
     "ID."},
    {"ignores-announced-address", "try-announced-urls", Guarantee::recovery,
     "A member dials only the addresses in its log, so it cannot respond to a leader that has "
     "moved."},
    {"stops-before-removal-commits", "removal-is-committed", Guarantee::membership_results,
     "A member stops as soon as its removal is in a log, although that may never commit."},
    {"revokes-regranted-lease", "skip-regranted-leases", Guarantee::lease_duration,
     "The revocation of an expired lease ends a new lease that has the same ID."},
    {"read-skips-authorization", "authorize-reads", Guarantee::authorization,
     "A read does not check the user's permissions."},
    {"auth-change-fails-request", "retry-after-auth-change", Guarantee::availability,
     "A request fails if users or roles change while it is in flight."},
    {"outage-cancels-watch", "outage-ends-stream", Guarantee::watch_survival,
     "A watch that cannot be created during an outage is canceled, which clients treat as final."},
    {"password-change-cancels-watch", "watch-keeps-credentials", Guarantee::watch_survival,
     "A password change cancels the watches of a client whose certificate is still valid."},
    {"new-login-cancels-watch", "new-login-ends-stream", Guarantee::watch_survival,
     "Enabling authentication or changing a password cancels watches whose client could log in "
     "and resume them."},
    {"watch-outlives-permission", "recheck-watches", Guarantee::authorization,
     "A watch keeps receiving events after its user has lost the permission to read them."},
    {"comparison-skips-authorization", "authorize-comparisons", Guarantee::authorization,
     "A transaction can compare keys that its user may not read."},
    {"renewal-skips-authorization", "authorize-renewals", Guarantee::authorization,
     "A user can renew a lease with keys that it may not write."},
    {"rejected-promotion-commits", "await-promotion", Guarantee::membership_results,
     "The leader rejects a promotion that is still waiting for the learner, and then commits it."},
    {"rejoins-with-empty-disk", "one-start-per-member", Guarantee::membership_results,
     "A member that has lost its disk can join again under its old ID."},
});

/// The rule that the run on this thread lacks, or an empty string.
inline thread_local std::string_view disabled_rule;

inline bool rule_enabled(std::string_view rule) { return rule != disabled_rule; }

}  // namespace raft::member_sim
