// A Replica's threads: calls that hang, streamed snapshots, and many callers at once.

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <istream>
#include <map>
#include <memory>
#include <new>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "raft/core/random.h"
#include "raft/net/replica_fixture.h"

namespace raft::net::replica_threads_test {
namespace {

using namespace std::chrono_literals;
using fixtures::eventually;

// Holds up whichever thread passes it while it is closed.
class Gate {
 public:
  void close() { closed_ = true; }
  void open() {
    closed_ = false;
    closed_.notify_all();
  }
  void pass() {
    ++waiting_;
    closed_.wait(true);
    --waiting_;
  }
  bool holds_a_thread() const { return closed_ && waiting_ > 0; }

 private:
  std::atomic<bool> closed_ = false;
  std::atomic<int> waiting_ = 0;
};

// Counts its commands. A snapshot is the count, followed by as many dots as `padding`.
class Counter : public StreamingStateMachine {
 public:
  mutable Gate calls;
  mutable Gate views;
  std::atomic<std::uint64_t> padding = 0;
  std::atomic<bool> view_throws = false;
  mutable std::atomic<bool> changed_thread = false;
  std::atomic<int> restores = 0;

  std::string apply(std::string_view command) override {
    enter();
    if (command == "slow") std::this_thread::sleep_for(25ms);
    return std::to_string(++count_);
  }
  std::string query(std::string_view /*request*/) const override {
    enter();
    return std::to_string(count_);
  }
  SnapshotView snapshot_view() const override {
    enter();
    return [this, count = count_](std::ostream& out) {
      views.pass();
      if (view_throws) throw std::runtime_error("no view");
      out << count << std::string(padding, '.');
    };
  }
  bool restore_stream(std::istream& in, std::uint64_t /*size*/) override {
    ++restores;
    return static_cast<bool>(in >> count_);
  }

 private:
  void enter() const {
    if (thread_ == std::thread::id()) thread_ = std::this_thread::get_id();
    if (thread_ != std::this_thread::get_id()) changed_thread = true;
    calls.pass();
  }

  std::uint64_t count_ = 0;
  mutable std::thread::id thread_;
};

class Threads : public fixtures::Replicas {
 protected:
  ~Threads() override {
    for (auto& [id, counter] : counters) {
      counter->calls.open();
      counter->views.open();
    }
    replicas.clear();
    for (const auto& [id, counter] : counters) EXPECT_FALSE(counter->changed_thread);
  }

  Replica& launch(const ReplicaOptions& given) {
    replicas.erase(given.id);
    counters[given.id] = std::make_unique<Counter>();
    return *(replicas[given.id] = Replica::start(given, *counters[given.id]).value());
  }
  static bool write(Replica& replica) {
    return eventually([&] { return replica.propose("x").has_value(); });
  }
  // Returns the leader.
  ReplicaId launch_three(const std::function<void(ReplicaOptions&)>& adjust = [](auto&) {}) {
    for (const ReplicaId id : {1U, 2U, 3U}) {
      ReplicaOptions given = options(id, 3);
      adjust(given);
      launch(given);
    }
    ReplicaId leader = 0;
    EXPECT_TRUE(eventually([&] {
      leader = replicas[1]->read("") ? replicas[1]->status().leader.value_or(0) : 0;
      return leader != 0;
    }));
    return leader;
  }

