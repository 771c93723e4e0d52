#pragma once
/// @file
/// A directory of files whose process dies, or whose machine loses its power.
///
/// A process that ends with `_exit` loses what stands in its memory and nothing else: what it wrote
/// stands in the system's page cache, synced or not, and the next process finds it there. So dying
/// alone shows whether a server writes before it answers, and whether it comes back from any point;
/// it cannot show whether it syncs before it answers.
///
/// For that the disk keeps what is not synced in the process's own memory, and gives it to the
/// files with the sync. Then death takes it, as a power failure takes the page cache: each sector
/// and each name for itself may have reached the disk, or not (storage/disk.h).

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/random.h"
#include "raft/storage/disk.h"
#include "raft/storage/file_disk.h"

namespace raft::killed {

/// Where what is not synced stands: so that the death of the process leaves it, or takes it.
enum class Unsynced { in_the_system, in_this_process };

class MortalDisk {
 public:
  MortalDisk(storage::FileDisk files, Unsynced unsynced)
      : files_(std::move(files)), unsynced_(unsynced) {}

  /// What a server reads when it starts: there is nothing yet that is not synced.
  const storage::FileDisk& files() const { return files_; }

  storage::DiskCompletion perform(const storage::DiskOperation& operation);
  /// Death comes in the middle of this operation: a part of it is done.
  void perform_in_part(const storage::DiskOperation& operation, Random& random);
  /// What is not synced is lost, or a part of it, or nothing. The disk must not be used afterwards.
  void die(Random& random);

 private:
  using Done = std::expected<void, storage::DiskError>;

  // A file as the process sees it.
  struct File {
    std::string name = {};                     // empty: it has none any more
    std::optional<std::string> on_disk = {};   // its name as far as it is durable
    std::uint64_t size = 0;                    // if it is new
    std::vector<storage::Write> synced = {};   // while no name of it is durable
    std::vector<storage::Write> written = {};  // and not synced
  };
  struct NameChange {
    std::size_t file = 0;                   // its place in changed_
    std::optional<std::string> added = {};  // none: it is removed
  };

  Done delay(const storage::Create& work);
  Done delay(const storage::Write& work);
  Done delay(const storage::Zero& work);
  Done delay(const storage::Sync& work);
  Done delay(const storage::Rename& work);
  Done delay(const storage::Remove& work);
  Done delay(const storage::SyncDirectory& work);
  Done delay(const storage::Read& work);

  std::size_t place_of(const std::string& name);
  Done now(storage::DiskWork work);
  Done now(const std::vector<storage::Write>& writes, const std::string& name);
  Done make_durable(const NameChange& change);

  storage::FileDisk files_;
  Unsynced unsynced_;
  std::vector<File> changed_;
  std::vector<NameChange> names_;  // since the last sync of the directory
};

}  // namespace raft::killed
