#include "raft/storage/file_disk.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <future>
#include <memory>
#include <system_error>
#include <thread>

#include "raft/storage/file_disk_system.h"

namespace raft::storage {
namespace {

// What can be done about it.
std::string_view remedy_for(int error) {
  switch (error) {
    case ENOSPC:
    case EDQUOT:
      return "; free some disk space and restart";
    case EFBIG:
      return "; raise the file size limit (ulimit -f) and restart";
    case EMFILE:
    case ENFILE:
      return "; close some files, or raise the limit on open files (ulimit -n)";
    case EROFS:
      return "; remount the file system read-write";
    case EACCES:
    case EPERM:
      return "; check the owner and permissions";
    case EIO:
      return "; the disk has failed and its data may be corrupt: replace it";
    default:
      return "";
  }
}

DiskError system_error(std::string_view what, const std::string& path, int error) {
  return {"cannot " + std::string(what) + " " + path + ": " +
          std::generic_category().message(error) + std::string(remedy_for(error))};
}

std::expected<Descriptor, DiskError> open_directory(const std::string& directory) {
  Descriptor opened(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (opened.open()) return opened;
  return std::unexpected(system_error("open the directory", directory, errno));
}

// The parent of a directory that already exists may be private, or on a read-only file system.
bool is_never_syncable(int error) {
  return error == EACCES || error == EPERM || error == EROFS || error == EINVAL || error == ENOTSUP;
}

// Makes the directory, and its name durable. An earlier process may have made it and then failed.
std::expected<void, DiskError> make_directory(const std::string& directory) {
  const bool created = ::mkdir(directory.c_str(), 0700) == 0;
  if (!created && errno != EEXIST) {
    return std::unexpected(system_error("create the directory", directory, errno));
  }
  const std::string above = directory + "/..";
  const Descriptor parent(::open(above.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (parent.open() && sync_directory_entries(parent.number())) return {};
  // The caller reports a path that is not a directory when it opens it.
  if (!created && (is_never_syncable(errno) || errno == ENOTDIR || errno == ENOENT)) return {};
  return std::unexpected(system_error("sync the parent directory of", directory, errno));
}

// A long log has more segments than a process has descriptors.
constexpr std::size_t max_open_files = 8;

constexpr std::size_t huge_page = std::size_t{2} << 20;

// The system finds and clears a page when it is first touched. That can take longer than all the
// rest of a recovery, so a second thread has it done ahead of the one that fills the memory. All of
// this is advice: where the system does not take it, pages come one by one as ever.
std::shared_future<void> prepare_pages([[maybe_unused]] std::span<char> memory) {
#if defined(MADV_POPULATE_WRITE)
  ::madvise(memory.data(), memory.size(), MADV_HUGEPAGE);
  const std::span<char> ahead = memory.subspan(2 * huge_page);
  try {
    return std::async(std::launch::async,
                      [ahead] { ::madvise(ahead.data(), ahead.size(), MADV_POPULATE_WRITE); });
  } catch (const std::exception&) {
    return {};  // no thread is available
  }
#else
  return {};
#endif
}

// Returns a function that waits until this file is closed, and those that `earlier` waits for.
std::function<void()> close_in_background(Descriptor file, std::function<void()> earlier) try {
  std::packaged_task<void()> close([own = std::move(file), before = std::move(earlier)]() mutable {
    if (before) std::exchange(before, nullptr)();
    const Descriptor closed = std::move(own);
  });
  const std::shared_future<void> closed = close.get_future();
  std::thread(std::move(close)).detach();
  return [closed] { closed.wait(); };
} catch (const std::exception&) {
  return {};  // no thread is available, so the file was closed on this one
}

}  // namespace

Descriptor::~Descriptor() {
  if (open()) ::close(number_);
}

void FileDisk::Unlock::operator()(Descriptor* directory) const {
  const std::unique_ptr<Descriptor> owned(directory);
  if (::getpid() == owner) ::flock(owned->number(), LOCK_UN);
}

std::expected<FileDisk, DiskError> FileDisk::open(const std::string& directory) {
  if (const auto made = make_directory(directory); !made) return std::unexpected(made.error());
  auto opened = open_directory(directory);
  if (!opened) return std::unexpected(opened.error());
  Directory locked(new Descriptor(std::move(*opened)), {::getpid()});
  if (::flock(locked->number(), LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) {
      return std::unexpected(system_error("lock the directory", directory, errno));
    }
    return std::unexpected(DiskError{"another process uses the directory " + directory +
                                     "; stop that process, or use another directory"});
  }
  if (::faccessat(locked->number(), ".", W_OK, 0) != 0) {
    return std::unexpected(system_error("write to the directory", directory, errno));
  }
  return FileDisk(directory, std::move(locked), true);
}

std::expected<FileDisk, DiskError> FileDisk::open_to_read(const std::string& directory) {
  auto opened = open_directory(directory);
  if (!opened) return std::unexpected(opened.error());
  return FileDisk(directory, Directory(new Descriptor(std::move(*opened)), {}), false);
}

std::vector<DiskCompletion> FileDisk::perform(std::span<const DiskOperation> operations) {
  std::vector<DiskCompletion> completions;
  bool stopped = !writes_;
  for (const DiskOperation& operation : operations) {
    Done done = std::unexpected(DiskError{writes_ ? "not done, as an operation before it failed"
                                                  : "not done: the directory is only looked at"});
    if (!stopped) {
      done = std::visit([this](const auto& work) { return perform(work); }, operation.work);
    }
    stopped = !done;
    completions.push_back({.number = operation.number, .bytes = std::exchange(read_, {})});
    if (!done) completions.back().error = done.error();
  }
  return completions;
}

FileDisk::Done FileDisk::perform(const Create& work) {
  // Unsynced files stay open, because a later descriptor might not report their write errors.
  if (files_.size() >= max_open_files) {
    std::erase_if(files_, [](const auto& entry) { return entry.second.synced; });
  }
  Descriptor file = open_file(work.file, O_RDWR | O_CREAT | O_EXCL);
  if (!file.open()) return failed("create", work.file);
  // Says at once if the disk is full.
  if (work.size > 0 && !allocate(file, work.size)) {
    const auto no_room = failed("allocate space for", work.file);
    ::unlinkat(opened_->number(), work.file.c_str(), 0);
    return no_room;
  }
  files_[work.file] = {.descriptor = std::move(file)};
  return {};
}

FileDisk::Done FileDisk::perform(const Write& work) {
  return put(work.file, work.offset, work.bytes);
}

FileDisk::Done FileDisk::perform(const Zero& work) {
  // Linux caches a file in units as large as the writes, and a later small write or sync takes time
  // in proportion to the unit that it touches.
  static const std::string zeros(std::size_t{32} << 10, '\0');
  for (std::uint64_t done = 0; done < work.size;) {
    const std::string_view piece = std::string_view(zeros).substr(0, work.size - done);
    if (const Done put_there = put(work.file, work.offset + done, piece); !put_there) {
      return put_there;
    }
    done += piece.size();
  }
  return {};
}

FileDisk::Done FileDisk::put(const std::string& file, std::uint64_t offset,
                             std::string_view bytes) {
  const auto descriptor = writable(file);
  if (!descriptor) return std::unexpected(descriptor.error());
  while (!bytes.empty()) {
    const ssize_t written =
        ::pwrite(*descriptor, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return failed("write to", file);
    bytes.remove_prefix(static_cast<std::size_t>(written));
    offset += static_cast<std::uint64_t>(written);
  }
  return {};
}

FileDisk::Done FileDisk::perform(const Sync& work) {
  const auto descriptor = writable(work.file);
  if (!descriptor) return std::unexpected(descriptor.error());
  if (!sync_file_data(*descriptor)) return failed("sync", work.file);
  files_[work.file].synced = true;
  return {};
}

FileDisk::Done FileDisk::perform(const Rename& work) {
  const int in = opened_->number();
  if (::renameat(in, work.file.c_str(), in, work.to.c_str()) != 0) {
    return failed("rename", work.file);
  }
  files_.erase(work.to);
  if (auto held = files_.extract(work.file)) {
    held.key() = work.to;
    files_.insert(std::move(held));
  }
  return {};
}

// The system frees a file when its name and its last descriptor are gone. For a gigabyte that takes
// several heartbeats, which the log must not wait for. So another thread closes a large file.
FileDisk::Done FileDisk::perform(const Remove& work) {
  constexpr std::uint64_t large_file_bytes = std::uint64_t{8} << 20;
  const bool is_large = size(work.file).value_or(0) >= large_file_bytes;
  Descriptor last(is_large ? ::openat(opened_->number(), work.file.c_str(), O_RDONLY | O_CLOEXEC)
                           : -1);
  if (::unlinkat(opened_->number(), work.file.c_str(), 0) != 0) return failed("remove", work.file);
  files_.erase(work.file);
  if (last.open()) closing_ = close_in_background(std::move(last), std::move(closing_));
  return {};
}

// The space of a file that was just removed may not be free yet.
bool FileDisk::allocate(const Descriptor& file, std::uint64_t bytes) {
  if (allocate_file_space(file.number(), bytes)) return true;
  if (errno != ENOSPC || !closing_) return false;
  std::exchange(closing_, nullptr)();
  return allocate_file_space(file.number(), bytes);
}

FileDisk::Done FileDisk::perform(const SyncDirectory&) {
  if (!sync_directory_entries(opened_->number())) return failed("sync the directory", ".");
  return {};
}

FileDisk::Done FileDisk::perform(const Read& work) {
  auto bytes = read(work.file, work.offset, work.size);
  if (!bytes) return std::unexpected(bytes.error());
  read_ = std::move(*bytes);
  return {};
}

std::expected<int, DiskError> FileDisk::writable(const std::string& file) {
  OpenFile& held = files_[file];
  if (!held.descriptor.open()) held.descriptor = open_file(file, O_RDWR);
  if (!held.descriptor.open()) return failed("open", file);
  held.synced = false;
  return held.descriptor.number();
}

Descriptor FileDisk::open_file(const std::string& file, int flags) const {
  while (true) {
    Descriptor opened(::openat(opened_->number(), file.c_str(), flags | O_CLOEXEC, 0600));
    if (opened.open() || !should_retry_open()) return opened;
  }
}

// Call it after a failed open. If it returns false, errno is unchanged.
bool FileDisk::should_retry_open() const {
  const int error = errno;
  const bool retry = (error == EMFILE || error == ENFILE) && keep_waiting_ && keep_waiting_();
  if (retry) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  errno = error;
  return retry;
}

std::unexpected<DiskError> FileDisk::failed(std::string_view what, const std::string& file) const {
  const int error = errno;
  return std::unexpected(system_error(what, directory_ + "/" + file, error));
}

// ---- reading

std::expected<std::vector<std::string>, DiskError> FileDisk::list() const {
  const auto close = [](DIR* stream) { ::closedir(stream); };
  std::unique_ptr<DIR, decltype(close)> stream(::opendir(directory_.c_str()), close);
  while (!stream && should_retry_open()) stream.reset(::opendir(directory_.c_str()));
  if (!stream) return failed("list", ".");
  std::vector<std::string> names;
  while (true) {
    errno = 0;  // readdir() returns null both at the end and after an error
    const dirent* const entry = ::readdir(stream.get());
    if (entry == nullptr && errno != 0) return failed("list", ".");
    if (entry == nullptr) break;
    const std::string_view name = entry->d_name;
    if (!name.starts_with('.') && name != "lost+found") names.emplace_back(name);
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::expected<std::uint64_t, DiskError> FileDisk::size(const std::string& file) const {
  struct stat found = {};
  if (::fstatat(opened_->number(), file.c_str(), &found, 0) != 0) return failed("read", file);
  return static_cast<std::uint64_t>(found.st_size);
}

std::expected<void, DiskError> FileDisk::read_into(std::span<char> into, const std::string& file,
                                                   std::uint64_t offset) const {
  const Descriptor opened = open_file(file, O_RDONLY);
  if (!opened.open()) return failed("read", file);
  while (!into.empty()) {
    const ssize_t got =
        ::pread(opened.number(), into.data(), into.size(), static_cast<off_t>(offset));
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return failed("read", file);
    if (got == 0)
      return std::unexpected(DiskError{"cannot read " + directory_ + "/" + file +
                                       ": it ends before byte " +
                                       std::to_string(offset + into.size())});
    into = into.subspan(static_cast<std::size_t>(got));
    offset += static_cast<std::uint64_t>(got);
  }
  return {};
}

std::shared_ptr<char[]> FileDisk::memory(std::size_t size) const {
  if (size < 2 * huge_page) return DiskReader::memory(size);
  void* const pages =
      ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED) return DiskReader::memory(size);
  const std::span block(static_cast<char*>(pages), size);
  return {block.data(), [size, prepared = prepare_pages(block)](char* mapped) {
            if (prepared.valid()) prepared.wait();
            ::munmap(mapped, size);
          }};
}

}  // namespace raft::storage
