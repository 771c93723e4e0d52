#pragma once
/// @file
/// A server's snapshots on its disk: the one that it has, one that it makes of its state machine
/// while that goes on, and one that it is given by a leader. Paper section 7.
///
/// Snapshots and the log share one disk, whose operations are done in the order in which they are
/// asked for. So a snapshot that is asked for before the batch which cuts the log is durable before
/// the log is cut. And a snapshot is made one piece at a time, so the log waits for one piece at
/// most.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/core/snapshot.h"
#include "raft/core/state_image.h"
#include "raft/node/effects.h"
#include "raft/server/snapshot_verifier.h"
#include "raft/storage/disk.h"
#include "raft/storage/segment.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/snapshot_recovery.h"

namespace raft {

template <SnapshotableMachine Machine>
class SnapshotKeeper {
 public:
  /// Its operations have numbers from here on; the log's begin at 1.
  static constexpr std::uint64_t first_number = std::uint64_t{1} << 63;

  SnapshotKeeper() = default;
  /// @param found  what recovery has found
  SnapshotKeeper(const storage::LogOwner& owner, std::uint32_t bytes_per_piece,
                 storage::FoundSnapshot found)
      : owner_(owner),
        bytes_per_piece_(bytes_per_piece),
        kept_(std::move(found.snapshot)),
        works_(std::move(found.first)) {}

  const Snapshot& kept() const { return kept_; }
  bool making() const { return making_.has_value(); }
  /// The next piece of the one that is being made can be asked for.
  bool can_go_on() const { return making_ && making_->awaited == 0; }
  /// Whether the file of the kept snapshot has failed its checksum.
  bool corrupt() const { return corrupt_; }
  /// The size of the entries applied since the latest snapshot was started or installed, in bytes.
  std::uint64_t bytes_since_snapshot() const { return bytes_since_snapshot_; }

  /// The state machine has applied an entry of this size.
  void applied(std::uint64_t bytes) {
    bytes_since_snapshot_ += bytes;
    if (making_) making_->applied += bytes;
  }
  /// `chunk` was read from `snapshot` at `offset`. Returns true if this reveals that the kept
  /// snapshot is corrupt, once for each such snapshot.
  bool reveals_corruption(const Snapshot& snapshot, std::uint64_t offset, std::string_view chunk) {
    if (corrupt_ || snapshot != kept_) return false;
    return corrupt_ = !verifier_.add(kept_, offset, chunk);
  }

  /// Begins to make a snapshot of `machine`. @param described  by the node, for this state
  void make(Snapshot described, const Machine& machine);
  /// The node has accepted this piece. The state, when it was the last one.
  std::optional<Machine> arrived(const SnapshotPiece& piece);
  /// Asks for so much of the kept snapshot's state.
  /// @return the number of the operation, with whose completion the bytes come
  std::uint64_t read(std::uint64_t offset, storage::DiskOperations& out);

  /// Appends to `out` what is to be done on the disk now. Before the log's own flush(): what cuts
  /// the log must come behind it.
  void flush(storage::DiskOperations& out);
  /// One of the operations has ended well. The snapshot that was made, if it is durable now.
  std::optional<Snapshot> completed(std::uint64_t number);

  auto fields() const { return std::tie(kept_, making_, arriving_, works_, number_, corrupt_); }

 private:
  struct Making {
    ImageOf<Machine> image;
    storage::SnapshotWriter writer;
    std::uint64_t awaited = 0;  // 0: the next piece can be asked for
    bool finishing = false;
    std::uint64_t applied = 0;  // bytes of entries since the last chunk

    // The image is that of the state which the writer describes.
    auto fields() const { return std::tie(writer, awaited, finishing, applied); }
  };
  struct Arriving {
    storage::SnapshotWriter writer;
    RestoringOf<Machine> state;  // of what the writer has written

    auto fields() const { return std::tie(writer); }
  };

  void go_on_making();
  void give_up_making();
  void keep(const Snapshot& latest);
  void remove(const Snapshot& old);
  void ask(storage::DiskOperations& out);

