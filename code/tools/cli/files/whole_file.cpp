#include "tools/cli/files/whole_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>
#include <vector>

#include "analysis/text/counted.h"
#include "analysis/text/nearest_word.h"

namespace raft {
namespace {

// The file that is being written, for the signal handler, which may only look at plain memory.
std::array<char, 4096> unfinished_path{};
std::atomic<bool> unfinished = false;

void end_at_once(int signal_number) {
  if (unfinished) unlink(unfinished_path.data());
  signal(signal_number, SIG_DFL);
  raise(signal_number);
}

// The file behind a descriptor, closed at the end.
class Descriptor {
 public:
  explicit Descriptor(int number) : number_(number) {}
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  ~Descriptor() {
    if (number_ > STDERR_FILENO) ::close(number_);
  }
  int number() const { return number_; }
  bool open() const { return number_ >= 0; }
  bool close() { return ::close(std::exchange(number_, -1)) == 0; }

 private:
  int number_;
};

std::unexpected<std::string> cannot(std::string_view what, const std::string& path) {
  const std::string reason = std::generic_category().message(errno);
  return std::unexpected(fmt::format("cannot {} '{}': {}", what, path, reason));
}

bool write_all(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

std::expected<void, std::string> write_directly(const std::string& path, std::string_view bytes) {
  Descriptor file(::open(path.c_str(), O_WRONLY | O_TRUNC | O_CLOEXEC));
  if (!file.open() || !write_all(file.number(), bytes)) return cannot("write", path);
  return {};
}

std::string limit_text(std::size_t bytes) {
  if (bytes % (1 << 20) == 0) return fmt::format("{} MiB", bytes >> 20);
  if (bytes % (1 << 10) == 0) return fmt::format("{} KiB", bytes >> 10);
  return with_commas(bytes) + " bytes";
}

// Checks a file against a limit while it is being read.
class InputMeter {
 public:
  explicit InputMeter(const InputLimit& limit) : limit_(limit) {}

  // Each returns how the limit is exceeded, if it is.
  std::optional<std::string> check_size(std::size_t bytes) const {
    if (bytes <= limit_.bytes) return std::nullopt;
    return fmt::format("{} can have at most {}", limit_.kind, limit_text(limit_.bytes));
  }
  std::optional<std::string> add(std::string_view chunk) {
    bytes_ += chunk.size();
    if (auto excess = check_size(bytes_)) return excess;
    while (!chunk.empty()) {
      if (line_ > limit_.lines) {
        return fmt::format("{} can have at most {} lines", limit_.kind, with_commas(limit_.lines));
      }
      const std::size_t end = std::min(chunk.find('\n'), chunk.size());
      line_bytes_ += end;
      if (line_bytes_ > limit_.line_bytes) {
        return fmt::format("line {} is longer than {}, the limit for {}", line_,
                           limit_text(limit_.line_bytes), limit_.kind);
      }
      if (end == chunk.size()) break;
      chunk.remove_prefix(end + 1);
      ++line_;
      line_bytes_ = 0;
    }
    return std::nullopt;
  }

 private:
  InputLimit limit_;
  std::size_t bytes_ = 0;
  std::size_t line_ = 1;
  std::size_t line_bytes_ = 0;
};

std::unexpected<std::string> too_large(const std::string& path, const std::string& excess) {
  return std::unexpected(fmt::format("{} is too large: {}; split or shorten it",
                                     path == "-" ? "standard input" : "'" + path + "'", excess));
}

// Where the path leads, through symbolic links.
std::string target_of(const std::string& path) {
  std::error_code error;
  const auto target = std::filesystem::weakly_canonical(path, error);
  return error ? path : target.string();
}

}  // namespace

std::string no_such_file(const std::string& path) {
  namespace fs = std::filesystem;
  const fs::path folder = fs::path(path).parent_path();
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator at(folder.empty() ? "." : folder, error), end; !error && at != end;
       at.increment(error)) {
    names.push_back(at->path().filename().string());
  }
  std::ranges::sort(names);  // so that of two that are as near it is always the same
  const std::string typed = fs::path(path).filename().string();
  const std::vector<std::string_view> views(names.begin(), names.end());
  const std::string meant(nearest_word(typed, views));
  return fmt::format("cannot read '{}': No such file or directory{}", path,
                     meant.empty() ? "" : "; did you mean '" + (folder / meant).string() + "'?");
}

std::expected<std::string, std::string> read_file(const std::string& path,
                                                  const InputLimit& limit) {
  Descriptor file(path == "-" ? STDIN_FILENO : ::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.open()) {
    return errno == ENOENT ? std::unexpected(no_such_file(path)) : cannot("read", path);
  }
  InputMeter meter(limit);
  std::string bytes;
  if (struct stat status{}; ::fstat(file.number(), &status) == 0 && S_ISREG(status.st_mode)) {
    const auto size = static_cast<std::size_t>(status.st_size);
    if (const auto excess = meter.check_size(size)) return too_large(path, *excess);
    bytes.reserve(size);
  }
  std::array<char, 65536> piece;
  while (true) {
    const ssize_t length = ::read(file.number(), piece.data(), piece.size());
    if (length < 0 && errno == EINTR) continue;
    if (length < 0) return cannot("read", path);
    if (length == 0) return bytes;
    const std::string_view chunk(piece.data(), static_cast<std::size_t>(length));
    if (const auto excess = meter.add(chunk)) return too_large(path, *excess);
    bytes += chunk;
  }
}

std::expected<void, std::string> write_file(const std::string& path, std::string_view bytes) {
  struct stat present{};
  const bool exists = ::stat(path.c_str(), &present) == 0;
  if (exists && !S_ISREG(present.st_mode)) return write_directly(path, bytes);

  const std::string target = target_of(path);
  const std::string beside = fmt::format("{}.{}.unfinished", target, ::getpid());
  if (beside.size() >= unfinished_path.size()) {
    errno = ENAMETOOLONG;
    return cannot("write", path);
  }
  std::memcpy(unfinished_path.data(), beside.c_str(), beside.size() + 1);
  unfinished = true;
  Descriptor file(::open(beside.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666));
  bool done = file.open() && write_all(file.number(), bytes);
  if (done && exists) done = ::fchmod(file.number(), present.st_mode & 07777) == 0;
  done = done && file.close() && ::rename(beside.c_str(), target.c_str()) == 0;
  const int reason = errno;
  if (!done) ::unlink(beside.c_str());
  unfinished = false;
  errno = reason;
  if (!done) return cannot("write", path);
  return {};
}

void clean_up_when_interrupted() {
  for (const int signal_number : {SIGINT, SIGTERM, SIGHUP}) {
    struct sigaction present{};
    sigaction(signal_number, nullptr, &present);
    if (present.sa_handler != SIG_IGN) signal(signal_number, end_at_once);
  }
}

}  // namespace raft
