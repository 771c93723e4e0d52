#include "raft/net/replica_threads.h"

#include <algorithm>
#include <exception>
#include <new>
#include <utility>

#include "raft/net/replica_options.h"
#include "raft/replica/errors.h"
#include "raft/transport/unlocked.h"

namespace raft::net {
namespace {

using namespace std::chrono_literals;

constexpr const char* replica_stopped = "the replica has stopped";

thread_local const ReplicaThreads* owner_of_this_thread = nullptr;
thread_local bool is_in_batch = false;

// Sets a flag for its own lifetime.
class Raised {
 public:
  explicit Raised(bool& flag) : flag_(flag) { flag_ = true; }
  ~Raised() { flag_ = false; }

 private:
  bool& flag_;
};

}  // namespace

// ---- Starting and stopping

ReplicaThreads::ReplicaThreads(const ReplicaOptions& options, ReplicaCore core,
                               MachineRunner& runner)
    : options_(options),
      tick_interval_(tick_interval(options)),
      runner_(runner),
      status_(core.status()),
      core_(std::move(core)),
      out_(core_.outputs()) {}

ReplicaThreads::~ReplicaThreads() { stop(); }

// The threads wait for the lock, so they do nothing unless all of them start.
std::expected<void, std::string> ReplicaThreads::start(Configuration initial, ReplicaTls tls,
                                                       const std::vector<Address>& ips,
                                                       storage::FileDisk disk) {
  const Lock lock(loop_.mutex());
  finished_ = true;
  network_.emplace(options_, std::move(initial), std::move(tls), loop_, core_,
                   [this](std::string message) { log(std::move(message)); });
  if (auto listening = network_->listen(ips); !listening) return listening;
  disk_.emplace(
      std::move(disk), [this](const auto& completions) { disk_finished(completions); },
      DiskThread::SyncObserver(),
      [this](std::string message) {
        const Lock log_lock(loop_.mutex());
        log(std::move(message));
      });
  for (const auto step : {&ReplicaThreads::main_step, &ReplicaThreads::standby_step,
                          &ReplicaThreads::snapshot_step}) {
    threads_.emplace_back(&ReplicaThreads::run, this, step);
  }
  next_tick_ = Clock::now() + tick_interval_;
  finished_ = false;
  return {};
}

void ReplicaThreads::stop() {
  {
    Lock lock(loop_.mutex());
    if (std::exchange(stopping_, true)) return;
    guard(lock, [this] {
      if (finished_) return;
      core_.shut_down(replica_stopped);
      loop_.wake();
    });
  }
  for (std::thread& thread : threads_) thread.join();
  disk_.reset();
  network_.reset();
}

void ReplicaThreads::run(void (ReplicaThreads::*step)(Lock&)) {
  owner_of_this_thread = this;
  Lock lock(loop_.mutex());
  while (!finished_) guard(lock, [&] { (this->*step)(lock); });
}

// An exception must stop the replica, and not its host. It can leave the core in any state, so all
// that remains is to fail the requests. That takes memory too, and the next turn tries again.
void ReplicaThreads::guard(Lock& lock, const auto& action) {
  try {
    return action();
  } catch (const std::bad_alloc&) {
    abandon("out of memory; raise the memory limit and restart");
  } catch (const std::exception& exception) {
    abandon(exception.what());
  }
  const Unlocked unlocked(lock);
  std::this_thread::sleep_for(10ms);
}

void ReplicaThreads::abandon(const char* cause) try {
  disk_failed_ = true;  // operations may have been lost
  out_.disk.clear();
  out_.frames.clear();
  out_.responses.clear();
  if (network_) network_->disconnect();
  core_.fail(cause);
} catch (const std::bad_alloc&) {
  core_.fail("out of memory");  // short enough to need none
}

// ---- The application's threads

// A thread that runs a batch takes a turn after it anyway.
void ReplicaThreads::submit(Request request, Callback done, bool blocking) {
  if (!done) done = [](const Result&) {};
  const bool first = queue_.push(std::move(request), std::move(done), blocking);
  if (first && !(is_in_batch && is_own_thread())) loop_.wake();
}

ReplicaStatus ReplicaThreads::status() const {
  const std::lock_guard lock(status_mutex_);
  return status_;
}

bool ReplicaThreads::is_own_thread() const { return owner_of_this_thread == this; }

// Messages can contain text from the network.
void ReplicaThreads::log(std::string message) const {
  std::ranges::replace_if(message, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
  if (options_.log) options_.log("replica " + std::to_string(options_.id) + ": " + message);
}

// ---- A turn, on any thread

void ReplicaThreads::turn() {
  skip_missed_ticks();  // so that a new request's deadline counts from the right time
  if (calls_.empty()) queue_.take(calls_);
  for (Call& call : calls_) {
    const bool was_submitted = !call.done;  // by a turn that then threw
    if (!was_submitted) core_.submit(call);
  }
  calls_.clear();
  core_.proceed();
  // The frames go first, because a follower's write starts later than ours and is waited for too.
  network_->send(out_);
  disk_->ask(std::exchange(out_.disk, {}));
  queue_.set_pending(core_.pending());
  publish_status();  // before a caller can see its result
  for (std::string& message : std::exchange(out_.log, {})) log(std::move(message));
  for (auto& [done, result] : out_.results) done(std::move(result));
  out_.results.clear();

  const bool has_view = static_cast<bool>(out_.view);
  if (has_view) view_ = std::exchange(out_.view, nullptr);
  if (has_view || (awaits_disk_for_snapshot_ && !must_wait_for_disk())) {
    snapshot_changed_.notify_one();
  }
}

// The turn of the disk thread or the snapshot thread.
void ReplicaThreads::turn_aside() {
  turn();
  if (main_is_idle_ && core_.has_work()) loop_.wake();
}

void ReplicaThreads::publish_status() {
  const std::lock_guard lock(status_mutex_);
  core_.update_status(status_);
}

// Input is handled before the tick, so a thread that was stalled does not mistake its own delay for
// a silent leader.
void ReplicaThreads::poll(Lock& lock, bool wait) {
  loop_.poll(lock, wait ? std::optional(next_tick_) : std::nullopt);
  skip_missed_ticks();
  if (Clock::now() < next_tick_) return;
  next_tick_ += tick_interval_;
  core_.tick();
  network_->tick();
}

void ReplicaThreads::skip_missed_ticks() {
  const auto missed = (Clock::now() - next_tick_) / tick_interval_;
  if (missed <= 0) return;
  next_tick_ += missed * tick_interval_;
  core_.missed_ticks(static_cast<std::uint64_t>(missed));
}

// ---- The main thread

void ReplicaThreads::main_step(Lock& lock) {
  if (!standby_has_sockets_) {
    const Raised idle(main_is_idle_);
    poll(lock, !core_.has_work() && queue_.empty());
  } else if (!core_.has_work()) {
    const Raised idle(main_is_idle_);
    loop_.wake();
    sockets_returned_.wait(lock, [this] { return !standby_has_sockets_; });
  }
  turn();

  if (core_.take_work(work_)) {
    run_work(lock);
    // The callbacks of the commands that were just applied need not wait for the sockets.
    if (core_.take_callbacks(work_)) run_work(lock);
  }

  if (!stopping_ || !core_.stopped()) return;
  // Otherwise a thread that keeps calling could keep this one busy with rejections forever.
  queue_.close(rejection(Error::Cause::stopped, replica_stopped).error());
  if (!queue_.empty() || core_.pending().count > 0 || core_.has_work()) return;
  if (standby_has_sockets_) return;
  finished_ = true;
  snapshot_changed_.notify_one();
}

// Even a batch that throws must be finished, or no later one could tell the callers.
void ReplicaThreads::run_work(Lock& lock) {
  queue_.set_pending(core_.pending());  // a callback may replace its request
  ++batches_;
  guard(lock, [&] {
    const Raised busy(main_is_busy_);
    const Unlocked unlocked(lock);
    const Raised in_batch(is_in_batch);
    runner_.run(work_);
  });
  core_.finish_work(work_);
  turn();
}

// ---- The standby thread

void ReplicaThreads::standby_step(Lock& lock) {
  const std::uint64_t batches = batches_;
  {
    const Unlocked unlocked(lock);
    std::this_thread::sleep_for(std::clamp<Clock::duration>(tick_interval_, 1ms, 10ms));
  }
  if (!main_is_busy_ || batches_ != batches) return;

  standby_has_sockets_ = true;
  while (!main_is_idle_) {
    guard(lock, [&] {
      poll(lock, queue_.empty());
      turn();
    });
  }
  standby_has_sockets_ = false;
  sockets_returned_.notify_one();
}

// ---- The disk thread

void ReplicaThreads::disk_finished(const std::vector<storage::DiskCompletion>& completions) {
  owner_of_this_thread = this;
  Lock lock(loop_.mutex());
  guard(lock, [&] {
    for (const storage::DiskCompletion& completion : completions) {
      disk_failed_ = disk_failed_ || completion.error;
      core_.completed(completion);
    }
    if (!finished_) turn_aside();
  });
}

// ---- The snapshot thread

void ReplicaThreads::snapshot_step(Lock& lock) {
  snapshot_changed_.wait(lock, [this] { return view_ || finished_; });
  if (!view_) return;
  SnapshotView view = std::exchange(view_, nullptr);
  const bool is_needed = core_.snapshot_bytes_wanted().has_value();
  std::optional<std::string> failure;
  {
    const Unlocked unlocked(lock);
    if (is_needed) failure = runner_.write(view, [this](auto chunk) { return write_chunk(chunk); });
    view = nullptr;
  }
  core_.end_snapshot(std::move(failure));
  if (!finished_) turn_aside();
}

// The view waits for the disk, so the replica never has more than a chunk of it in memory.
std::optional<std::uint64_t> ReplicaThreads::write_chunk(std::string_view chunk) {
  Lock lock(loop_.mutex());
  {
    const Raised waiting(awaits_disk_for_snapshot_);
    snapshot_changed_.wait(lock, [this] { return !must_wait_for_disk(); });
  }
  const std::optional<std::uint64_t> wanted = core_.snapshot_bytes_wanted();
  if (!wanted) return std::nullopt;
  guard(lock, [&] {
    core_.write_snapshot(chunk);
    turn_aside();
  });
  return wanted;
}

}  // namespace raft::net
