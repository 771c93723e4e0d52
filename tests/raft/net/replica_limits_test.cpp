// A Replica whose state machine blocks or throws.

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <latch>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "raft/net/fixtures.h"
#include "raft/net/replica.h"
#include "raft/replica/pending_requests.h"
#include "raft/transport/peer_transport.h"

namespace raft::net::replica_limits_test {
namespace {

using namespace std::chrono_literals;

class Troublemaker : public StateMachine {
 public:
  std::latch blocked{1};
  std::latch released{1};
  std::string throwing_method;

  std::string apply(std::string_view command) override {
    if (command == "throw") throw std::runtime_error("bad command");
    if (command == "block") {
      blocked.count_down();
      released.wait();
    }
    return "applied";
  }
  std::string query(std::string_view request) const override {
    if (request == "throw") throw std::runtime_error("bad query");
    return "read";
  }
  std::string snapshot() const override {
    if (throwing_method == "snapshot") throw std::runtime_error("no snapshot");
    return "state";
  }
  bool restore(std::string_view /*snapshot*/) override {
    if (throwing_method == "restore") throw std::runtime_error("no restore");
    return true;
  }
};

std::string free_address() {
  EventLoop loop;
  PeerTransport transport(loop, {}, {});
  return "127.0.0.1:" + std::to_string(transport.listen("127.0.0.1:0").value());
}

class OneReplica : public testing::Test {
 protected:
  void start() {
    replica.reset();
    replica = Replica::start(options, machine).value();
  }
  void block() {
    replica->propose("block", [](const Result&) {});
    machine.blocked.wait();
  }
  void propose_and_count(std::string command) {
    replica->propose(std::move(command), [this](const Result& result) {
      if (std::this_thread::get_id() == caller) ++on_callers_thread;
      if (result) ++applied;
      if (!result && result.error().message.starts_with("too many pending")) ++rejected;
    });
  }
  std::string stop_reason() {
    EXPECT_TRUE(fixtures::eventually([&] { return replica->status().stopped.has_value(); }));
    return replica->status().stopped.value_or("");
  }

  fixtures::TemporaryDirectory directory;
  ReplicaOptions options{.id = 1,
                         .members = {{1, free_address()}},
                         .directory = directory / "1",
                         .heartbeat_interval = 20ms,
                         .request_timeout = 300s,
                         .log = {}};
  std::thread::id caller = std::this_thread::get_id();
  std::atomic<std::size_t> applied = 0;
  std::atomic<std::size_t> rejected = 0;
  std::atomic<std::size_t> on_callers_thread = 0;
  Troublemaker machine;
  std::unique_ptr<Replica> replica;
};

TEST_F(OneReplica, limits_the_requests_that_queue_up_during_a_call) {
  start();
  block();
  constexpr std::size_t limit = PendingRequests::max_count;
  for (std::size_t i = 0; i < 2 * limit + 9; ++i) propose_and_count("");
  EXPECT_EQ(rejected, 10U) << "the blocked command is pending too";
  machine.released.count_down();
  // With sanitizers, all of them can take longer than one deadline.
  for (std::size_t done = 0; done < 2 * limit + 9; done = applied + rejected) {
    ASSERT_TRUE(fixtures::eventually([&] { return applied + rejected > done; }));
  }
  EXPECT_EQ(applied + rejected, 2 * limit + 9);
  EXPECT_EQ(applied, limit - 1);
  EXPECT_EQ(on_callers_thread, 10U);
}

TEST_F(OneReplica, reports_the_entry_at_which_apply_throws_also_after_a_restart) {
  start();
  ASSERT_EQ(replica->propose("fine"), "applied");
  EXPECT_EQ(replica->propose("throw").error().kind, Error::Kind::unknown);
  EXPECT_EQ(stop_reason(), R"(StateMachine::apply() threw "bad command" at entry 3)");
  EXPECT_EQ(replica->status().applied_index, 2U);
  start();
  EXPECT_EQ(stop_reason(), R"(StateMachine::apply() threw "bad command" at entry 3)");
}

TEST_F(OneReplica, rejects_a_query_that_throws_and_keeps_running) {
  start();
  EXPECT_EQ(replica->read("throw").error().message, R"(StateMachine::query() threw "bad query")");
  EXPECT_EQ(replica->read(""), "read");
}

TEST_F(OneReplica, stores_no_snapshot_that_threw_and_reports_a_restore_that_throws) {
  options.entries_per_snapshot = 1;
  machine.throwing_method = "snapshot";
  start();
  EXPECT_EQ(stop_reason(), R"(StateMachine::snapshot() threw "no snapshot" at entry 1)");
  replica.reset();

  machine.throwing_method = "restore";
  start();  // there is nothing to restore yet
  for (int i = 0; i < 20; ++i) ASSERT_EQ(replica->propose("fine"), "applied");
  replica.reset();
  EXPECT_TRUE(Replica::start(options, machine).error().ends_with(R"(threw "no restore")"));
}

TEST_F(OneReplica, keeps_its_status_and_its_first_error_after_stop) {
  start();
  ASSERT_FALSE(replica->propose("throw"));
  const ReplicaStatus before = replica->status();
  replica->stop();
  const ReplicaStatus after = replica->status();
  EXPECT_EQ(after.stopped, before.stopped);
  EXPECT_EQ(after.term, 1U);
  EXPECT_EQ(after.applied_index, before.applied_index);
  EXPECT_EQ(after.members, options.members);
}

}  // namespace
}  // namespace raft::net::replica_limits_test
