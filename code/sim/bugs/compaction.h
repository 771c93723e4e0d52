#pragma once
/// @file
/// Bugs of snapshots: what one says of itself, and what a follower keeps that takes one. Each
/// replaces Compaction (paper section 7 and Figure 13).

#include "raft/compaction/compaction.h"

namespace raft {

/// A snapshot names the members of today, although an entry behind its end has brought them.
struct NamesTodaysMembers : Compaction {
  using Compaction::Compaction;

  Snapshot describe(LogIndex last, const auto& node) const {
    Snapshot described = Compaction::describe(last, node);
    described.members = encode(node.members());
    return described;
  }
};

/// A snapshot names the term of today, and not that of its last entry.
struct NamesTodaysTerm : Compaction {
  using Compaction::Compaction;

  Snapshot describe(LogIndex last, const auto& node) const {
    Snapshot described = Compaction::describe(last, node);
    described.last.term = node.term_and_vote.current_term;
    return described;
  }
};

/// A log that conflicts with the end of a snapshot stays as it is when that is installed.
struct KeepsLogUnderSnapshot : Compaction {
  using Compaction::Compaction;
  using Compaction::on;

  void on(const Current<InstallSnapshot>& request, auto& node) {
    const Log before = node.log;
    Compaction::on(request, node);
    if (!log_is_another || !before.contains(snapshot.last.index)) return;
    node.log = before;
    log_is_another = false;
  }
};

/// Members whose entry had a higher index than that of the snapshot's members stay in force.
struct KeepsLostMembers : Compaction {
  using Compaction::Compaction;
  using Compaction::on;

  void on(const Current<InstallSnapshot>& request, auto& node) {
    const InForce before = node.configurations.back();
    Compaction::on(request, node);
    if (!log_is_another || before.since <= node.configurations.back().since) return;
    node.configurations.push_back(before);
    node.adopt(node);
  }
};

/// Whatever a snapshot brings takes the place of the whole log, also of one that goes further.
struct SnapshotEndsLog : Compaction {
  using Compaction::Compaction;
  using Compaction::on;

  void on(const Current<InstallSnapshot>& request, auto& node) {
    const LogPosition last = request.message.snapshot->last;
    if (node.leads() || !node.log.holds(last)) return Compaction::on(request, node);
    node.obey(request.from, node);
    if (!keep(request.message, node)) return;
    node.log.reset(last);
    log_is_another = true;
  }
};

}  // namespace raft
