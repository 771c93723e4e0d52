#include "raft/storage/manifest_check.h"

#include <algorithm>
#include <string>
#include <utility>

#include "raft/storage/snapshot_file.h"

namespace raft::storage {
namespace {

Unrecoverable lost_file(std::string file, std::string wrong) {
  return {.file = std::move(file), .wrong = std::move(wrong), .remedy = remedy_of_damage()};
}

}  // namespace

void ManifestCheck::found_segment(const SegmentHeader& header) {
  manifest_required_ |= header.version >= version_with_manifest;
}

void ManifestCheck::found_batch(const BatchEnd& end) {
  reached_synced_ |= manifest_ && end == manifest_->synced;
  min_manifest_segment_ = end.segment == last_segment_ ? end.segment : end.segment - 1;
  last_segment_ = end.segment;
}

std::optional<Unrecoverable> ManifestCheck::verdict(const LogFiles& files) const {
  if (!manifest_) return without_manifest(files);
  const BatchEnd& synced = manifest_->synced;
  if (synced.segment < min_manifest_segment_) {
    return lost_file(manifest_file,
                     "this file is older than " + segment_name(min_manifest_segment_));
  }
  if (synced.segment != 0 && !reached_synced_) {
    const bool exists = std::ranges::count(files.segments, synced.segment) != 0;
    return lost_file(segment_name(synced.segment),
                     std::string(exists ? "this segment is an older copy, or its end was lost"
                                        : "this segment is missing") +
                         "; the manifest records that it was synced up to byte " +
                         std::to_string(synced.offset));
  }
  if (files.snapshot < manifest_->snapshot) {
    return lost_file(snapshot_name(manifest_->snapshot),
                     "this snapshot is missing; the manifest records that it was synced");
  }
  return std::nullopt;
}

// A new directory has no manifest, and neither has one in format 1. A snapshot without any segment
// is the start of a restored cluster if its index is 1; a later one was taken from a log.
std::optional<Unrecoverable> ManifestCheck::without_manifest(const LogFiles& files) const {
  if (manifest_required_) return lost_file(manifest_file, "this file is missing");
  if (!files.segments.empty() || files.snapshot <= LogIndex{1}) return std::nullopt;
  return lost_file(snapshot_name(files.snapshot),
                   "the segments (*.wal) that belong to this snapshot are missing");
}

}  // namespace raft::storage
