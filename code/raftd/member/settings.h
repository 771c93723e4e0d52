#pragma once
/// @file
/// The configuration of a member, and the time that its driver passes in.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/coordination/admission.h"
#include "raft/node/setup.h"
#include "raft/storage/write_ahead_log.h"
#include "raftd/member/address_book.h"
#include "raftd/store/read_cost.h"
#include "raftd/store/watches.h"

namespace raft::member {

/// How much history automatic compaction keeps. It is off if `period` and `revisions` are both 0.
struct AutoCompaction {
  /// Periodic mode: keep every revision that was the latest one at any moment of this period.
  std::chrono::milliseconds period{0};
  /// Revision mode, if `period` is 0: keep this many revisions before the latest one.
  std::int64_t revisions = 0;
  /// In revision mode, the time between compactions.
  std::chrono::milliseconds revision_interval = std::chrono::minutes(5);
  /// In revision mode, compact sooner if that discards this many revisions. A busy cluster can fill
  /// its quota within one interval.
  std::int64_t max_excess_revisions = 100'000;
};

/// Fixed for one run of a member.
struct Settings {
  AddressBook book = {};  ///< the members that it knew at its first start, including itself
  ServerId me = {};
  bool founder = true;  ///< false if it was added to a running cluster
  std::vector<std::string> client_urls = {};
  std::string http_url = {};
  coordination::Admission::Settings admission = {};

  /// Must differ between runs and between members: request IDs and lease IDs come from it.
  std::uint64_t seed = 1;
  /// Timing, snapshots and limits. The member fills in the identity, the voters and the seed.
  Setup raft = {};
  /// The member fills in the owner and the salt.
  storage::LogSettings log = {};

  std::chrono::microseconds tick = std::chrono::milliseconds(10);  ///< how long one tick is
  std::uint64_t request_timeout = 700;                             ///< in ticks
  std::uint64_t progress_interval = 60'000;  ///< ticks between a watch's progress notifications
  std::uint64_t hash_interval = 0;           ///< ticks between corruption checks; 0: none
  std::chrono::seconds token_ttl{300};       ///< how long an unused simple token stays valid
  /// The longest time between checkpoints of a lease that is not renewed.
  std::chrono::seconds checkpoint_interval{60};

  std::uint64_t quota_bytes = std::uint64_t{2} << 30;
  std::size_t max_request_bytes = std::size_t{3} << 19;
  /// Just under protobuf's limit of 2 GiB.
  std::uint64_t max_response_bytes = (std::uint64_t{2} << 30) - (1 << 20);
  std::size_t max_pending_bytes = std::size_t{256} << 20;  ///< of all writes in flight
  std::size_t max_inline_deletes = 10'000;  ///< a delete of more keys is finished in slices
  /// A read of more index entries becomes a Job.
  std::size_t max_inline_reads = store::max_small_read_entries;
  /// A turn applies no further entry once it has spent this much. Writing one key costs 1, and
  /// member/applier.cpp has the other costs. Must be at least 1.
  std::uint64_t max_apply_cost = 4096;
  AutoCompaction auto_compaction = {};
  /// Applies to the transactions of this member's clients, and never to log entries.
  std::size_t max_txn_ops = 128;
  /// Above this size, further revisions wait for a watch stream's next batch of responses.
  std::size_t max_watch_batch_bytes = 1 << 20;
  store::WatchBufferLimits watch_buffers = {};
  /// How many leases the leader revokes per heartbeat. It checkpoints ten times as many.
  std::size_t max_leases_per_poll = 1000;
  unsigned max_slots = ServerId::highest;  ///< limits the number of members
};

/// The readings of the driver's clocks.
struct Time {
  std::chrono::milliseconds monotonic{0};  ///< since any fixed moment
  std::int64_t unix_seconds = 0;           ///< only for sessions that release 8a6770fb stored
};

}  // namespace raft::member
