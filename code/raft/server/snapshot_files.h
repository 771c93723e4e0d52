#pragma once
/// @file
/// A server's snapshot files: the latest, one that it is writing, and one that is arriving from the
/// leader (paper, section 7). This class sees only bytes.
///
/// Snapshots and the log share one disk queue. So a snapshot that is queued before the batch that
/// compacts the log is durable first. The log never waits long, because the queue has only one
/// chunk of our own snapshot, and only those of the leader's that we have not acknowledged.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "raft/core/snapshot.h"
#include "raft/node/any_message.h"
#include "raft/server/snapshot_verifier.h"
#include "raft/storage/disk.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/snapshot_recovery.h"

namespace raft {

/// A regular value.
class SnapshotFiles {
 public:
  SnapshotFiles(const storage::LogOwner& owner, std::uint32_t chunk_bytes,
                storage::FoundSnapshot found);

  const Snapshot& latest() const { return latest_; }
  /// Whether the latest snapshot's file has failed its checksum.
  bool corrupt() const { return corrupt_; }
  /// The size of the applied entries after the latest snapshot, or after the one being written.
  std::uint64_t bytes_since() const { return bytes_since_; }
  /// Call this for each applied entry after the latest snapshot.
  void count_applied(LogIndex index, std::uint64_t bytes);

  /// The file that is the latest now is not removed until unpin().
  void pin();
  void unpin();

  // ---- Writing our own

  bool writing() const { return writing_.has_value(); }
  /// @param bytes_after  the size of the entries after `snapshot` that are already applied
  void begin(Snapshot snapshot, std::optional<std::uint64_t> size, std::uint64_t bytes_after);
  /// A good size for the next write(), or 0 while a chunk is on its way to the disk.
  std::uint64_t bytes_wanted() const;
  /// An empty chunk finishes the file.
  void write(std::string_view chunk);
  /// Does nothing once the file is being finished.
  void cancel();

  // ---- Transfers

  /// Stores a chunk that the node has accepted from the leader.
  void receive(const SnapshotPiece& chunk);
  /// The operation that stores the latest such chunk, or 0 if that has completed.
  std::uint64_t chunk_write() const { return chunk_write_ > completed_ ? chunk_write_ : 0; }
  /// Sends an InstallSnapshot once its chunk has been read, or drops it if the file is gone.
  void send(Message message, std::uint64_t max_bytes, storage::DiskOperations& disk,
            std::vector<Message>& messages);

  // ---- The disk

  /// Call this before the log's flush(), whose operations must come later.
  void flush(storage::DiskOperations& disk, std::vector<Message>& messages);
  /// Returns the snapshot that was being written, if this has made it the latest.
  std::optional<Snapshot> completed(const storage::DiskCompletion& completion);
  /// The latest operation on these files that has completed.
  std::uint64_t last_completed() const { return completed_; }

  auto fields() const {
    return std::tie(latest_, pinned_, writing_, arriving_, queued_, number_, corrupt_, reading_);
  }

 private:
  // The log numbers its operations from 1, and we number ours from here.
  static constexpr std::uint64_t first_number = std::uint64_t{1} << 63;

  struct Writing {
    storage::SnapshotWriter file;
    bool overwrites = false;    // it replaces a corrupt file of the same name
    std::uint64_t covered = 0;  // the bytes that a cancellation returns to bytes_since_
    std::uint64_t awaited = 0;  // the last operation of the chunk that is on its way, or 0
    bool finishing = false;
    std::uint64_t applied = 0;  // bytes of entries since the last chunk
    auto fields() const { return std::tie(file, overwrites, awaited, finishing, applied); }
  };

  std::uint64_t last_queued() const { return number_ + queued_.size(); }
  void submit(storage::DiskOperations& disk);
  void chunk_read(Message message, const std::string& bytes);
  void replace_latest(const Snapshot& snapshot);
  void remove(LogIndex last);

  storage::LogOwner owner_;
  std::uint32_t chunk_bytes_;
  Snapshot latest_;
  std::optional<LogIndex> pinned_;
  std::optional<Writing> writing_;
  std::optional<storage::SnapshotWriter> arriving_;
  std::vector<storage::DiskWork> queued_;
  std::uint64_t number_ = first_number;  // of the last operation that was submitted
  std::uint64_t completed_ = first_number;
  std::uint64_t chunk_write_ = 0;
  std::map<std::uint64_t, Message> reading_;  // by the operation that reads their chunk
  std::vector<Message> read_;
  SnapshotVerifier verifier_;
  bool corrupt_ = false;
  std::uint64_t bytes_since_ = 0;
};

}  // namespace raft
