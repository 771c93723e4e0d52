#pragma once
/// @file
/// Bugs of the write-ahead log: something is wrong between the server and its disk of bytes. Each
/// is a habit (simulation/disk_habit.h), and shows only when the power fails or the disk is
/// damaged.

#include <string>
#include <variant>
#include <vector>

#include "raft/storage/snapshot_file.h"
#include "sim/simulation/disk_habit.h"

namespace raft {

/// What was written to the log is taken for safe. Only a new segment is synced, while it is made.
struct NeverSyncs : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    std::erase_if(operations, [](const storage::DiskOperation& one) {
      const auto* sync = std::get_if<storage::Sync>(&one.work);
      return sync != nullptr && sync->file != storage::unfinished_segment;
    });
  }
};

/// The files are synced, and the directory in which their names stand is not.
struct NamesNotSynced : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    std::erase_if(operations, [](const storage::DiskOperation& one) {
      return std::holds_alternative<storage::SyncDirectory>(one.work);
    });
  }
};

/// The first segment's name is made durable, and those of later ones are not.
struct LaterNamesNotSynced : DiskHabit {
  void ask(storage::DiskOperations& operations) const override;
};

/// A file is called a segment before its header is durable.
struct NamedBeforeSynced : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    std::erase_if(operations, [](const storage::DiskOperation& one) {
      const auto* sync = std::get_if<storage::Sync>(&one.work);
      return sync != nullptr && sync->file == storage::unfinished_segment;
    });
  }
};

/// A sync is begun, and counts as done.
struct AnswersBeforeSync : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    for (storage::DiskOperation& one : operations) {
      if (std::holds_alternative<storage::Sync>(one.work)) one.number = 0;
    }
  }
};

/// After a failed sync the next one is believed.
struct SyncsAgain : DiskHabit {
  bool tries_again(const storage::DiskWork& work, const storage::DiskError& error) const override {
    return error.text.starts_with("not done") ||
           (std::holds_alternative<storage::Sync>(work) && error.text.ends_with("has failed"));
  }
};

/// Nobody looks at the checksums of the last batch: what a power failure left of it is read, and
/// zeros where nothing was left.
struct TornTailTaken : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings& settings) const override;
};

/// What a power failure left of the last write stays on the disk, and the log goes on over it.
struct TornEndStays : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    std::erase_if(operations, [](const storage::DiskOperation& one) {
      const auto* zero = std::get_if<storage::Zero>(&one.work);
      return zero != nullptr && zero->file != storage::unfinished_segment;
    });
  }
};

/// A log that is damaged is cut off where the damage begins, as if it had been torn there.
struct CutAtDamage : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings& settings) const override;
};

/// Recovery trusts whichever files it finds: a missing segment makes the log shorter, or new.
struct LostFilesIgnored : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings& settings) const override;
};

/// Terms are written, and votes are not.
struct TermWithoutVote : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings& settings) const override;
};

/// Term and vote have a file of their own, which is synced together with the next batch of the log.
struct VoteSyncedLater : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings& settings) const override;
};

/// The log on the disk is only appended to: what takes the place of an old end is not written.
struct OldEndStays : DiskHabit {
  void start(storage::SimulatedDisk& disk, const storage::LogSettings& settings) const override;
};

// ---- snapshots: the log is cut, and what should stand in its place is not safe

/// A snapshot gets its name, and the log is cut, before its content is synced.
struct SnapshotNotSynced : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    std::erase_if(operations, [](const storage::DiskOperation& one) {
      const auto* sync = std::get_if<storage::Sync>(&one.work);
      return sync != nullptr && (sync->file == storage::unfinished_snapshot ||
                                 sync->file == storage::arriving_snapshot);
    });
  }
};

/// The log is cut before the snapshot's name is durable.
struct SnapshotNameNotSynced : DiskHabit {
  void ask(storage::DiskOperations& operations) const override;
};

/// A file of the log that is used again keeps its old bytes.
struct OldBytesStay : DiskHabit {
  void ask(storage::DiskOperations& operations) const override {
    std::erase_if(operations, [](const storage::DiskOperation& one) {
      const auto* zero = std::get_if<storage::Zero>(&one.work);
      return zero != nullptr && zero->file == storage::unfinished_segment;
    });
  }
};

}  // namespace raft
