#pragma once
/// @file
/// An operator's mistakes with directories, in any order of starts and with delayed messages.

#include <cstdint>

#include "raft/replica_sim/directory_run.h"
#include "sim/member_sim/report.h"

namespace raft::replica_sim {

enum class Mistake : std::uint8_t {
  /// Founders start over with new directories while one has not started. The cluster must form.
  before_founding,
  /// Any servers but one lose their directories, again and again, during a plan's faults.
  lost_directories,
  /// The same in a cluster that release 0.9 founded, just as its other founders first start.
  late_founders,
  /// One server starts from old copies during a plan's faults. All peers have met a later start.
  old_copies,
  /// It starts from an old copy, together with peers that have missed its later start.
  old_copy_and_absent_peers,
  /// Those peers return, and only learn of that start from the others, which then go down.
  old_copy_known_by_hearsay,
  /// The copy is from the server's last run, and only the leader of that time knows better.
  recent_copy,
  /// The same for a copy of the leader, which has acknowledged nothing.
  recent_copy_of_leader,
  /// No running peer knows better. Two histories can arise, but they must never mix.
  old_copy_without_witness,
  /// The cluster is rebuilt, and one machine returns with its directory of the earlier cluster.
  forgotten_machine,
};

/// Checks that no acknowledged write is lost, that the wrong directory serves nothing, that no
/// server with the right one is stopped, and that all work again with their right directories.
member_sim::Report run_with_mistake(Program program, Mistake mistake, std::uint64_t seed,
                                    bool record = false);

}  // namespace raft::replica_sim
