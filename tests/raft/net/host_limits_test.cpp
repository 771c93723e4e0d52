/// @file
/// A Replica whose host program lacks descriptors or threads, or has forked.

#include "raft/net/host_limits.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/net/replica_fixture.h"
#include "raft/storage/file_disk.h"

namespace raft::net::host_limits_test {
namespace {

using fixtures::eventually;
using testing::HasSubstr;

class HostLimits : public fixtures::Replicas {
 protected:
  ~HostLimits() override { replicas.clear(); }

  // Counts the lines of the replica's log that contain `text`.
  ReplicaOptions counting(ReplicaOptions given, std::string text) {
    given.log = [this, own = std::move(text)](std::string_view line) {
      if (line.contains(own)) ++matching_lines;
    };
    return given;
  }
  // The command needs a new segment of the log.
  static std::future<bool> propose_large(Replica& replica) {
    std::promise<bool> promise;
    std::future<bool> future = promise.get_future();
    replica.propose(std::string(9 << 20, 'x'),
                    [own = std::move(promise)](const Result& result) mutable {
                      own.set_value(result.has_value());
                    });
    return future;
  }

  std::atomic<int> matching_lines = 0;
};

TEST_F(HostLimits, stop_releases_everything_although_a_worker_lives) {
  Replica& first = start(counting(options(1, 2), "replica 2: connection closed by the peer"));
  start(options(2, 2));
  ASSERT_TRUE(write(first, "before"));
  const fixtures::Worker worker;
  replicas.at(2)->stop();
  EXPECT_TRUE(eventually([&] { return matching_lines > 0; }));
  EXPECT_TRUE(storage::FileDisk::open(options(2, 2).directory));
#ifdef __linux__  // other systems cannot shut down a listening socket
  EXPECT_TRUE(write(start(options(2, 2)), "after"));
#endif
}

TEST_F(HostLimits, a_child_that_runs_destructors_releases_nothing) {
  Replica& first = start(options(1, 2));
  start(options(2, 2));
  ASSERT_TRUE(write(first, "before"));
  ASSERT_TRUE(fixtures::runs_in_child([&] {
    first.stop();
    replicas.clear();
  }));
  EXPECT_THAT(start_error(options(1, 2)), HasSubstr("another process uses the directory"));
  EXPECT_TRUE(write(start(options(2, 2)), "after"));
}

#if RAFT_CAN_LIMIT_RESOURCES

TEST_F(HostLimits, a_cluster_outlasts_a_lack_of_descriptors) {
  for (ReplicaId id = 1; id <= 3; ++id) start(counting(options(id, 3), "too many open files"));
  for (const auto& [id, replica] : replicas) ASSERT_TRUE(write(*replica, "before"));
  {
    const fixtures::NoDescriptors limit;
    propose_large(*replicas.at(1));
    EXPECT_TRUE(eventually([&] { return matching_lines > 0; }));
  }
  for (const auto& [id, replica] : replicas) {
    EXPECT_TRUE(write(*replica, "after"));
    EXPECT_EQ(replica->status().stopped, std::nullopt);
  }
}

TEST_F(HostLimits, stop_does_not_wait_for_descriptors) {
  Replica& replica = start(counting(options(1, 1), "too many open files"));
  ASSERT_TRUE(write(replica, "before"));
  {
    const fixtures::NoDescriptors limit;
    std::future<bool> committed = propose_large(replica);
    ASSERT_TRUE(eventually([&] { return matching_lines > 0; }));
    replica.stop();
    EXPECT_FALSE(committed.get());
  }
  EXPECT_EQ(start(options(1, 1)).read(""), "before");
}

TEST_F(HostLimits, start_returns_an_error_for_each_missing_descriptor) {
  const int first_free = storage::Descriptor(::open("/dev/null", O_RDONLY | O_CLOEXEC)).number();
  for (int limit = first_free;; ++limit) {
    ASSERT_LT(limit, first_free + 100);
    const fixtures::LoweredLimit lowered(RLIMIT_NOFILE, static_cast<rlim_t>(limit));
    const std::string error = start_error(options(1, 1));
    if (error == "started") break;
    EXPECT_THAT(error, HasSubstr("Too many open files")) << limit - first_free;
  }
  EXPECT_TRUE(write(start(options(1, 1)), "value"));
}

TEST_F(HostLimits, start_returns_an_error_without_threads) {
  {
    const fixtures::NoThreads limit;
    EXPECT_THAT(start_error(options(1, 1)), HasSubstr("check the limits on threads"));
  }
  EXPECT_TRUE(write(start(options(1, 1)), "value"));
}

#endif

}  // namespace
}  // namespace raft::net::host_limits_test
