/// @file
/// The disk thread stops at its first failure, also for operations that were already queued.

#include "raft/directory/disk_thread.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <string>
#include <vector>

namespace raft::net::disk_thread_test {
namespace {

TEST(DiskThread, performs_nothing_after_a_failed_operation) {
  const auto directory =
      std::filesystem::path(testing::TempDir()) / ("disk-thread-" + std::to_string(getpid()));
  std::vector<bool> failed;
  {
    DiskThread thread(storage::FileDisk::open(directory.string()).value(), [&](const auto& ended) {
      for (const auto& completion : ended) failed.push_back(completion.error.has_value());
    });
    thread.ask({{1, storage::Create{"before", 512}}});
    thread.ask({{2, storage::Sync{"missing"}}});
    thread.ask({{3, storage::Remove{"before"}}});
  }
  EXPECT_EQ(failed, (std::vector{false, true, true}));
  EXPECT_TRUE(std::filesystem::exists(directory / "before"));
  std::filesystem::remove_all(directory);
}

}  // namespace
}  // namespace raft::net::disk_thread_test
