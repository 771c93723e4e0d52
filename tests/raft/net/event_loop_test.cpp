/// @file
/// The order of tasks, ticks and turns, and what stop() does with pending tasks.

#include "raft/transport/event_loop.h"

#include <gtest/gtest.h>

#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <vector>

namespace raft::net::event_loop_test {
namespace {

using namespace std::chrono_literals;

TEST(EventLoop, runs_all_posted_tasks_before_one_turn) {
  EventLoop loop;
  std::string events;
  for (const char name : {'a', 'b', 'c'}) loop.post([&events, name] { events += name; });
  loop.start({.tick_interval = 1h, .on_turn = [&] { return events += '|', false; }});
  loop.stop();
  EXPECT_TRUE(events.starts_with("abc|")) << events;
}

TEST(EventLoop, keeps_the_order_of_each_posting_thread) {
  constexpr std::size_t count = 5000;
  EventLoop loop;
  loop.start({.tick_interval = 1h});
  std::vector<std::size_t> next(3);
  std::vector<std::jthread> threads;
  for (std::size_t& expected : next) {
    threads.emplace_back([&] {
      for (std::size_t i = 0; i < count; ++i)
        loop.post([&expected, i] { expected += expected == i; });
    });
  }
  threads.clear();
  loop.stop();
  EXPECT_EQ(next, std::vector(3, count));
}

TEST(EventLoop, destroys_tasks_that_are_posted_after_stop) {
  EventLoop loop;
  loop.start({});
  loop.stop();
  const auto ran = std::make_shared<bool>(false);
  loop.post([ran] { *ran = true; });
  EXPECT_FALSE(*ran);
  EXPECT_EQ(ran.use_count(), 1);
}

TEST(EventLoop, does_not_wait_while_the_turn_reports_work) {
  EventLoop loop;
  std::promise<void> done;
  int turns = 0;
  loop.start({.tick_interval = 1h, .on_turn = [&] {
                if (++turns == 100) done.set_value();
                return turns < 100;
              }});
  EXPECT_EQ(done.get_future().wait_for(30s), std::future_status::ready);
  loop.stop();
}

TEST(EventLoop, does_not_make_up_missed_ticks) {
  EventLoop loop;
  std::vector<std::chrono::steady_clock::time_point> ticks;
  std::promise<void> done;
  loop.post([] { std::this_thread::sleep_for(200ms); });
  loop.start({.tick_interval = 20ms, .on_tick = [&] {
                ticks.push_back(std::chrono::steady_clock::now());
                if (ticks.size() == 8) done.set_value();
              }});
  done.get_future().wait();
  loop.stop();
  EXPECT_GE(ticks[7] - ticks[0], 60ms);
}

}  // namespace
}  // namespace raft::net::event_loop_test
