#pragma once
/// @file
/// Compares the manifest (storage/manifest.h) with the files that recovery finds, to detect a file
/// that is missing or older than the others.

#include <cstdint>
#include <optional>

#include "raft/storage/log_reader.h"
#include "raft/storage/manifest.h"
#include "raft/storage/segment.h"

namespace raft::storage {

/// Observes one pass of recovery over the segments, oldest first. Not thread-safe.
class ManifestCheck {
 public:
  /// @param manifest  none, if the directory has no manifest
  explicit ManifestCheck(const std::optional<Manifest>& manifest) : manifest_(manifest) {}

  /// Recovery has read a valid segment header.
  void found_segment(const SegmentHeader& header);
  /// Recovery has read a complete batch.
  void found_batch(const BatchEnd& end);

  /// After the last segment: the file that is missing or out of date, if there is one.
  std::optional<Unrecoverable> verdict(const LogFiles& files) const;

 private:
  std::optional<Unrecoverable> without_manifest(const LogFiles& files) const;

  std::optional<Manifest> manifest_;
  bool manifest_required_ = false;
  bool reached_synced_ = false;
  // The manifest is synced between the first two batches of a segment, so it cannot name an
  // earlier segment than this one.
  std::uint64_t min_manifest_segment_ = 0;
  std::uint64_t last_segment_ = 0;  // that has a batch
};

}  // namespace raft::storage
