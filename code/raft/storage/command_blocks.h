#pragma once
/// @file
/// Where the commands of a log that is read are kept. A long log has millions, and to get memory
/// for each by itself takes longer than to read them. So they stand side by side in blocks, and a
/// block goes with the last of its commands.

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>

#include "raft/core/command.h"
#include "raft/storage/disk.h"

namespace raft::storage {

/// Makes commands, which may outlive it and the disk. Blocks grow with what was kept before them:
/// together they are less than three times as large as their commands.
class CommandBlocks {
 public:
  /// @param disk is asked for the blocks' memory
  explicit CommandBlocks(const DiskReader& disk) : disk_(disk) {}

  /// A command with a copy of these bytes.
  Command keep(std::string_view bytes);

 private:
  void begin_block(std::size_t at_least);

  const DiskReader& disk_;
  std::shared_ptr<char[]> block_;
  std::span<char> room_;  // what is left of the block
  std::size_t kept_ = 0;  // bytes, in all blocks
};

}  // namespace raft::storage
