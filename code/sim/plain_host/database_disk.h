#pragma once
/// @file
/// The plain database's disk in the simulator. Unlike the library's (storage/simulated_disk.h), its
/// files grow as they are written.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "analysis/invariants/relabelled_digest.h"
#include "raft/core/random.h"
#include "raft/storage/disk.h"
#include "sim/plain_host/switchable/cluster/disk.h"
#include "sim/simulation/disk_model.h"

namespace raft::plain_host {

/// The program's calls only queue operations. The simulator performs them one at a time, so that
/// the power can fail between any two. A regular value; not thread-safe.
class DatabaseDisk final : public plain_cluster_disk::Disk {
 public:
  std::optional<std::string> read(const std::string& name) override;
  void create(const std::string& name) override;
  void write(const std::string& bytes) override;
  void sync() override;
  void rename(const std::string& name) override;
  void sync_directory() override;

  std::span<const storage::DiskOperation> queued() const { return queued_; }
  /// Performs the first queued operation. If it fails, drops the others and returns the error.
  std::optional<std::string> perform_next(DiskModel& model);

  /// Cuts the power. With `tearing`, any of the unsynced sectors and names may survive.
  void crash(Random* tearing);
  /// Flips one synced bit of the file until repair(). Returns its byte's offset, if there is one.
  std::optional<std::size_t> corrupt(const std::string& name, Random& random);
  void repair();

  std::uint64_t bytes_written() const { return bytes_written_; }
  std::uint64_t syncs() const { return syncs_; }  ///< of files and of the directory
  /// The size of a file in bytes, or 0 if there is none.
  std::size_t size(const std::string& name) const;
  void add_to(RelabelledDigest& digest) const;

 private:
  using FileId = std::size_t;
  struct File {
    std::string bytes = {};
    std::size_t synced = 0;   // this many bytes survive a power failure
    std::size_t written = 0;  // and the program has synced this many, so they are not torn
    std::vector<std::size_t> flipped_bits = {};
  };
  using Names = std::map<std::string, FileId>;
  struct NameChange {
    std::string removed;  // empty for a new file
    std::string added;
    FileId file;
  };

  void queue(storage::DiskWork work);
  std::optional<std::string> perform(const storage::DiskWork& work, DiskModel& model);
  void change_names(NameChange change);
  void forget_unreachable_files();
  static void apply(const NameChange& change, Names& names);

  std::string open_;  // the open file's name, after all queued operations
  std::vector<storage::DiskOperation> queued_;
  std::map<FileId, File> files_;
  Names names_;
  Names durable_names_;
  std::vector<NameChange> unsynced_names_;
  std::uint64_t bytes_written_ = 0;
  std::uint64_t syncs_ = 0;
};

}  // namespace raft::plain_host
