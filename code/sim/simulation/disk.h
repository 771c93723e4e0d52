#pragma once
/// @file
/// A disk of values: the term, the vote and the entries themselves, and perhaps a snapshot. What
/// has been written waits in a cache until it is synced; a crash loses the cache, or keeps any part
/// of a write that it interrupted.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "raft/core/log.h"
#include "raft/core/random.h"
#include "raft/core/snapshot.h"
#include "raft/node/effects.h"
#include "sim/simulation/disk_model.h"

namespace raft {

/// What a disk holds, and what it only seems to hold. A regular value.
class Disk {
 public:
  /// What a node has saved, and the state of its snapshot, as bytes.
  struct Contents : Saved {
    std::string state = {};
  };

  DiskModel model;

  /// The driver has made a snapshot, and made sure that it is safe. The log is still whole.
  void keep(const Snapshot& snapshot, const std::string& state) {
    for (Contents* contents : {&cached_, &durable_}) {
      contents->snapshot = snapshot;
      contents->state = state;
    }
  }

  /// Writes into the cache what `save` asks for. `log` is the node's log; `arrived` is the snapshot
  /// that it has taken, if it has.
  void write(const Save& save, const Log& log, const std::optional<SnapshotPiece>& arrived = {}) {
    if (arrived) {
      cached_.snapshot = arrived->snapshot;
      cached_.state = arrived->bytes;
    }
    if (save.snapshot) cached_.log = log;
    starts_anew_ |= save.snapshot;
    cached_.perform(save, log);
    if (save.log_from) {
      unsynced_from_ = std::min(unsynced_from_.value_or(*save.log_from), *save.log_from);
    }
    dirty_ = true;
  }

  /// How long the next sync takes; never: nothing.
  std::optional<VirtualTime> sync_time(Random& random) const {
    if (model.stands_still()) return std::nullopt;
    if (model.lies) return VirtualTime{0};
    return random.between(model.sync_min, model.sync_max);
  }

  /// The cache has reached the disk, unless the disk lies.
  void synced() {
    model.ended_one();
    if (model.lies || !dirty_) return;
    if (starts_anew_) {
      durable_ = cached_;
    } else {
      durable_.perform({cached_.term_and_vote, unsynced_from_}, cached_.log);
    }
    forget_cache();
  }

  /// The power fails: what was not synced is gone, or torn.
  void crash(Random& random) {
    if (model.tears && dirty_) tear(random);
    cached_ = durable_;
    forget_cache();
  }

  const Contents& durable() const { return durable_; }

 private:
  void forget_cache() {
    unsynced_from_.reset();
    starts_anew_ = false;
    dirty_ = false;
  }

  // A snapshot is written as one with the log that starts after it. Otherwise term and vote are one
  // value, which was written or was not. Of the log, nothing was written; or the old end was cut
  // off and some of the new entries followed, in their order. An end that is of a later term than
  // the disk knows of is cut off as well, by whoever reads a log after a crash: it belongs to a
  // write that did not end.
  void tear(Random& random) {
    if (starts_anew_) {
      if (random.between(0, 1) == 1) durable_ = cached_;
      return;
    }
    if (cached_.term_and_vote != durable_.term_and_vote && random.between(0, 1) == 1) {
      durable_.term_and_vote = cached_.term_and_vote;
    }
    if (!unsynced_from_) return;
    const std::span<const Entry> fresh = cached_.log.from(*unsynced_from_);
    const std::uint64_t writes = random.between(0, fresh.size() + 1);
    if (writes == 0) return;
    durable_.log.truncate_from(*unsynced_from_);
    for (const Entry& entry : fresh.first(writes - 1)) {
      if (entry.term <= durable_.term_and_vote.current_term) durable_.log.append(entry);
    }
  }

  Contents cached_;
  Contents durable_;
  std::optional<LogIndex> unsynced_from_;
  bool starts_anew_ = false;  // the log, after a snapshot
  bool dirty_ = false;
};

}  // namespace raft
