// Commands that stand side by side in blocks are commands like any other.

#include "raft/storage/command_blocks.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "raft/storage/file_disk.h"
#include "raft/storage/temporary_directory.h"

namespace raft::storage {
namespace {

// Has no files, and remembers what memory it gave.
struct LendingDisk : DiskReader {
  mutable std::vector<std::weak_ptr<char[]>> blocks;
  mutable std::size_t lent = 0;

  std::shared_ptr<char[]> memory(std::size_t bytes) const override {
    auto block = DiskReader::memory(bytes);
    blocks.push_back(block);
    lent += bytes;
    return block;
  }
  std::expected<std::vector<std::string>, DiskError> list() const override { return {}; }
  std::expected<std::uint64_t, DiskError> size(const std::string&) const override { return {}; }
  std::expected<void, DiskError> read_into(std::span<char>, const std::string&,
                                           std::uint64_t) const override {
    return {};
  }
};

TEST(CommandBlocks, AreFewAndNeverMuchLargerThanTheirCommands) {
  const LendingDisk disk;
  CommandBlocks blocks(disk);
  std::size_t kept = 0;
  for (std::size_t i = 0; i < 10'000; ++i) {
    kept += blocks.keep(std::string(i * 37 % 900, 'x')).bytes().size();
    ASSERT_LE(disk.lent, 3 * kept);
  }
  EXPECT_LT(disk.blocks.size(), 100u);
}

TEST(CommandBlocks, GoWithTheirLastCommand) {
  const LendingDisk disk;
  Command command = CommandBlocks(disk).keep("x=1");
  EXPECT_FALSE(disk.blocks.at(0).expired());
  command = {};
  EXPECT_TRUE(disk.blocks.at(0).expired());
}

TEST(CommandBlocks, OfAnySizeOutliveTheDisk) {
  // 30 MB in all: the later blocks are large enough for huge pages.
  const auto bytes_of = [](std::size_t i) { return std::string(i * 1501, static_cast<char>(i)); };
  std::vector<Command> commands;
  {
    const TemporaryDirectory directory;
    const FileDisk disk = FileDisk::open(directory.path()).value();
    CommandBlocks blocks(disk);
    for (std::size_t i = 0; i < 200; ++i) commands.push_back(blocks.keep(bytes_of(i)));
  }
  for (std::size_t i = 0; i < commands.size(); ++i) {
    EXPECT_TRUE(commands[i] == Command(bytes_of(i))) << i;
  }
}

}  // namespace
}  // namespace raft::storage
