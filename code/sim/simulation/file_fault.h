#pragma once
/// @file
/// Faults that affect whole files while a server is down: a file is deleted, or replaced by an
/// older copy of itself.

#include <array>
#include <cstdint>
#include <string_view>

namespace raft {

/// The files that a fault affects.
enum class FileSet : std::uint8_t {
  segment,   ///< the newest segment that contains a batch
  segments,  ///< every segment
  snapshot,  ///< every complete snapshot
  manifest,  ///< the manifest
  all,       ///< the whole directory, whose loss the server cannot detect
};

/// The scenario keywords for FileSet, in its order.
inline constexpr std::array<std::string_view, 5> file_set_words = {"segment", "segments",
                                                                   "snapshot", "manifest", "all"};

/// Files are deleted, or rolled back to the disk's backup.
struct FileFault {
  FileSet files = FileSet::segment;
  bool rolls_back = false;

  friend bool operator==(const FileFault&, const FileFault&) = default;
};

}  // namespace raft
