#include "raft/transport/event_loop.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/transport/unlocked.h"

namespace raft::net {

struct EventLoop::Impl {
  using Clock = std::chrono::steady_clock;

  // Keeps a socket that never runs dry from delaying ticks and tasks.
  static constexpr int max_socket_events_per_turn = 128;

  void run(const Hooks& hooks);
  void handle_ready_sockets();
  bool run_posted_tasks();
  void wake() {
    boost::asio::post(*context, [] {});
  }

  std::optional<boost::asio::io_context> context{std::in_place, 1};
  std::mutex callback_mutex;
  std::mutex mutex;  // guards posted and stopping
  std::vector<Task> posted;
  bool stopping = false;
  std::vector<Task> running;  // a member, so that its capacity is reused
  std::thread thread;
};

// Input is handled before the tick, so a thread that was stalled does not mistake its own delay for
// a silent leader. Missed ticks are not made up. Lease reads would need to know about them
// (Server::missed_ticks).
void EventLoop::Impl::run(const Hooks& hooks) {
  Clock::time_point next_tick = Clock::now() + hooks.tick_interval;
  for (bool busy = true, last_turn = false; !last_turn;) {
    if (!busy) context->run_one_until(next_tick);
    handle_ready_sockets();
    last_turn = run_posted_tasks();
    if (const auto now = Clock::now(); now >= next_tick) {
      if (hooks.on_tick) hooks.on_tick();
      next_tick += hooks.tick_interval;
      if (next_tick <= now) next_tick = now + hooks.tick_interval;
    }
    busy = hooks.on_turn && hooks.on_turn();
  }
}

void EventLoop::Impl::handle_ready_sockets() {
  int events = 0;
  while (events < max_socket_events_per_turn && context->poll_one() > 0) ++events;
}

// Returns whether these were the last tasks.
bool EventLoop::Impl::run_posted_tasks() {
  std::unique_lock lock(mutex);
  running.clear();  // a task may have thrown
  running.swap(posted);
  const bool last = stopping;
  lock.unlock();
  for (Task& task : running) task();
  running.clear();
  return last;
}

// Asio would stop whenever no operation is pending.
EventLoop::EventLoop() : impl_(std::make_unique<Impl>()) {
  impl_->context->get_executor().on_work_started();
}

// The context owns the callbacks of canceled timers and closed sockets. Their destructors may call
// post(), and libc++ clears impl_ before it destroys the object.
EventLoop::~EventLoop() {
  stop();
  impl_->context.reset();
}

void EventLoop::start(Hooks hooks) {
  ensure(!impl_->thread.joinable(), "an event loop that is started once");
  impl_->thread = std::thread([this, own = std::move(hooks)] { impl_->run(own); });
}

void EventLoop::poll(std::unique_lock<std::mutex>& lock,
                     std::optional<std::chrono::steady_clock::time_point> deadline) {
  {
    const Unlocked unlocked(lock);
    if (deadline) impl_->context->run_one_until(*deadline);
    impl_->handle_ready_sockets();
  }
  impl_->run_posted_tasks();
}

void EventLoop::wake() { impl_->wake(); }

std::mutex& EventLoop::mutex() { return impl_->callback_mutex; }

void EventLoop::post(Task task) {
  std::unique_lock lock(impl_->mutex);
  if (impl_->stopping) return;
  const bool first = impl_->posted.empty();
  impl_->posted.push_back(std::move(task));
  lock.unlock();
  if (first) impl_->wake();
}

void EventLoop::stop() {
  ensure(impl_->thread.get_id() != std::this_thread::get_id(), "stop() from another thread");
  {
    const std::lock_guard lock(impl_->mutex);
    impl_->stopping = true;
  }
  impl_->wake();
  if (impl_->thread.joinable()) impl_->thread.join();
  impl_->posted.clear();
}

boost::asio::io_context& EventLoop::context() { return *impl_->context; }

}  // namespace raft::net
