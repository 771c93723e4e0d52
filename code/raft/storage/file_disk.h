#pragma once
/// @file
/// A disk that is a directory of files. It performs what storage/disk.h describes with POSIX calls,
/// and decides nothing. Zeros are written, not promised: a file has its blocks, and they hold what
/// they hold, before the first batch is written to it, so that `fdatasync` has data to write and no
/// more.

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/storage/disk.h"

namespace raft::storage {

/// Closes a file when it goes.
class Descriptor {
 public:
  explicit Descriptor(int number = -1) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor();

  int number() const { return number_; }
  bool open() const { return number_ >= 0; }

 private:
  int number_;
};

/// Not for use from several threads at once. Move-only: it holds open files.
class FileDisk final : public DiskReader {
 public:
  /// Takes the directory for this process alone, until the disk goes; makes it if it is not there.
  /// A forked child neither keeps the directory locked after that, nor unlocks it before.
  /// An error if another process has it, or if it cannot be written to. Nothing is changed in it.
  static std::expected<FileDisk, DiskError> open(const std::string& directory);
  /// Only looks at the directory, even while another process has it. Operations fail.
  static std::expected<FileDisk, DiskError> open_to_read(const std::string& directory);

  /// From now on, operations and reads wait and retry while the process or the system is out of
  /// file descriptors. They call `keep_waiting` before each pause of 10 ms, and fail once it
  /// returns false. By default they fail at once. Either way, a failed open has changed nothing.
  void wait_for_descriptors(std::function<bool()> keep_waiting) {
    keep_waiting_ = std::move(keep_waiting);
  }

  /// Performs operations until one fails; those behind it are not done. One completion for each.
  std::vector<DiskCompletion> perform(std::span<const DiskOperation> operations);

  /// Leaves out hidden entries and `lost+found`, which file systems and other programs create.
  std::expected<std::vector<std::string>, DiskError> list() const override;
  std::expected<std::uint64_t, DiskError> size(const std::string& file) const override;
  std::expected<void, DiskError> read_into(std::span<char> into, const std::string& file,
                                           std::uint64_t offset) const override;
  /// Much memory comes in huge pages, if the system has them, which a thread of its own makes
  /// ready.
  std::shared_ptr<char[]> memory(std::size_t size) const override;

 private:
  using Done = std::expected<void, DiskError>;

  // A forked child shares the directory's lock, so closing our descriptor would not release it.
  struct Unlock {
    pid_t owner;  // a child that runs destructors must leave the lock to its parent
    void operator()(Descriptor* directory) const;
  };
  using Directory = std::unique_ptr<Descriptor, Unlock>;

  struct OpenFile {
    Descriptor descriptor;
    bool synced = false;
  };

  FileDisk(std::string directory, Directory opened, bool writes)
      : directory_(std::move(directory)), opened_(std::move(opened)), writes_(writes) {}

  Done perform(const Create& work);
  Done perform(const Write& work);
  Done perform(const Zero& work);
  Done perform(const Sync& work);
  Done perform(const Rename& work);
  Done perform(const Remove& work);
  Done perform(const SyncDirectory& work);
  Done perform(const Read& work);
  bool allocate(const Descriptor& file, std::uint64_t bytes);
  Done put(const std::string& file, std::uint64_t offset, std::string_view bytes);
  std::expected<int, DiskError> writable(const std::string& file);
  Descriptor open_file(const std::string& file, int flags) const;
  bool should_retry_open() const;
  std::unexpected<DiskError> failed(std::string_view what, const std::string& file) const;

  std::string directory_;
  Directory opened_;
  bool writes_;
  std::string read_;                       // by the operation under way
  std::map<std::string, OpenFile> files_;  // those that were written to
  std::function<bool()> keep_waiting_;
  std::function<void()> closing_;  // waits until the removed files are freed
};

}  // namespace raft::storage
