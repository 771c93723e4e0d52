#pragma once
/// @file
/// Stores a server's DirectoryRecords (coordination/admission.h). The numbers are in the file
/// `incarnations`, and the rest is in the file `starts`, which release 0.9 ignores.
///
///     starts := checksum:u32 version:u8 cluster:u64 incarnation:u64 refused_by:u64
///               own_starts peer_starts                            (coordination/starts.h)

#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <utility>

#include "raft/coordination/admission.h"
#include "raft/directory/incarnations_file.h"
#include "raft/storage/file_disk.h"

namespace raft::net {

using coordination::DirectoryRecords;

/// The file's name.
inline constexpr const char* starts_file = "starts";

/// The server whose records they are.
struct RecordOwner {
  std::uint64_t cluster = 0;
  Incarnations::Member self = {};
  std::uint64_t origin = 0;  ///< for a directory that has none yet; 0: none
  bool new_log = false;      ///< whether any number that the directory has for `self` is obsolete
};

/// Changes nothing, and gives the server a random number if it has none. Starts that were recorded
/// in another cluster, such as before --force-new-cluster, do not count.
std::expected<DirectoryRecords, std::string> read_records(const RecordOwner& owner,
                                                          const storage::DiskReader& root);

/// The files of a running server. It holds the directory's lock.
class RecordFiles {
 public:
  /// Changes nothing.
  static std::expected<std::unique_ptr<RecordFiles>, std::string> open(const RecordOwner& owner,
                                                                       storage::FileDisk root);

  const DirectoryRecords& records() const { return records_; }
  storage::FileDisk& root() { return root_; }
  /// Has a new ID for this start, and refers to this object.
  coordination::Admission::Settings admission_settings();

  /// Stores a number that open() has generated. Call it before the server connects to a peer.
  std::expected<void, std::string> store_own_number();

 private:
  RecordFiles(const RecordOwner& owner, DirectoryRecords records, storage::FileDisk root)
      : owner_(owner), records_(std::move(records)), root_(std::move(root)) {}
  std::expected<void, std::string> store(const DirectoryRecords& next);

  RecordOwner owner_;
  DirectoryRecords records_;
  storage::FileDisk root_;
};

}  // namespace raft::net
