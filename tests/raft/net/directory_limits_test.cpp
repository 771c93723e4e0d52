/// @file
/// A data directory in a process that lacks descriptors, threads or memory, or has forked.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <iterator>
#include <new>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "raft/directory/disk_thread.h"
#include "raft/directory/record_files.h"
#include "raft/directory/small_file.h"
#include "raft/net/fixtures.h"
#include "raft/net/host_limits.h"

namespace raft::net::directory_limits_test {
namespace {

using storage::FileDisk;
using testing::ElementsAre;
using testing::HasSubstr;

class DirectoryLimits : public testing::Test {
 protected:
  FileDisk open() const { return FileDisk::open(path).value(); }
  // Read `outcomes` only after the thread is destroyed.
  DiskThread::Ended record() {
    return [this](const std::vector<storage::DiskCompletion>& completions) {
      for (const auto& one : completions) outcomes.push_back(one.error ? one.error->text : "ok");
      ++batches;
    };
  }

  const fixtures::TemporaryDirectory directory;
  const std::string path = directory / "data";
  std::vector<std::string> outcomes;
  std::atomic<int> batches = 0;
};

TEST_F(DirectoryLimits, the_lock_ends_although_a_worker_lives) {
  std::optional<FileDisk> disk = open();
  const fixtures::Worker worker;
  disk.reset();
  EXPECT_TRUE(FileDisk::open(path));
}

TEST_F(DirectoryLimits, a_child_that_runs_destructors_leaves_the_lock) {
  std::optional<FileDisk> disk = open();
  ASSERT_TRUE(fixtures::runs_in_child([&] { disk.reset(); }));
  EXPECT_FALSE(FileDisk::open(path));
}

TEST_F(DirectoryLimits, a_failure_to_report_is_reported) {
  int failures = 3;
  {
    DiskThread thread(open(), [&, report = record()](const auto& completions) {
      if (failures-- > 0) throw std::bad_alloc();
      report(completions);
    });
    thread.ask({{1, storage::SyncDirectory{}}});
    EXPECT_TRUE(fixtures::eventually([&] { return batches == 1; }));
  }
  EXPECT_THAT(outcomes, ElementsAre(HasSubstr("not enough memory")));
}

#if RAFT_CAN_LIMIT_RESOURCES

TEST_F(DirectoryLimits, the_disk_thread_waits_for_descriptors) {
  {
    FileDisk earlier = open();
    ASSERT_TRUE(perform_all({storage::Create{"old", 512}}, earlier));
  }
  for (const storage::DiskWork& work : std::vector<storage::DiskWork>{
           storage::Create{"new", 512}, storage::Sync{"old"}, storage::Read{"old", 0, 512}}) {
    std::atomic<int> warnings = 0;
    batches = 0;
    DiskThread thread(open(), record(), {}, [&](const std::string&) { ++warnings; });
    {
      const fixtures::NoDescriptors limit;
      thread.ask({{1, work}});
      EXPECT_TRUE(fixtures::eventually([&] { return warnings + batches > 0; }));
    }
    EXPECT_TRUE(fixtures::eventually([&] { return batches == 1; }));
    EXPECT_EQ(warnings, 1);
  }
  EXPECT_THAT(outcomes, ElementsAre("ok", "ok", "ok"));
}

TEST_F(DirectoryLimits, the_disk_thread_stops_without_descriptors) {
  std::optional<DiskThread> thread(std::in_place, open(), record());
  const fixtures::NoDescriptors limit;
  thread->ask({{1, storage::Create{"new", 512}}});
  thread.reset();
  EXPECT_THAT(outcomes, ElementsAre(HasSubstr("Too many open files; close some files")));
}

TEST_F(DirectoryLimits, a_reader_waits_for_descriptors_only_on_request) {
  FileDisk writer = open();
  ASSERT_TRUE(replace_small_file("file", "bytes", writer));
  FileDisk reader = FileDisk::open_to_read(path).value();
  std::optional<fixtures::NoDescriptors> limit(std::in_place);
  EXPECT_FALSE(reader.read("file", 0, 5));
  EXPECT_FALSE(reader.list());
  EXPECT_FALSE(FileDisk::open(path + "2"));

  int attempts = 0;
  reader.wait_for_descriptors([&] {
    if (++attempts % 3 == 0) limit.reset();
    return true;
  });
  EXPECT_EQ(reader.read("file", 0, 5), "bytes");
  limit.emplace();
  EXPECT_EQ(reader.list(), std::vector<std::string>{"file"});
  EXPECT_EQ(attempts, 6);
}

// Otherwise the disk thread would wait forever for descriptors that it holds itself.
TEST_F(DirectoryLimits, a_long_log_needs_few_descriptors) {
  FileDisk disk = open();
  const auto open_files = [] {
    return std::distance(std::filesystem::directory_iterator("/proc/self/fd"), {});
  };
  const auto before = open_files();
  for (int i = 0; i < 40; ++i) {
    const std::string name = std::to_string(i);
    ASSERT_TRUE(perform_all({storage::Create{name, 512}, storage::Sync{name}}, disk));
  }
  EXPECT_LE(open_files() - before, 8);
  EXPECT_TRUE(perform_all({storage::Write{"0", 0, "late"}, storage::Sync{"0"}}, disk));
}

// The event loop stores these, so it must get an error. The next message makes it try again.
TEST_F(DirectoryLimits, the_records_fail_at_once_and_are_stored_later) {
  const RecordOwner owner{.cluster = 5, .self = {.slot = {1}, .id = 1}};
  const auto files = RecordFiles::open(owner, open()).value();
  const auto store = files->admission_settings().store;
  DirectoryRecords next = files->records();
  next.numbers.set({.slot = {2}, .id = 2}, 20);
  next.own_starts = next.own_starts.with(7);
  {
    const fixtures::NoDescriptors limit;
    EXPECT_THAT(store(next).error_or(""), HasSubstr("Too many open files"));
  }
  EXPECT_TRUE(store(next));
  EXPECT_EQ(read_records(owner, files->root()), next);
}

TEST_F(DirectoryLimits, an_operation_without_memory_fails) {
  {
    DiskThread thread(open(), record());
    thread.ask({{1, storage::Create{"file", 512}}});
    thread.ask({{2, storage::Read{"file", 0, std::uint64_t{1} << 60}}});
    thread.ask({{3, storage::Remove{"file"}}});
  }
  const auto out_of_memory = HasSubstr("not enough memory for a disk operation");
  EXPECT_THAT(outcomes, ElementsAre("ok", out_of_memory, out_of_memory));
}

TEST_F(DirectoryLimits, a_disk_thread_that_cannot_start_releases_the_directory) {
  const fixtures::NoThreads limit;
  EXPECT_THROW(DiskThread(open(), record()), std::system_error);
  EXPECT_TRUE(FileDisk::open(path));
}

TEST_F(DirectoryLimits, memory_for_a_large_file_needs_no_thread) {
  const fixtures::NoThreads limit;
  EXPECT_NE(open().memory(8 << 20), nullptr);
}

#endif

}  // namespace
}  // namespace raft::net::directory_limits_test