  storage::LogOwner owner_;
  std::uint32_t bytes_per_piece_ = 1;
  Snapshot kept_;
  std::optional<Making> making_;
  std::optional<Arriving> arriving_;
  std::vector<storage::DiskWork> works_;  // to be asked for
  std::uint64_t number_ = first_number;   // of the last operation
  SnapshotVerifier verifier_;
  bool corrupt_ = false;
  std::uint64_t bytes_since_snapshot_ = 0;
};

/// A server's snapshot state, which is empty if its state machine has no image.
template <class Machine>
struct SnapshotsOf {
  struct type {
    auto fields() const { return std::tuple<>(); }
  };
};
template <SnapshotableMachine Machine>
struct SnapshotsOf<Machine> {
  using type = SnapshotKeeper<Machine>;
};

template <SnapshotableMachine Machine>
void SnapshotKeeper<Machine>::make(Snapshot described, const Machine& machine) {
  ensure(!making_, "one snapshot at a time");
  ImageOf<Machine> image(machine);
  described.size = image.size();
  making_ = Making{.image = std::move(image),
                   .writer = {owner_, described, storage::unfinished_snapshot}};
  making_->writer.begin(works_);
  bytes_since_snapshot_ = 0;
}

template <SnapshotableMachine Machine>
void SnapshotKeeper<Machine>::go_on_making() {
  // Writing twice as fast as the log grows limits that growth to half the snapshot's size.
  const std::uint64_t size =
      std::max<std::uint64_t>(bytes_per_piece_, 2 * std::exchange(making_->applied, 0));
  const std::string piece = making_->image.next(size);
  making_->finishing = piece.empty();
  if (piece.empty()) {
    making_->writer.finish(works_);
  } else {
    making_->writer.add(piece, works_);
  }
}

template <SnapshotableMachine Machine>
void SnapshotKeeper<Machine>::flush(storage::DiskOperations& out) {
  const bool goes_on = can_go_on();
  if (goes_on) go_on_making();
  for (storage::DiskWork& work : std::exchange(works_, {})) {
    out.push_back({.number = ++number_, .work = std::move(work)});
  }
  if (goes_on) making_->awaited = number_;
}

template <SnapshotableMachine Machine>
std::optional<Snapshot> SnapshotKeeper<Machine>::completed(std::uint64_t number) {
  if (!making_ || number != making_->awaited) return std::nullopt;
  making_->awaited = 0;
  if (!making_->finishing) return std::nullopt;
  const Snapshot made = std::exchange(making_, std::nullopt)->writer.snapshot();
  if (made.last.index < kept_.last.index) {  // a later one has arrived meanwhile
    remove(made);
    return std::nullopt;
  }
  keep(made);
  return made;
}

template <SnapshotableMachine Machine>
std::optional<Machine> SnapshotKeeper<Machine>::arrived(const SnapshotPiece& piece) {
  if (piece.offset == 0) {
    if (arriving_) works_.push_back(storage::Remove{storage::arriving_snapshot});
    arriving_.emplace(storage::SnapshotWriter(owner_, piece.snapshot, storage::arriving_snapshot),
                      RestoringOf<Machine>{});
    arriving_->writer.begin(works_);
  }
  ensure(arriving_.has_value(), "a piece of a snapshot that is arriving");
  arriving_->writer.add(piece.bytes, works_);
  arriving_->state.add(piece.bytes);
  if (!piece.last()) return std::nullopt;
  arriving_->writer.finish(works_);
  give_up_making();
  keep(piece.snapshot);
  bytes_since_snapshot_ = 0;
  auto state = std::exchange(arriving_, std::nullopt)->state.finish();
  ensure(state.has_value(), "a snapshot that a machine of the same kind has made");
  return state;
}

template <SnapshotableMachine Machine>
void SnapshotKeeper<Machine>::give_up_making() {
  if (!making_ || making_->finishing) return;
  works_.push_back(storage::Remove{storage::unfinished_snapshot});
  making_.reset();
}

template <SnapshotableMachine Machine>
void SnapshotKeeper<Machine>::keep(const Snapshot& latest) {
  // The replacement for a corrupt snapshot can have the same index, and so the same file name.
  if (latest.last.index != kept_.last.index) remove(kept_);
  kept_ = latest;
  verifier_ = {};
  corrupt_ = false;
}

template <SnapshotableMachine Machine>
void SnapshotKeeper<Machine>::remove(const Snapshot& old) {
  if (old == Snapshot{}) return;
  works_.push_back(storage::Remove{storage::snapshot_name(old.last.index)});
}

template <SnapshotableMachine Machine>
std::uint64_t SnapshotKeeper<Machine>::read(std::uint64_t offset, storage::DiskOperations& out) {
  out.push_back(
      {.number = ++number_, .work = storage::read_piece(kept_, offset, bytes_per_piece_)});
  return number_;
}

}  // namespace raft
