#pragma once
/// @file
/// The stage's disk of bytes. It has two layers, as a machine has: what was written stands in the
/// page cache and can be read; what was synced stands on the platter. A process that is killed
/// loses neither; a power failure loses the cache, and of what was not synced it leaves any part.
///
/// It may fail in every way that storage/disk.h allows, and in some that it does not: bits rot, a
/// sync lies, a file is lost or rolled back to an older copy. A regular value: the same operations,
/// faults and seed leave the same bytes.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "raft/core/random.h"
#include "raft/storage/disk.h"

namespace raft::storage {

/// What is wrong with a disk from now on.
struct DiskTrouble {
  bool stuck = false;  ///< no operation ends
  bool lies = false;   ///< a sync, of a file or of the names, returns at once and syncs nothing
  bool full = false;   ///< no file can be created or extended
  /// The next operation of this kind fails: the index of its type in DiskWork. If it is Read, a
  /// server that starts can read nothing either.
  std::optional<std::size_t> next_to_fail = {};

  auto fields() const { return std::tie(stuck, lies, full, next_to_fail); }
  friend bool operator==(const DiskTrouble&, const DiskTrouble&) = default;
};

/// The kind of an operation, for DiskTrouble: kind_of_work<Sync>().
template <class Work>
std::size_t kind_of_work() {
  return DiskWork(Work{}).index();
}

/// A bit of a file, counted from its beginning.
struct BitOfFile {
  std::string file = {};
  std::uint64_t bit = 0;
};

class SimulatedDisk final : public DiskReader {
 public:
  DiskTrouble trouble;

  /// Asks for operations. They wait until they are performed, one by one.
  void ask(std::span<const DiskOperation> operations);
  /// No operation waits.
  bool idle() const { return waiting_.empty(); }
  /// The operation that is under way or is to be begun; none if the disk is idle.
  const DiskOperation* next() const { return waiting_.empty() ? nullptr : &waiting_.front(); }
  /// All that have not ended, that one first.
  std::span<const DiskOperation> waiting() const { return waiting_; }
  /// Performs the next operation. None if no operation waits, or the disk is stuck.
  std::optional<DiskCompletion> perform_next();

  std::expected<std::vector<std::string>, DiskError> list() const override;
  std::expected<std::uint64_t, DiskError> size(const std::string& file) const override;
  std::expected<void, DiskError> read_into(std::span<char> into, const std::string& file,
                                           std::uint64_t offset) const override;

  // ---- what happens to it

  /// The process ends: what waits is not done. What was written stays.
  void kill();
  /// The power fails: what waits is not done, and what was not synced is drawn sector by sector and
  /// name by name.
  void crash(Random& random);
  /// The power fails, and of what was not synced nothing is left.
  void crash();
  /// A bit of a file flips, on the platter and in the cache. The file must have this bit.
  void flip(const std::string& file, std::uint64_t bit);
  /// A bit flips that is drawn from all sectors on the platter in which something stands, of files
  /// with this ending. Which; none if there is no such sector.
  std::optional<BitOfFile> rot(std::string_view ending, Random& random);
  /// This bit flips, until mend(). The file must have it.
  void rot(const BitOfFile& rotten);
  /// Such bits are as they were, unless others were written there meanwhile: somebody has put back
  /// a copy of the files. Lost and rolled-back files return too.
  void mend();
  /// A file's sector cannot be read any more. The file must have it.
  void make_unreadable(const std::string& file, std::uint64_t sector);
  /// The operating system writes the file's cached pages to the platter without being asked.
  /// Nothing happens if there is no such file or if the disk lies.
  void write_back(const std::string& file);

  /// Keeps a copy of the synced contents of every file, in place of any earlier backup.
  void back_up();
  /// The names of the files in the backup, sorted.
  std::vector<std::string> backed_up() const;
  /// The file disappears. No process may be using the disk.
  void lose_file(const std::string& file);
  /// The file becomes what it is in the backup, or disappears if the backup does not have it. No
  /// process may be using the disk.
  void roll_back(const std::string& file);
  /// mend() no longer undoes those two. Call it before a process uses the disk again.
  void keep_files() { displaced_.clear(); }

  auto fields() const {
    return std::tie(trouble, waiting_, cancelled_, files_, names_, durable_names_, changes_,
                    backup_, displaced_);
  }
  friend bool operator==(const SimulatedDisk&, const SimulatedDisk&) = default;

 private:
  using FileId = std::uint64_t;  // its place in files_
  struct Sector {
    std::uint64_t place = 0;
    std::string_view bytes = {};

    auto fields() const { return std::tie(place, bytes); }
  };
  // Those in which something stands.
  static std::vector<Sector> written_sectors(std::string_view bytes);

  struct File {
    std::string cache = {};
    std::string platter = {};                    // as long as the file was at its last sync
    std::vector<std::uint8_t> dirty = {};        // 1 for each sector that waits for a sync
    std::vector<std::uint64_t> unreadable = {};  // sectors
    std::vector<std::uint64_t> rotten = {};      // bits

    // Most of a file are zeros, so a fingerprint need not look at them one by one.
    auto fields() const {
      return std::make_tuple(cache.size(), written_sectors(cache), platter.size(),
                             written_sectors(platter), dirty, unreadable, rotten);
    }
    friend bool operator==(const File&, const File&) = default;
  };
  struct Name {
    std::string name = {};
    FileId file = 0;

    auto fields() const { return std::tie(name, file); }
    friend bool operator==(const Name&, const Name&) = default;
  };
  // A name is added, taken away, or both at once, which is a rename.
  struct NameChange {
    std::optional<std::string> gone = {};
    std::optional<Name> added = {};

    auto fields() const { return std::tie(gone, added); }
    friend bool operator==(const NameChange&, const NameChange&) = default;
  };
  // A file outside the directory.
  struct Copy {
    std::string name = {};
    std::optional<File> file = {};  // none: there was no file of this name

    auto fields() const { return std::tie(name, file); }
    friend bool operator==(const Copy&, const Copy&) = default;
  };
  using Names = std::vector<Name>;  // sorted
  using Done = std::expected<void, DiskError>;

  Done perform(const Create& work);
  Done perform(const Write& work);
  Done perform(const Zero& work);
  Done perform(const Sync& work);
  Done perform(const Rename& work);
  Done perform(const Remove& work);
  Done perform(const SyncDirectory& work);
  Done perform(const Read& work);
  void lose(const auto& survives);
  bool fails(std::size_t kind);
  Done put(const std::string& file, std::uint64_t offset, std::string_view bytes, bool fails);
  void change_names(NameChange change);
  void forget_nameless();
  Copy exchange_file(Copy copy);

  static void apply(const NameChange& change, Names& names);
  static const Name* find(const Names& names, const std::string& name);
  File* find_file(const std::string& name);
  const File* find_file(const std::string& name) const;

  std::vector<DiskOperation> waiting_;
  std::string read_;             // by the operation under way
  std::uint64_t cancelled_ = 0;  // how many of those that wait are not done, as one before failed
  std::vector<File> files_;
  Names names_;
  Names durable_names_;
  std::vector<NameChange> changes_;  // of the names since the last sync of the directory
  std::vector<Copy> backup_;
  std::vector<Copy> displaced_;  // by lose_file() and roll_back(), for mend()
};

}  // namespace raft::storage
