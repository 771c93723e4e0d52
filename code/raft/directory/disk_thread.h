#pragma once
/// @file
/// The thread that waits for the disk, so that the one that decides need not.

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "raft/storage/disk.h"
#include "raft/storage/file_disk.h"

namespace raft::net {

/// Performs disk operations in the order in which they were asked for. An operation waits while no
/// file descriptor is available, and fails if no memory is.
class DiskThread {
 public:
  /// Hears of operations that have ended, on the disk's thread.
  using Ended = std::function<void(std::vector<storage::DiskCompletion>)>;

  /// Receives the duration of each sync of a file, on the disk's thread.
  using SyncObserver = std::function<void(const std::string& file, std::chrono::nanoseconds)>;

  /// Receives a line for the log when an operation starts to wait, on the disk's thread.
  using WaitObserver = std::function<void(std::string)>;

  /// Throws std::system_error if no thread is available. The observers may be empty.
  DiskThread(storage::FileDisk disk, Ended ended, SyncObserver on_sync = {},
             WaitObserver on_wait = {});
  /// Waits until all is done that was asked for, but not for a file descriptor or for memory.
  ~DiskThread();

  void ask(storage::DiskOperations operations);

 private:
  void work();
  std::vector<storage::DiskOperations> take();
  void perform_and_report(const storage::DiskOperations& asked);
  bool keep_waiting();
  bool stopping();
  std::vector<storage::DiskCompletion> perform(const storage::DiskOperations& asked);
  storage::DiskCompletion perform_one(const storage::DiskOperation& operation);

  storage::FileDisk disk_;
  std::optional<storage::DiskError> failure_;  // the first; nothing is performed after it
  bool out_of_memory_ = false;
  bool reported_wait_ = false;  // for the current batch
  Ended ended_;
  SyncObserver on_sync_;
  WaitObserver on_wait_;
  std::mutex mutex_;  // guards queue_ and stopping_
  std::condition_variable changed_;
  std::vector<storage::DiskOperations> queue_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace raft::net
