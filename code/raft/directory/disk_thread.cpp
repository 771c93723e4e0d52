#include "raft/directory/disk_thread.h"

#include <span>
#include <utility>
#include <variant>

namespace raft::net {

DiskThread::DiskThread(storage::FileDisk disk, Ended ended)
    : DiskThread(std::move(disk), std::move(ended), {}) {}

DiskThread::DiskThread(storage::FileDisk disk, Ended ended, SyncObserver on_sync)
    : disk_(std::move(disk)),
      ended_(std::move(ended)),
      on_sync_(std::move(on_sync)),
      thread_([this] { work(); }) {}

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

void DiskThread::work() {
  for (auto batches = take(); !batches.empty(); batches = take()) {
    for (auto& operations : batches) ended_(perform(std::exchange(operations, {})));
  }
}

}  // namespace raft::net
