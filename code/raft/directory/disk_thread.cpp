#include "raft/directory/disk_thread.h"

#include <new>
#include <span>
#include <utility>
#include <variant>

namespace raft::net {

DiskThread::DiskThread(storage::FileDisk disk, Ended ended, SyncObserver on_sync,
                       WaitObserver on_wait)
    : disk_(std::move(disk)),
      ended_(std::move(ended)),
      on_sync_(std::move(on_sync)),
      on_wait_(std::move(on_wait)) {
  disk_.wait_for_descriptors([this] { return keep_waiting(); });
  thread_ = std::thread([this] { work(); });
}

DiskThread::~DiskThread() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

void DiskThread::ask(storage::DiskOperations operations) {
  if (operations.empty()) return;
  {
    const std::lock_guard lock(mutex_);
    queue_.push_back(std::move(operations));
  }
  changed_.notify_one();
}

std::vector<storage::DiskCompletion> DiskThread::perform(const storage::DiskOperations& asked) {
  std::vector<storage::DiskCompletion> completions;
  for (const auto& operation : asked) completions.push_back(perform_one(operation));
  return completions;
}

// Later operations can depend on the one that failed: removing the old snapshot, for example.
storage::DiskCompletion DiskThread::perform_one(const storage::DiskOperation& operation) {
  if (out_of_memory_ && !failure_) {
    failure_ = {"not enough memory for a disk operation; raise the memory limit and restart"};
  }
  if (failure_) return {operation.number, failure_};
  const auto start = std::chrono::steady_clock::now();
  storage::DiskCompletion completion = std::move(disk_.perform(std::span(&operation, 1)).front());
  const auto* const sync = std::get_if<storage::Sync>(&operation.work);
  if (sync != nullptr && on_sync_) on_sync_(sync->file, std::chrono::steady_clock::now() - start);
  failure_ = completion.error;
  return completion;
}

// Waits for work. Returns nothing only when the thread is to stop.
std::vector<storage::DiskOperations> DiskThread::take() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return stopping_ || !queue_.empty(); });
  return std::exchange(queue_, {});
}

// Reporting the failure takes memory too, so that may need several attempts.
void DiskThread::perform_and_report(const storage::DiskOperations& asked) {
  reported_wait_ = false;
  while (true) {
    try {
      return ended_(perform(asked));
    } catch (const std::bad_alloc&) {
      if (!std::exchange(out_of_memory_, true)) continue;
      if (stopping()) return;
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }
}

bool DiskThread::keep_waiting() {
  if (stopping()) return false;
  if (on_wait_ && !std::exchange(reported_wait_, true)) {
    on_wait_(
        "too many open files, so writes to the log are waiting. Close some files, or raise the "
        "limit (ulimit -n)");
  }
  return true;
}

bool DiskThread::stopping() {
  const std::lock_guard lock(mutex_);
  return stopping_;
}

void DiskThread::work() {
  for (auto batches = take(); !batches.empty(); batches = take()) {
    for (auto& operations : batches) perform_and_report(std::exchange(operations, {}));
  }
}

}  // namespace raft::net
