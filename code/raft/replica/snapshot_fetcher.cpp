#include "raft/replica/snapshot_fetcher.h"

#include <algorithm>
#include <numeric>
#include <string>

#include "raft/core/checksum.h"

namespace raft::net {

void SnapshotFetcher::poll() {
  auto& server = replica_.server;
  if (!server.writing_snapshot()) transfer_.reset();
  if (transfer_ && server.snapshot_bytes_wanted() == 0) return;  // the disk is busy with a chunk
  if (transfer_ && transfer_->received == transfer_->snapshot.size) return finish(*transfer_);

  const bool is_useful = transfer_ ? replica_.applied_index() < transfer_->snapshot.last.index
                                   : backlog_.needs_snapshot() && !server.writing_snapshot();
  if (!is_useful || replica_.leads()) return cancel();
  // The leader may first have to take a snapshot, and frames can be lost.
  const std::uint64_t since = std::max(asked_at_.value_or(0), replica_.leader_link_busy_at());
  const std::uint64_t timeout = std::uint64_t{2} * replica_.timing().heartbeat_interval;
  if (!asked_at_ || replica_.now - since >= timeout) ask();
}

void SnapshotFetcher::ask() {
  if (!replica_.speaks(replica_.leader(), extended_protocol)) return;
  if (transfer_) {
    const LogIndex last = transfer_->snapshot.last.index;
    replica_.send(replica_.leader(), SnapshotRequest{last, last, transfer_->received});
  } else {
    // A snapshot is worth fetching if it covers half of the backlog.
    const LogIndex first = std::max(replica_.applied_index(), replica_.node().snapshot.last.index);
    const LogIndex last = std::max(first.next(), replica_.server.applicable_index());
    const LogIndex middle{std::midpoint(last.value, first.value)};
    replica_.send(replica_.leader(), SnapshotRequest{middle, last, 0});
  }
  asked_at_ = replica_.now;
}

bool SnapshotFetcher::receive(const InstallSnapshot& chunk) {
  const Snapshot& snapshot = *chunk.snapshot;
  if (!asked_at_ || snapshot.last.index > replica_.server.applicable_index()) return false;
  // Another leader may have other bytes for the same state.
  if (transfer_ && transfer_->snapshot != snapshot) cancel();
  if (!transfer_ && (chunk.offset != 0 || !begin(snapshot))) return false;
  const std::string& bytes = *chunk.piece;
  if (!transfer_ || chunk.offset != transfer_->received) return true;
  if (bytes.size() > snapshot.size - chunk.offset) return true;
  if (replica_.server.snapshot_bytes_wanted() == 0) return true;
  if (!bytes.empty()) replica_.server.write_snapshot(bytes);
  transfer_->received += bytes.size();
  transfer_->checksum = crc32c(bytes, transfer_->checksum);
  asked_at_.reset();
  return true;
}

void SnapshotFetcher::receive(const SnapshotOffer& offer) {
  if (!asked_at_) return;
  cancel();
  offered_ = offer.index;
  if (offered_ > replica_.server.applicable_index()) asked_at_ = replica_.now;
}

bool SnapshotFetcher::begin(const Snapshot& snapshot) {
  const bool is_ahead = snapshot.last.index > replica_.applied_index();
  if (!is_ahead || taker_.has_file() || !replica_.node().log.holds(snapshot.last)) return false;
  auto& server = replica_.server;
  if (!server.begin_snapshot(snapshot.last.index, snapshot.size, snapshot.extended)) return false;
  transfer_ = Transfer{snapshot};
  return true;
}

void SnapshotFetcher::finish(const Transfer& transfer) {
  if (transfer.checksum != transfer.snapshot.checksum) return cancel();
  replica_.server.write_snapshot({});
  replica_.log("skipping to the leader's snapshot at entry " +
               to_string(transfer.snapshot.last.index) +
               ", because the state machine is at entry " + to_string(replica_.applied_index()));
  transfer_.reset();
}

void SnapshotFetcher::cancel() {
  if (transfer_ && replica_.server.writing_snapshot()) replica_.server.cancel_snapshot();
  transfer_.reset();
  asked_at_.reset();
}

void SnapshotFetcher::serve(ReplicaId follower, const SnapshotRequest& request) {
  const Snapshot& latest = replica_.server.latest_snapshot();
  if (!replica_.leads()) return;
  if (latest.last.index < request.min_index) {
    return taker_.require(std::min(request.min_index, replica_.commit_index()));
  }
  if (latest.last.index > request.max_index) {
    return replica_.send(follower, SnapshotOffer{latest.last.index});
  }
  const std::uint64_t size = replica_.settings.pacing.chunk_bytes;
  replica_.server.send_snapshot_chunk({follower}, slot_of(follower), request.offset, size);
  if (request.offset + size < latest.size) taker_.postpone();
}

}  // namespace raft::net
