#pragma once
/// @file
/// Counts what runs have exercised. A check proves nothing if its counter stays at zero.

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace raft::member_sim {

inline constexpr auto counter_names = std::to_array<std::string_view>({
    "writes acknowledged",
    "writes rejected",
    "ambiguous writes applied",
    "ambiguous writes",
    "writes retried after an auth change",
    "requests canceled",
    "requests timed out",
    "requests without a leader",
    "requests over a limit",
    "invalid requests",
    "linearizable reads",
    "serializable reads",
    "stale serializable reads",
    "reads of past revisions",
    "reads of compacted revisions",
    "reads denied",
    "writes denied",
    "requests with a limited role allowed",
    "hashes compared",
    "compactions",
    "periodic compactions",
    "compactions by revision",
    "NOSPACE alarms",
    "watch events",
    "watches resumed",
    "watches from the past",
    "watches from the future",
    "watches canceled",
    "watches compacted",
    "watches over a buffer limit",
    "watches denied",
    "watches that lost their permission",
    "watch streams ended by an outage",
    "watch streams ended for a login",
    "watch fragments",
    "watch events older than a compaction",
    "progress notifications",
    "streams that lost their leader",
    "leases granted",
    "leases renewed",
    "leases revoked",
    "lease IDs granted again",
    "leases expired",
    "lease checkpoints",
    "renewals of missing leases",
    "renewals denied",
    "time-to-live queries",
    "locks acquired",
    "locks lost while waiting",
    "lock waits canceled",
    "election leaders observed",
    "logins",
    "token uses",
    "tokens expired",
    "expired tokens rejected",
    "members added",
    "members joined",
    "members promoted",
    "members removed",
    "members moved",
    "leaders removed",
    "membership changes overwritten",
    "address books checked",
    "changes rejected as unhealthy",
    "promotions rejected",
    "additions without a free slot",
    "slots reused",
    "empty disks rejected",
    "leader transfers",
    "backups",
    "restores",
    "leader changes",
    "snapshots taken",
    "snapshots installed",
    "turns with a delete backlog",
    "background jobs",
    "messages delivered",
    "messages lost",
    "messages without a route",
    "messages duplicated",
    "messages delayed",
    "crashes",
    "power failures",
    "pauses",
    "links cut",
    "messages over one-way links",
    "slow or stuck disks",
    "disk errors",
    "clock changes",
});

/// One of `counter_names`. Any other name fails to compile.
struct Counter {
  consteval Counter(const char* name) {
    while (counter_names.at(index) != name) ++index;
  }

  std::size_t index = 0;
};

/// A count for each of `counter_names`.
struct Coverage {
  std::array<std::uint64_t, counter_names.size()> counts = {};

  std::uint64_t& operator[](Counter counter) { return counts[counter.index]; }
  std::uint64_t operator[](Counter counter) const { return counts[counter.index]; }
  void add(const Coverage& other) {
    for (std::size_t i = 0; i < counts.size(); ++i) counts[i] += other.counts[i];
  }
  friend bool operator==(const Coverage&, const Coverage&) = default;
};

}  // namespace raft::member_sim
