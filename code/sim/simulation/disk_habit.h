#pragma once
/// @file
/// What may come between a whole server and its disk. Between the right ones nothing does.

#include "raft/storage/disk.h"
#include "raft/storage/simulated_disk.h"
#include "raft/storage/write_ahead_log.h"

namespace raft {

/// A way to treat a disk other than the server means it. It remembers nothing.
class DiskHabit {
 public:
  virtual ~DiskHabit() = default;

  /// The server asks for these. Of those that are taken out it hears at once that they have ended
  /// well; what is put in, with the number 0, it does not hear of.
  virtual void ask(storage::DiskOperations&) const {}
  /// An operation has failed: whether it is asked for again, and the server hears nothing of that.
  virtual bool tries_again(const storage::DiskWork&, const storage::DiskError&) const {
    return false;
  }
  /// A server is about to read the disk, and to begin with what it finds.
  virtual void start(storage::SimulatedDisk&, const storage::LogSettings&) const {}
};

}  // namespace raft
