#include "service/rpc/callback_threads.h"

#include <grpc/grpc.h>
#include <grpc/support/time.h>
#include <grpcpp/completion_queue.h>
#include <grpcpp/grpcpp.h>
#include <pthread.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace raft::service {
namespace {

std::atomic<grpc_completion_queue*> callback_queue = nullptr;
thread_local bool on_callback_thread = false;
std::mutex idle_tasks_mutex;
std::vector<std::move_only_function<void()>> idle_tasks;  // shared, in case a thread is stuck

void run_callback(void* tag, int success) {
  auto* const callback = static_cast<grpc_completion_queue_functor*>(tag);
  callback->functor_run(callback, success);
}

}  // namespace

void run_when_idle(std::move_only_function<void()> task) {
  if (!on_callback_thread) return task();
  const std::lock_guard lock(idle_tasks_mutex);
  idle_tasks.push_back(std::move(task));
}

void run_with_completion(std::move_only_function<void()> task) {
  grpc_completion_queue* const queue = callback_queue;
  if (queue == nullptr) return task();
  grpc_completion_queue_thread_local_cache_init(queue);
  task();
  void* tag = nullptr;
  int success = 0;
  if (grpc_completion_queue_thread_local_cache_flush(queue, &tag, &success) != 0) {
    run_callback(tag, success);
  }
}

}  // namespace raft::service

#if GRPC_CPP_VERSION_MAJOR == 1 && GRPC_CPP_VERSION_MINOR == 51

namespace raft::service {
namespace {

std::chrono::nanoseconds cpu_time(clockid_t clock) {
  timespec time = {};
  ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

class CallbackThreads {
 public:
  CallbackThreads() {
    callback_queue = queue_.cq();
    threads_.resize(std::clamp(std::thread::hardware_concurrency() / 2, 1U, 16U));
    std::vector<clockid_t> clocks;
    for (std::jthread& thread : threads_) {
      thread = std::jthread([this] { work(); });
      ::pthread_getcpuclockid(thread.native_handle(), &clocks.emplace_back());
    }
    threads_.emplace_back([this, clocks] { stand_by(clocks); });
  }
  ~CallbackThreads() {
    callback_queue = nullptr;
    queue_.Shutdown();
  }

  grpc::CompletionQueue& queue() { return queue_; }

 private:
  static constexpr int max_events_before_idle_tasks = 64;
  // A poll handles one socket, and may yield no event although other sockets are ready.
  static constexpr int empty_polls_until_idle = 2;
  static constexpr std::chrono::milliseconds standby_interval{10};
  static constexpr int overload_percent = 67;  // of one core for each worker

  void work() {
    ::pthread_setname_np(::pthread_self(), "grpc-callbacks");
    on_callback_thread = true;
    while (turn()) ++turns_;
  }

  // This thread works only while the others are overloaded or make no progress. They may be idle,
  // or stuck: gRPC reads a socket until it is empty, so one client can keep a thread to itself.
  void stand_by(const std::vector<clockid_t>& workers) {
    ::pthread_setname_np(::pthread_self(), "grpc-standby");
    on_callback_thread = true;
    const auto total_cpu_time = [&] {
      std::chrono::nanoseconds total = cpu_time(CLOCK_THREAD_CPUTIME_ID);
      for (const clockid_t worker : workers) total += cpu_time(worker);
      return total;
    };
    for (bool needed = false;;) {
      const std::uint64_t turns = turns_;
      const auto cpu = total_cpu_time();
      const auto start = std::chrono::steady_clock::now();
      if (needed) {
        run_idle_tasks();
        while (std::chrono::steady_clock::now() < start + standby_interval) {
          if (!turn()) return;
        }
      } else {
        std::this_thread::sleep_for(standby_interval);
      }
      const auto available = (std::chrono::steady_clock::now() - start) * std::ssize(workers);
      needed = turns_ == turns || (total_cpu_time() - cpu) * 100 > available * overload_percent;
    }
  }

  // Returns false once the queue has shut down.
  bool turn() {
    if (poll(gpr_inf_future(GPR_CLOCK_MONOTONIC)) == GRPC_QUEUE_SHUTDOWN) return false;
    run_idle_tasks();
    return true;
  }

  void run_idle_tasks() {
    std::unique_lock lock(idle_tasks_mutex);
    if (idle_tasks.empty()) return;
    lock.unlock();
    run_ready_events();
    lock.lock();
    auto tasks = std::exchange(idle_tasks, {});
    lock.unlock();
    for (auto& task : tasks) task();
  }

  void run_ready_events() {
    int empty_polls = 0;
    for (int i = 0; i < max_events_before_idle_tasks && empty_polls < empty_polls_until_idle; ++i) {
      const bool ran = poll(gpr_inf_past(GPR_CLOCK_MONOTONIC)) == GRPC_OP_COMPLETE;
      empty_polls = ran ? 0 : empty_polls + 1;
    }
  }

  grpc_completion_type poll(gpr_timespec deadline) {
    const grpc_event event = grpc_completion_queue_next(queue_.cq(), deadline, nullptr);
    if (event.type == GRPC_OP_COMPLETE) run_callback(event.tag, event.success);
    return event.type;
  }

  grpc::CompletionQueue queue_;
  std::atomic<std::uint64_t> turns_ = 0;  // not counting those of the standby thread
  std::vector<std::jthread> threads_;     // last, so that they stop first
};

std::mutex callback_threads_mutex;  // guards the next two
int callback_threads_users = 0;     // servers and channels
CallbackThreads* callback_threads = nullptr;

}  // namespace
}  // namespace raft::service

// The dynamic linker prefers these definitions to the library's. They are weak, so that a static
// library's own win without an error.
[[gnu::weak]] grpc::CompletionQueue* grpc::CompletionQueue::CallbackAlternativeCQ() {
  using namespace raft::service;
  const std::lock_guard lock(callback_threads_mutex);
  if (callback_threads_users++ == 0) callback_threads = new CallbackThreads;
  return &callback_threads->queue();
}

[[gnu::weak]] void grpc::CompletionQueue::ReleaseCallbackAlternativeCQ(CompletionQueue*) {
  using namespace raft::service;
  const std::lock_guard lock(callback_threads_mutex);
  if (--callback_threads_users == 0) delete callback_threads;
}

#endif
