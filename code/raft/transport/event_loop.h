#pragma once
/// @file
/// The thread that owns a replica: it reads sockets, runs posted tasks and delivers ticks.

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>

#include "raft/core/move_only_function.h"

namespace raft_boost::asio {  // Boost.Asio, as net/net.cmake renames it
class io_context;
}

namespace raft::net {

/// One thread that works in turns. A turn handles ready sockets and posted tasks, calls `on_tick`
/// if a tick is due, and then calls `on_turn` once. Under load, one disk write and one message to
/// each follower therefore serve all the requests that arrived during the previous turn.
class EventLoop {
 public:
  using Task = MoveOnlyFunction<void()>;

  /// Called on the loop's thread. Any function may be empty.
  struct Hooks {
    std::chrono::steady_clock::duration tick_interval = std::chrono::seconds(1);
    /// Ticks that a stalled thread missed are not made up.
    std::function<void()> on_tick = {};
    /// Returns true if work remains, so that the next turn starts without waiting.
    std::function<bool()> on_turn = {};
  };

  EventLoop();
  /// Calls stop(). Destroy the loop's sockets, timers and transports first.
  ~EventLoop();

  /// Starts the thread. Call it at most once.
  void start(Hooks hooks);
  /// Runs `task` on the loop's thread, after all tasks posted earlier. Thread-safe, and allowed
  /// before start(). After stop(), the task is destroyed without running.
  void post(Task task);
  /// Runs the posted tasks in a last turn and joins the thread. If the loop never started, the
  /// tasks are dropped. May be repeated, but not concurrently or from the loop's own thread.
  void stop();

  /// For an owner that runs the loop on its own threads, one at a time, instead of calling start().
  /// Handles ready sockets, timers and posted tasks. With a deadline, it first waits until there is
  /// one, or for wake(). `lock` must hold mutex(), and is released for the wait.
  void poll(std::unique_lock<std::mutex>& lock,
            std::optional<std::chrono::steady_clock::time_point> deadline);
  /// Thread-safe.
  void wake();
  /// Held while a socket's or a timer's callback runs. So while one thread waits in poll(), another
  /// that holds it may use the sockets and timers.
  std::mutex& mutex();

  /// For sockets and timers that run on this loop (transport/socket.h).
  raft_boost::asio::io_context& context();

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace raft::net
