#include "raftd/base/log_outputs.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <future>
#include <list>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "raftd/base/log_line.h"

namespace raft::service {
namespace {

constexpr std::size_t max_queued_log_bytes = std::size_t{256} << 10;  // for each output
constexpr std::chrono::milliseconds log_write_timeout{50};
constexpr std::chrono::seconds log_flush_timeout{1};

// Blocks, even if the file was inherited in non-blocking mode. Returns false on an error.
bool write_whole(int file, std::string_view text) {
  while (!text.empty()) {
    const ssize_t size = ::write(file, text.data(), text.size());
    if (size >= 0) {
      text.remove_prefix(static_cast<std::size_t>(size));
    } else if (errno == EAGAIN) {
      pollfd writable = {.fd = file, .events = POLLOUT, .revents = 0};
      ::poll(&writable, 1, -1);
    } else if (errno != EINTR) {
      return false;
    }
  }
  return true;
}

// Must never be destroyed, because its thread may be stuck in a write until the process exits.
class LogOutput {
 public:
  using Deadline = std::chrono::steady_clock::time_point;

  explicit LogOutput(int file) : file_(file) {
    // The thread inherits the mask. It must not take SIGTERM away from the main thread.
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    std::thread([this] { write_forever(); }).detach();
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
  }

  void push(std::string_view text) {
    const std::lock_guard lock(mutex_);
    if (queued_bytes_ >= max_queued_log_bytes) {
      ++dropped_;
      return;
    }
    report_dropped();
    enqueue({std::string(text), 1});
  }

  void wait_unless_behind(Deadline deadline) {
    std::unique_lock lock(mutex_);
    if (!behind_) behind_ = !wait_until_drained(lock, deadline);
  }

  void flush(Deadline deadline) {
    std::unique_lock lock(mutex_);
    wait_until_drained(lock, deadline);
  }

 private:
  struct Line {
    std::string text;
    std::uint64_t count;  // the lines that go unreported if this one is lost
  };

  // A condition variable could time this wait by the wall clock (base/sleep.h).
  bool wait_until_drained(std::unique_lock<std::mutex>& lock, Deadline deadline) {
    if (queue_.empty()) return true;
    const std::future<void> drained = waiters_.emplace_back().get_future();
    lock.unlock();
    drained.wait_until(deadline);
    lock.lock();
    return drained.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  }

  // This function and the next need the lock.
  void enqueue(Line line) {
    queued_bytes_ += line.text.size();
    queue_.push_back(std::move(line));
    queued_.notify_one();
  }

  void report_dropped() {
    if (dropped_ == 0) return;
    const std::string message = fmt::format(
        "dropped {} log lines, because this output was full or closed. Check its reader or disk",
        dropped_);
    enqueue({format_log_line(Gravity::warning, message), std::exchange(dropped_, 0)});
  }

  [[noreturn]] void write_forever() {
    std::unique_lock lock(mutex_);
    while (true) {
      queued_.wait(lock, [this] { return !queue_.empty(); });
      const Line& line = queue_.front();  // appending to a deque keeps this valid
      lock.unlock();
      const bool written = write_whole(file_, line.text);
      lock.lock();
      if (!written) dropped_ += line.count;
      queued_bytes_ -= line.text.size();
      queue_.pop_front();
      if (written && queue_.empty()) report_dropped();
      if (!queue_.empty()) continue;
      behind_ = false;
      for (std::promise<void>& waiter : waiters_) waiter.set_value();
      waiters_.clear();
    }
  }

  const int file_;
  std::mutex mutex_;  // guards the rest
  std::condition_variable queued_;
  std::vector<std::promise<void>> waiters_;  // for the queue to drain
  std::deque<Line> queue_;                   // the first is being written
  std::size_t queued_bytes_ = 0;
  std::uint64_t dropped_ = 0;  // since the last report
  bool behind_ = false;        // a wait has timed out, and the queue has not been empty since
};

std::list<LogOutput>& log_outputs() {
  static auto* const outputs = new std::list<LogOutput>;
  return *outputs;
}

int open_log_target(const std::string& target) {
  if (target == "stdout") return STDOUT_FILENO;
  if (target == "stderr" || target == "default" || target == "systemd/journal") {
    return STDERR_FILENO;
  }
  return ::open(target.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
}

}  // namespace

std::expected<void, std::string> open_log_outputs(const std::vector<std::string>& targets) {
  std::vector<int> files;
  for (const std::string& target : targets) {
    const int file = open_log_target(target);
    if (file < 0) {
      const std::string reason = std::generic_category().message(errno);
      for (const int opened : files) {
        if (opened > STDERR_FILENO) ::close(opened);
      }
      return std::unexpected(fmt::format("--log-outputs: cannot open {}: {}", target, reason));
    }
    if (std::ranges::count(files, file) == 0) files.push_back(file);
  }
  if (files.empty()) files.push_back(STDERR_FILENO);
  for (const int file : files) log_outputs().emplace_back(file);
  return {};
}

void write_to_log_outputs(std::string_view text) {
  if (log_outputs().empty()) write_whole(STDERR_FILENO, text);
  for (LogOutput& output : log_outputs()) output.push(text);
  const auto deadline = std::chrono::steady_clock::now() + log_write_timeout;
  for (LogOutput& output : log_outputs()) output.wait_unless_behind(deadline);
}

void flush_log_outputs() {
  const auto deadline = std::chrono::steady_clock::now() + log_flush_timeout;
  for (LogOutput& output : log_outputs()) output.flush(deadline);
}

}  // namespace raft::service
