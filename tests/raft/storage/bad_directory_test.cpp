// A member is started with a real directory that it must not use. It says why and what to do, and
// the directory is afterwards what it was before, to the last byte.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>

#include "raft/storage/driver.h"
#include "raft/storage/file_disk.h"
#include "raft/storage/temporary_directory.h"

namespace raft::storage::bad_directory_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

// The names of all files and what is in them.
std::map<std::string, std::string> contents(const std::string& directory) {
  std::map<std::string, std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(directory)) {
    std::ifstream file(entry.path(), std::ios::binary);
    files[entry.path().filename().string()] = std::string(std::istreambuf_iterator(file), {});
  }
  return files;
}

bool has_only_a_manifest(const std::string& directory) {
  const auto files = contents(directory);
  return files.size() == 1 && files.contains(manifest_file);
}

// Starts a member as a process does; what speaks against it, or against its first operations.
std::string start(const std::string& directory, const LogSettings& settings) {
  auto disk = FileDisk::open(directory);
  if (!disk) return disk.error().text;
  auto found = recover(*disk, settings);
  if (!found) return to_string(found.error());
  Memory memory{found->saved};
  found->log.write(memory.vote(memory.state.term_and_vote.current_term.value + 1, std::nullopt),
                   memory.state.log);
  for (DiskOperations operations; !found->log.stopped(); operations.clear()) {
    found->log.flush(operations);
    if (operations.empty()) return "all is well";
    for (const DiskCompletion& done : disk->perform(operations)) found->log.completed(done);
  }
  return found->log.stopped()->text;
}

class AMembersDirectory : public testing::Test {
 protected:
  // Of a log with four segments.
  void SetUp() override {
    auto disk = FileDisk::open(directory.path());
    Recovered fresh = recover(*disk, small_segments(4)).value();
    Memory memory;
    for (int saves = 0; saves < 12; ++saves) {
      fresh.log.write(memory.append({entry(1, std::string(400, 'x'))}), memory.state.log);
      DiskOperations operations;
      for (; fresh.log.flush(operations), !operations.empty(); operations.clear()) {
        for (const DiskCompletion& done : disk->perform(operations)) fresh.log.completed(done);
      }
    }
    ASSERT_GE(fresh.log.segments().size(), 4u);
  }
  std::string path(const std::string& file) const { return directory.path() + "/" + file; }
  // What is said; nothing may be changed.
  std::string refusal(const LogSettings& settings = small_segments(4)) const {
    const auto before = contents(directory.path());
    const std::string said = start(directory.path(), settings);
    EXPECT_EQ(contents(directory.path()), before);
    return said;
  }
  void write(const std::string& file, std::streamoff offset, const std::string& bytes) const {
    std::fstream stream(path(file), std::ios::binary | std::ios::in | std::ios::out);
    stream.seekp(offset);
    stream << bytes;
  }

  TemporaryDirectory directory;
};

TEST_F(AMembersDirectory, OfAnotherMemberOrClusterIsLeftAsItIs) {
  LogSettings other = small_segments(4);
  other.owner.member = 4;
  EXPECT_THAT(refusal(other),
              AllOf(HasSubstr("0000000000000001.wal: this file belongs to member 3 of cluster 7"),
                    HasSubstr("Start each member with its own data directory")));
  other = small_segments(4);
  other.owner.cluster = 8;
  EXPECT_THAT(refusal(other), HasSubstr("this is member 3 of cluster 8"));
}

TEST_F(AMembersDirectory, WithAForeignFileIsLeftAsItIs) {
  std::ofstream(path("holiday.jpg")) << "sun";
  EXPECT_THAT(refusal(), AllOf(HasSubstr("holiday.jpg: unexpected file"),
                               HasSubstr("move the file elsewhere and restart")));
}

TEST_F(AMembersDirectory, MayHaveHiddenFilesAndLostAndFound) {
  std::filesystem::create_directory(path("lost+found"));
  for (const char* name : {".DS_Store", ".nfs000000000001"}) std::ofstream(path(name)) << "x";
  EXPECT_EQ(start(directory.path(), small_segments(4)), "all is well");
  for (const char* name : {"lost+found", ".DS_Store", ".nfs000000000001"}) {
    EXPECT_TRUE(std::filesystem::exists(path(name))) << name;
  }
}

