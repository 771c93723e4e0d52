#include "raft/server/snapshot_files.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/core/ensure.h"

namespace raft {

SnapshotFiles::SnapshotFiles(const storage::LogOwner& owner, std::uint32_t chunk_bytes,
                             storage::FoundSnapshot found)
    : owner_(owner),
      chunk_bytes_(chunk_bytes),
      latest_(std::move(found.snapshot)),
      queued_(std::move(found.first)) {}

void SnapshotFiles::count_applied(LogIndex index, std::uint64_t bytes) {
  if (writing_ && index <= writing_->file.snapshot().last.index) {
    writing_->covered += bytes;
    return;
  }
  bytes_since_ += bytes;
  if (writing_) writing_->applied += bytes;
}

void SnapshotFiles::pin() {
  if (!pinned_) pinned_ = latest_.last.index;
}

void SnapshotFiles::unpin() {
  const std::optional<LogIndex> pinned = std::exchange(pinned_, std::nullopt);
  if (pinned && *pinned != latest_.last.index) remove(*pinned);
}

// ---- Writing our own

void SnapshotFiles::begin(Snapshot snapshot, std::optional<std::uint64_t> size,
                          std::uint64_t bytes_after) {
  using Size = storage::SnapshotWriter::Size;
  ensure(!writing_, "one snapshot at a time");
  snapshot.size = size.value_or(0);
  writing_ = Writing{
      .file = {owner_, snapshot, storage::unfinished_snapshot, size ? Size::known : Size::unknown},
      .overwrites = snapshot.last.index == latest_.last.index,
      .covered = bytes_since_ - bytes_after};
  writing_->file.begin(queued_);
  bytes_since_ = bytes_after;
}

// Writing twice as fast as the log grows limits that growth to half the snapshot's size.
std::uint64_t SnapshotFiles::bytes_wanted() const {
  if (!writing_ || writing_->awaited != 0) return 0;
  return std::max<std::uint64_t>(chunk_bytes_, 2 * writing_->applied);
}

void SnapshotFiles::write(std::string_view chunk) {
  ensure(bytes_wanted() > 0, "a snapshot that is ready for its next chunk");
  writing_->applied = 0;
  writing_->finishing = chunk.empty();
  if (chunk.empty()) {
    writing_->file.finish(queued_);
  } else {
    writing_->file.add(chunk, queued_);
  }
  writing_->awaited = last_queued();
}

void SnapshotFiles::cancel() {
  if (!writing_ || writing_->finishing) return;
  queued_.emplace_back(storage::Remove{storage::unfinished_snapshot});
  bytes_since_ += writing_->covered;
  writing_.reset();
}

// ---- Transfers

void SnapshotFiles::receive(const SnapshotPiece& chunk) {
  if (chunk.offset == 0) {
    if (arriving_) queued_.emplace_back(storage::Remove{storage::arriving_snapshot});
    arriving_.emplace(owner_, chunk.snapshot, storage::arriving_snapshot).begin(queued_);
  }
  ensure(arriving_.has_value(), "a chunk of a snapshot that is arriving");
  arriving_->add(chunk.bytes, queued_);
  chunk_write_ = last_queued();
  if (!chunk.last()) return;
  arriving_->finish(queued_);
  arriving_.reset();
  cancel();
  replace_latest(chunk.snapshot);
  bytes_since_ = 0;
}

void SnapshotFiles::send(Message message, std::uint64_t max_bytes, storage::DiskOperations& disk,
                         std::vector<Message>& messages) {
  const auto& request = std::get<InstallSnapshot>(message.body);
  if (*request.snapshot != latest_ || corrupt_) return;
  if (latest_.size == 0) {
    messages.push_back(std::move(message));
    return;
  }
  queued_.emplace_back(storage::read_piece(latest_, request.offset, max_bytes));
  submit(disk);
  reading_.emplace(number_, std::move(message));
}

// The follower would reject a corrupt snapshot, but only this server can replace the file.
void SnapshotFiles::chunk_read(Message message, const std::string& bytes) {
  auto& request = std::get<InstallSnapshot>(message.body);
  if (!corrupt_ && *request.snapshot == latest_) {
    corrupt_ = !verifier_.add(latest_, request.offset, bytes);
  }
  request.piece = bytes;
  read_.push_back(std::move(message));
}

// ---- The disk

void SnapshotFiles::flush(storage::DiskOperations& disk, std::vector<Message>& messages) {
  submit(disk);
  for (Message& message : read_) messages.push_back(std::move(message));
  read_.clear();
}

void SnapshotFiles::submit(storage::DiskOperations& disk) {
  for (storage::DiskWork& work : queued_) disk.push_back({++number_, std::move(work)});
  queued_.clear();
}

std::optional<Snapshot> SnapshotFiles::completed(const storage::DiskCompletion& completion) {
  if (completion.number < first_number) return std::nullopt;
  completed_ = completion.number;
  if (auto waiting = reading_.extract(completion.number)) {
    chunk_read(std::move(waiting.mapped()), completion.bytes);
  }
  if (!writing_ || completion.number != writing_->awaited) return std::nullopt;
  writing_->awaited = 0;
  if (!writing_->finishing) return std::nullopt;
  Snapshot written = writing_->file.snapshot();
  const bool overwrote = writing_->overwrites;
  writing_.reset();
  if (written.last.index < latest_.last.index) {
    // A later one has arrived meanwhile, and has removed the file that was then the latest.
    if (!overwrote) remove(written.last.index);
    return std::nullopt;
  }
  replace_latest(written);
  return written;
}

void SnapshotFiles::replace_latest(const Snapshot& snapshot) {
  // The replacement for a corrupt snapshot can have the same index, and so the same file name.
  if (snapshot.last.index != latest_.last.index) remove(latest_.last.index);
  latest_ = snapshot;
  verifier_ = {};
  corrupt_ = false;
}

void SnapshotFiles::remove(LogIndex last) {
  if (last == LogIndex{} || last == pinned_) return;
  queued_.emplace_back(storage::Remove{storage::snapshot_name(last)});
}

}  // namespace raft
