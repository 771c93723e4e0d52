#include "raft/storage/command_blocks.h"

#include <algorithm>
#include <bit>

namespace raft::storage {

Command CommandBlocks::keep(std::string_view bytes) {
  if (bytes.empty()) return {};
  if (bytes.size() > room_.size()) begin_block(bytes.size());
  char* const place = room_.data();
  std::copy(bytes.begin(), bytes.end(), place);
  room_ = room_.subspan(bytes.size());
  kept_ += bytes.size();
  return Command(block_, {place, bytes.size()});
}

void CommandBlocks::begin_block(std::size_t at_least) {
  // One command that stays holds its whole block, so blocks must not grow for ever.
  constexpr std::size_t largest = std::size_t{16} << 20;
  const std::size_t size = std::max(at_least, std::min(std::bit_floor(kept_ / 4), largest));
  block_ = disk_.memory(size);
  room_ = {block_.get(), size};
}

}  // namespace raft::storage