TEST_F(AMembersDirectory, OfAVersionFromTheFutureIsLeftAsItIs) {
  write(segment_name(2), 8, "\x09");
  EXPECT_THAT(refusal(), AllOf(HasSubstr("0000000000000002.wal: at byte 0: it was written in "
                                         "version 9"),
                               HasSubstr("Start this member with a release that supports")));
}

TEST_F(AMembersDirectory, WithoutOneOfItsSegmentsIsLeftAsItIs) {
  const auto remedy = HasSubstr("as a new member with an empty directory");
  for (const std::uint64_t number : {3u, 2u}) {
    std::filesystem::remove(path(segment_name(number)));
    EXPECT_THAT(refusal(),
                AllOf(HasSubstr(segment_name(number) + ": this segment is missing"), remedy));
  }
  std::filesystem::remove(path(segment_name(1)));
  EXPECT_THAT(refusal(), AllOf(HasSubstr("are in no segment: one is missing"), remedy));
}

TEST_F(AMembersDirectory, ThatIsDamagedIsLeftAsItIs) {
  write(segment_name(2), 700, "damage");
  EXPECT_THAT(refusal(), AllOf(HasSubstr("0000000000000002.wal: at byte 512"),
                               HasSubstr("Nothing was changed")));
}

// ---- what the system refuses

// Performs this in a process of its own, whose rights and limits may be changed.
template <class Work>
int in_a_process(Work work) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(work());
  int status = 0;
  return ::waitpid(child, &status, 0) == child && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}
constexpr int as_expected = 0, otherwise = 1, cannot_be_tried = 2;

int compare(const std::string& said, const std::string& expected) {
  if (said.find(expected) != std::string::npos) return as_expected;
  std::fprintf(stderr, "said: %s\nexpected: %s\n", said.c_str(), expected.c_str());
  return otherwise;
}

TEST_F(AMembersDirectory, WithoutTheRightToWriteIsLeftAsItIs) {
  const auto before = contents(directory.path());
  std::filesystem::permissions(directory.path(), std::filesystem::perms(0555));
  EXPECT_EQ(in_a_process([&] {
              if (::getuid() == 0 && ::setuid(65534) != 0) return cannot_be_tried;
              return compare(start(directory.path(), small_segments(4)),
                             "Permission denied; check the owner and permissions");
            }),
            as_expected);
  std::filesystem::permissions(directory.path(), std::filesystem::perms(0755));
  EXPECT_EQ(contents(directory.path()), before);
}

TEST(AnEmptyDirectory, WhoseUserMayHaveNoFileAsLargeAsASegmentGetsNoSegment) {
  const TemporaryDirectory directory;
  EXPECT_EQ(in_a_process([&] {
              std::signal(SIGXFSZ, SIG_IGN);
              const rlimit limit{.rlim_cur = 16 * sector_size, .rlim_max = 16 * sector_size};
              if (::setrlimit(RLIMIT_FSIZE, &limit) != 0) return cannot_be_tried;
              return compare(start(directory.path(), small_segments(64)),
                             "/unfinished.tmp: File too large; raise the file size limit");
            }),
            as_expected);
  EXPECT_TRUE(has_only_a_manifest(directory.path()));
}

// A disk of a few sectors for this process alone; not everybody may have one.
bool small_disk(const std::string& directory, unsigned long flags = 0) {
  return ::unshare(CLONE_NEWNS) == 0 &&
         ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
         ::mount("small", directory.c_str(), "tmpfs", flags, "size=64k") == 0;
}

TEST(AFullDisk, IsSaidAndGetsNoSegment) {
  const TemporaryDirectory directory;
  const int ending = in_a_process([&] {
    if (!small_disk(directory.path())) return cannot_be_tried;
    const int said =
        compare(start(directory.path(), small_segments(1024)),
                "/unfinished.tmp: No space left on device; free some disk space and restart");
    return has_only_a_manifest(directory.path()) ? said : otherwise;
  });
  if (ending == cannot_be_tried) GTEST_SKIP() << "this user may not mount a small disk";
  EXPECT_EQ(ending, as_expected);
}

TEST(AReadOnlyDisk, IsSaid) {
  const TemporaryDirectory directory;
  const int ending = in_a_process([&] {
    if (!small_disk(directory.path(), MS_RDONLY)) return cannot_be_tried;
    return compare(start(directory.path(), small_segments()),
                   "Read-only file system; remount the file system read-write");
  });
  if (ending == cannot_be_tried) GTEST_SKIP() << "this user may not mount a disk";
  EXPECT_EQ(ending, as_expected);
}

}  // namespace
}  // namespace raft::storage::bad_directory_test
