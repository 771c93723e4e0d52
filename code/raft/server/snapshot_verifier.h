#pragma once
/// @file
/// Checks a snapshot file while the leader reads it for a follower. The follower rejects a corrupt
/// snapshot, but only the leader can replace the file.

#include <cstdint>
#include <string_view>
#include <tuple>
#include <utility>

#include "raft/core/checksum.h"
#include "raft/core/snapshot.h"

namespace raft {

/// A running checksum over chunks that may be read repeatedly, and by several transfers at once.
/// Use a new verifier for each snapshot. Not thread-safe.
class SnapshotVerifier {
 public:
  /// `chunk` was read at byte `offset` of the snapshot's state. Returns false if it completes a
  /// pass over the state and the checksum is wrong. The next pass starts at byte 0.
  [[nodiscard]] bool add(const Snapshot& snapshot, std::uint64_t offset, std::string_view chunk) {
    if (offset > verified_ || offset + chunk.size() <= verified_) return true;
    checksum_ = crc32c(chunk.substr(verified_ - offset), checksum_);
    verified_ = offset + chunk.size();
    if (verified_ < snapshot.size) return true;
    verified_ = 0;
    return std::exchange(checksum_, 0) == snapshot.checksum;
  }

  auto fields() const { return std::tie(verified_, checksum_); }

 private:
  std::uint64_t verified_ = 0;  // bytes
  std::uint32_t checksum_ = 0;
};

}  // namespace raft
