#pragma once
/// @file
/// A backup: the state of a store in a file of its own, with which another cluster can begin.
///
///     file := "raft-bak" version:u32 size:u64 state zeros digest      size: of the state, in bytes
///
/// The state is the image of security/guarded_image.h. The digest is the SHA-256 of all before it,
/// which fills sectors of 512 bytes; by a size like this, etcd's programs know a backup that is
/// whole.

#include <cstdint>
#include <expected>
#include <string>

#include "raftd/security/guarded_image.h"
#include "raftd/security/guarded_store.h"

namespace raft::service {

/// The bytes of a backup, but for the digest, while writes go on. Belongs to the store's thread.
class BackupBytes {
 public:
  explicit BackupBytes(const security::GuardedStore& state);

  /// How many are still to come.
  std::uint64_t left() const { return header_.size() + image_.size() + zeros_; }
  /// The next ones, mostly so many; empty when all are out.
  std::string next(std::uint64_t about);

 private:
  ImageOf<security::GuardedStore> image_;
  std::string header_;
  std::uint64_t zeros_;
};

/// A backup that was read.
struct Backup {
  security::GuardedStore state = {};
  std::string digest = {};
  std::uint64_t bytes = 0;  ///< of the file
};

/// Reads it, and holds it against its digest. @return or what is wrong with it, and what to do
std::expected<Backup, std::string> read_backup(const std::string& file);

/// The same keys, leases and users at a revision that is higher by `amount`, with all history
/// compacted. Each key keeps its own revisions. The state must have no backlog of deletes.
security::GuardedStore with_bumped_revision(const security::GuardedStore& state,
                                            store::Revision amount);

}  // namespace raft::service
