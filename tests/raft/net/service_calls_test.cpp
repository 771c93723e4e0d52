/// @file
/// The calls that a service needs, with real threads and files. tests/raft/testing/ has their
/// rules.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <future>
#include <map>
#include <string>

#include "raft/net/replica_fixture.h"

namespace raft::net::service_calls_test {
namespace {

using namespace std::chrono_literals;
using fixtures::eventually;
using testing::HasSubstr;

struct Counter : StateMachine {
  std::string apply(std::string_view) override { return std::to_string(count += step); }
  std::string query(std::string_view) const override { return std::to_string(context().version); }
  std::string snapshot() const override { return std::to_string(count); }
  bool restore(std::string_view bytes) override {
    count = std::stoi(std::string(bytes));
    return true;
  }
  void leadership_changed(bool now) override { leads = now; }
  std::uint32_t machine_version() const override { return version; }

  int count = 0;
  std::atomic<int> step = 1;
  std::uint32_t version = 2;
  std::atomic<bool> leads = false;
};

class Service : public fixtures::Replicas {
 protected:
  Service() {
    for (ReplicaId id = 1; id <= 3; ++id)
      replicas[id] = Replica::start(options(id, 3), counters[id]).value();
  }
  ~Service() override { replicas.clear(); }

  ReplicaOptions recovered_options() {
    ReplicaOptions recovered = options(1, 1);
    recovered.directory = directory / "recovered";
    recovered.cluster_name = "recovered";
    return recovered;
  }

  std::map<ReplicaId, Counter> counters;
};

TEST_F(Service, calls_take_options_with_and_without_a_callback) {
  for (const auto& [id, replica] : replicas) {
    EXPECT_EQ(replica->propose({.request_id = "a"}, "add"), "1");
    EXPECT_EQ(replica->read({.timeout = 30s}, ""), "2");
    EXPECT_EQ(replica->propose({.timeout = 0s}, "add").error().cause, Error::Cause::timed_out);
    std::promise<Result> repeated;
    std::promise<Result> late;
    replica->propose({.request_id = "a"}, "add",
                     [&](const Result& result) { repeated.set_value(result); });
    replica->read({.timeout = 0s}, "", [&](const Result& result) { late.set_value(result); });
    EXPECT_EQ(repeated.get_future().get(), "1");
    EXPECT_EQ(late.get_future().get().error().cause, Error::Cause::timed_out);
  }
  replicas[1]->propose("add", {});  // an empty callback, and not options
}

TEST_F(Service, the_machine_learns_of_transfers_and_of_the_stop) {
  for (const ReplicaId id : {1U, 2U, 3U}) {
    ASSERT_TRUE(
        eventually([&] { return replicas[1]->transfer_leadership(id) && counters[id].leads; }));
    EXPECT_TRUE(eventually([&] { return !counters[id % 3 + 1].leads; }));
  }
  replicas[1]->stop();
  replicas[2]->stop();
  replicas[3]->stop();
  for (const auto& [id, counter] : counters) EXPECT_FALSE(counter.leads) << id;
}

TEST_F(Service, a_recovery_keeps_the_request_ids_and_the_version) {
  for (int i = 1; i <= 30; ++i) {
    ASSERT_EQ(replicas[1]->propose({.request_id = std::to_string(i)}, "add"), std::to_string(i));
  }
  ASSERT_TRUE(replicas[1]->read(""));
  ASSERT_TRUE(eventually([&] { return replicas[1]->status().snapshot_index > 2; }));
  replicas.clear();
  ASSERT_TRUE(recover_cluster(options(1, 3).directory, recovered_options()));
  EXPECT_THAT(start_error(recovered_options()), HasSubstr("version 2 is in effect"));
  replicas[1] = Replica::start(recovered_options(), counters[4]).value();
  for (const std::string id : {"1", "30", "31"})
    EXPECT_EQ(replicas[1]->propose({.request_id = id}, "add"), id);
  EXPECT_EQ(replicas[1]->read(""), "2");
}

TEST_F(Service, a_replica_that_has_diverged_stays_stopped) {
  counters[1].step = 2;
  ASSERT_TRUE(replicas[2]->propose({.request_id = "a"}, "add"));
  ASSERT_TRUE(eventually([&] { return replicas[1]->status().stopped.has_value(); }));
  EXPECT_EQ(replicas[2]->propose({.request_id = "b"}, "add"), "2");
  replicas.erase(1);
  const std::string file = options(1, 3).directory + "/diverged";
  EXPECT_THAT(start_error(options(1, 3)),
              testing::AllOf(HasSubstr("has diverged"), HasSubstr(file)));
  EXPECT_THAT(recover_cluster(options(1, 3).directory, recovered_options()).error(),
              HasSubstr("another survivor"));
  std::filesystem::remove(file);
  EXPECT_TRUE(Replica::start(options(1, 3), counters[4]));
}

}  // namespace
}  // namespace raft::net::service_calls_test
