/// @file
/// The file `starts` (directory/record_files.h).

#include "raft/directory/record_files.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "raft/core/checksum.h"
#include "raft/net/fixtures.h"
#include "raft/replica/replica_membership.h"

namespace raft::net::record_files_test {
namespace {

using testing::HasSubstr;

class StartsFile : public testing::Test {
 protected:
  void SetUp() override {
    const auto files = RecordFiles::open(owner, root()).value();
    stored = files->records();
    stored.numbers.set(member_of(2), 20);
    stored.own_starts = {.count = 30, .ids = {7, 8}};
    stored.peer_starts.merge(member_of(2), {.count = 1, .ids = {9}});
    stored.refused_by = 2;
    ASSERT_TRUE(files->admission_settings().store(stored));
  }

  storage::FileDisk root() const { return storage::FileDisk::open(directory / "data").value(); }
  std::string contents() const {
    std::ifstream in(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), {}};
  }
  std::string error_with(const std::string& bytes) const {
    std::ofstream(path, std::ios::binary) << bytes;
    const auto records = read_records(owner, root());
    return records ? "no error" : records.error();
  }

  const fixtures::TemporaryDirectory directory;
  const std::string path = directory / "data/starts";
  const RecordOwner owner{.cluster = 5, .self = member_of(1)};
  DirectoryRecords stored;
};

TEST_F(StartsFile, keeps_the_records) { EXPECT_EQ(read_records(owner, root()), stored); }

TEST_F(StartsFile, may_be_missing_as_in_a_directory_of_release_0_9) {
  std::filesystem::remove(path);
  EXPECT_EQ(read_records(owner, root()), DirectoryRecords{.numbers = stored.numbers});
}

TEST_F(StartsFile, is_corrupt_with_any_byte_changed_or_missing) {
  const std::string intact = contents();
  ASSERT_EQ(error_with(intact), "no error");
  for (std::size_t i = 0; i < intact.size(); ++i) {
    std::string changed = intact;
    changed[i] ^= 2;
    EXPECT_THAT(error_with(changed), HasSubstr("the file 'starts' is corrupt")) << i;
    EXPECT_THAT(error_with(intact.substr(0, i)), HasSubstr("the file 'starts' is corrupt")) << i;
  }
}

TEST_F(StartsFile, of_a_later_format_is_not_taken_for_corrupt) {
  const std::string body = "\x02 and another layout";
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(body));
  EXPECT_THAT(error_with(checksum + body), HasSubstr("a later release wrote the file 'starts'"));
}

TEST_F(StartsFile, of_another_cluster_does_not_count) {
  EXPECT_EQ(read_records({.cluster = 6, .self = owner.self}, root()),
            DirectoryRecords{.numbers = stored.numbers});
}

TEST_F(StartsFile, of_another_incarnation_does_not_count) {
  const DirectoryRecords read =
      read_records({.cluster = owner.cluster, .self = owner.self, .new_log = true}, root()).value();
  EXPECT_NE(read.numbers.find(owner.self), stored.numbers.find(owner.self));
  EXPECT_EQ(read, DirectoryRecords{.numbers = read.numbers});
}

}  // namespace
}  // namespace raft::net::record_files_test
