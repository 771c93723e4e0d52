#pragma once
/// @file
/// The threads that run a ReplicaCore. One lock, EventLoop::mutex(), guards the core and the
/// sockets. A thread releases it for whatever can take long, and then takes a turn itself, instead
/// of waking another for that.
///
/// - The *main* thread waits for the sockets, and calls the state machine and the callbacks.
/// - The *standby* thread looks once per tick whether the main thread is stuck in such a call, and
///   then takes over the sockets and the ticks. So a fast call costs no hand-over.
/// - The *disk* thread performs the disk operations, and sends the messages that waited for them.
/// - The *snapshot* thread writes the state machine's views.

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <expected>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "raft/directory/disk_thread.h"
#include "raft/net/replica_network.h"
#include "raft/net/replica_types.h"
#include "raft/net/request_queue.h"
#include "raft/replica/machine_runner.h"
#include "raft/replica/replica_core.h"
#include "raft/transport/event_loop.h"

namespace raft::net {

/// The public methods are thread-safe, except start().
class ReplicaThreads {
 public:
  /// `options` and `runner` must outlive this object.
  ReplicaThreads(const ReplicaOptions& options, ReplicaCore core, MachineRunner& runner);
  /// Calls stop().
  ~ReplicaThreads();

  /// Throws if a thread or a file descriptor is unavailable.
  std::expected<void, std::string> start(Configuration initial, ReplicaTls tls,
                                         const std::vector<Address>& ips, storage::FileDisk disk);
  void submit(Request request, Callback done, bool blocking);
  ReplicaStatus status() const;
  /// Whether the caller is one of these threads.
  bool is_own_thread() const;
  /// Stops the core, and waits for the threads. It may be repeated, but not concurrently.
  void stop();
  /// Whether the log may be incomplete. Call it after stop().
  bool disk_failed() const { return disk_failed_; }
  void log(std::string message) const;

 private:
  using Clock = std::chrono::steady_clock;
  using Lock = std::unique_lock<std::mutex>;

  void run(void (ReplicaThreads::*step)(Lock&));
  void guard(Lock& lock, const auto& action);
  void abandon(const char* cause);

  void main_step(Lock& lock);
  void standby_step(Lock& lock);
  void snapshot_step(Lock& lock);
  void disk_finished(const std::vector<storage::DiskCompletion>& completions);

  void poll(Lock& lock, bool wait);
  void skip_missed_ticks();
  void turn();
  void turn_aside();
  void publish_status();
  void run_work(Lock& lock);
  bool must_wait_for_disk() const { return core_.snapshot_bytes_wanted() == 0U; }
  std::optional<std::uint64_t> write_chunk(std::string_view chunk);

  const ReplicaOptions& options_;
  const Clock::duration tick_interval_;
  MachineRunner& runner_;
  RequestQueue queue_;
  mutable std::mutex status_mutex_;
  ReplicaStatus status_;  // a copy, so that status() never waits for a turn
  EventLoop loop_;

  // The loop's mutex guards these.
  ReplicaCore core_;
  ReplicaCore::Outputs& out_;
  std::optional<ReplicaNetwork> network_;
  std::vector<Call> calls_;  // from the queue
  Clock::time_point next_tick_;
  bool stopping_ = false;
  bool finished_ = false;  // the threads must end
  bool disk_failed_ = false;

  MachineWork work_;           // which the main thread alone uses
  std::uint64_t batches_ = 0;  // that it has begun
  bool main_is_busy_ = false;  // with a batch
  bool main_is_idle_ = false;  // it waits for the sockets, or for the standby thread to return them
  bool standby_has_sockets_ = false;
  std::condition_variable sockets_returned_;
  std::condition_variable snapshot_changed_;
  bool awaits_disk_for_snapshot_ = false;
  SnapshotView view_;

  std::optional<DiskThread> disk_;
  std::vector<std::thread> threads_;
};

}  // namespace raft::net