  std::map<ReplicaId, std::unique_ptr<Counter>> counters;
};

TEST_F(Threads, answer_status_and_keep_deadlines_while_a_call_hangs) {
  ReplicaOptions given = options(1, 1);
  given.request_timeout = 1s;
  Replica& replica = launch(given);
  ASSERT_TRUE(eventually([&] { return replica.read("").has_value(); }));
  counters[1]->calls.close();
  EXPECT_EQ(replica.propose("hangs").error().kind, Error::Kind::unknown);
  EXPECT_EQ(replica.read("").error().kind, Error::Kind::rejected);
  EXPECT_EQ(replica.status().leader, 1U);
  EXPECT_TRUE(counters[1]->calls.holds_a_thread());
  counters[1]->calls.open();
  EXPECT_TRUE(eventually([&] { return replica.read("") == "1"; }));
}

TEST_F(Threads, replace_a_leader_whose_machine_hangs_and_still_serve_its_callers) {
  const ReplicaId hung = launch_three();
  counters[hung]->calls.close();
  replicas[hung]->propose("hangs", [](const Result&) {});
  ASSERT_TRUE(eventually([&] { return replicas[hung]->status().leader.value_or(hung) != hung; }));
  // The hung replica is needed for the majority.
  const ReplicaId leader = replicas[hung]->status().leader.value_or(0);
  replicas.erase(6 - hung - leader);
  EXPECT_TRUE(write(*replicas[hung]));
  EXPECT_TRUE(replicas[hung]->read(""));
  EXPECT_TRUE(counters[hung]->calls.holds_a_thread());
}

TEST_F(Threads, apply_commands_while_a_view_is_written_and_restore_what_it_saw) {
  Replica& replica = launch(options(1, 1));
  counters[1]->padding = 5 << 20;
  counters[1]->views.close();
  int count = 0;
  while (!counters[1]->views.holds_a_thread())
    ASSERT_EQ(replica.propose("x"), std::to_string(++count));
  for (int i = 0; i < 50; ++i) ASSERT_EQ(replica.propose("x"), std::to_string(++count));
  counters[1]->views.open();
  ASSERT_TRUE(eventually([&] {
    for (const auto& file : std::filesystem::directory_iterator(directory / "1/log")) {
      if (file.path().extension() == ".snapshot" && file.path().stem() != "unfinished") return true;
    }
    return false;
  }));
  EXPECT_EQ(launch(options(1, 1)).read(""), std::to_string(count));
  EXPECT_EQ(counters[1]->restores, 1);
}

TEST_F(Threads, stop_the_replica_if_a_view_throws) {
  Replica& replica = launch(options(1, 1));
  counters[1]->view_throws = true;
  EXPECT_TRUE(eventually([&] { return !replica.propose("x"); }));
  EXPECT_EQ(replica.status().stopped, R"(the view of a snapshot threw "no view")");
}

TEST_F(Threads, apply_a_command_without_a_callback) {
  Replica& replica = launch(options(1, 1));
  replica.propose("x", nullptr);
  EXPECT_TRUE(eventually([&] { return replica.read("") == "1"; }));
  replica.stop();
  replica.propose("x", nullptr);
}

TEST_F(Threads, run_the_other_callbacks_and_stop_if_one_throws) {
  Replica& replica = launch(options(1, 1));
  std::atomic<int> called = 0;
  for (int i = 0; i < 10; ++i) {
    replica.propose("x", [&](const Result&) {
      if (++called == 1) throw std::runtime_error("no callback");
    });
  }
  EXPECT_TRUE(eventually([&] { return called == 10 && replica.status().stopped; }));
  replica.stop();
  EXPECT_EQ(called, 10);
  EXPECT_TRUE(replica.status().stopped.value_or("").starts_with("a callback threw"));
}

// The replica logs in the middle of a turn, so this exception comes from within it.
TEST_F(Threads, stop_the_replica_and_not_its_host_if_memory_runs_out) {
  ReplicaOptions given = options(1, 1);
  given.log = [](std::string_view line) {
    if (line.contains("is the leader")) throw std::bad_alloc();
  };
  Replica& replica = launch(given);
  EXPECT_TRUE(eventually([&] { return replica.status().stopped.has_value(); }));
  EXPECT_TRUE(replica.propose("x").error().message.starts_with("out of memory"));
  EXPECT_TRUE(write(launch(options(1, 1))));
}

// Each callback leaves another request for the main thread to reject.
TEST_F(Threads, stop_although_requests_keep_coming) {
  Replica& replica = launch(options(1, 1));
  std::atomic<bool> rejected_at_once = false;
  std::function<void()> send = [&] {
    const auto returned = std::make_shared<std::atomic<bool>>(false);
    replica.propose("x", [&, returned, caller = std::this_thread::get_id()](const Result&) {
      rejected_at_once = !*returned && caller == std::this_thread::get_id();
      if (!rejected_at_once) send();
    });
    *returned = true;
  };
  send();
  replica.stop();
  EXPECT_TRUE(rejected_at_once);
}

// Every hand-over between the threads happens here: to the standby thread and back, to the disk
// thread, and to the snapshot thread. ThreadSanitizer runs it too.
TEST_F(Threads, give_each_call_one_correct_result_under_stress) {
  launch_three([](ReplicaOptions& given) { given.heartbeat_interval = 10ms; });
  std::atomic<std::uint64_t> acknowledged = 0;
  std::atomic<std::uint64_t> unknown = 0;
  std::atomic<int> callbacks_due = 0;
  const auto record = [&](const Result& result) {
    if (result) ++acknowledged;
    if (!result && result.error().kind == Error::Kind::unknown) ++unknown;
  };
  const auto call_at_random = [&](Random& random) {
    Replica& replica = *replicas.at(random.between(1, 3));
    const std::string command = random.between(0, 99) == 0 ? "slow" : "x";
    const std::uint64_t before = acknowledged;
    switch (random.between(0, 3)) {
      case 0:
        return record(replica.propose(command));
      case 1:
        ++callbacks_due;
        return replica.propose(command, [&](const Result& result) {
          record(result);
          --callbacks_due;
        });
      case 2:
        EXPECT_EQ(replica.status().stopped, std::nullopt);
        return;
      default:
        const Result count = replica.read("");
        EXPECT_TRUE(!count || std::stoull(*count) >= before);
    }
  };
  std::vector<std::jthread> callers;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    callers.emplace_back([&, seed] {
      Random random(seed);
      for (int i = 0; i < 1000; ++i) call_at_random(random);
    });
  }
  callers.clear();
  EXPECT_TRUE(eventually([&] { return callbacks_due == 0; }));
  const std::uint64_t count = std::stoull(replicas[1]->read("").value());
  EXPECT_GT(acknowledged, 1000U);
  EXPECT_GE(count, acknowledged);
  EXPECT_LE(count, acknowledged + unknown);
  replicas.clear();
}

}  // namespace
}  // namespace raft::net::replica_threads_test
