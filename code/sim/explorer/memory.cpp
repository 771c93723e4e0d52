#include "sim/explorer/memory.h"

namespace raft {

std::shared_ptr<Memory> Memories::copy_of(const Memory& memory) {
  for (std::size_t tried = 0; tried < memories_.size(); ++tried) {
    const auto& unused = memories_[next_];
    if (unused.use_count() == 1) {
      unused->invariants = memory.invariants;
      unused->digests.forget();
      return unused;
    }
    next_ = (next_ + 1) % memories_.size();
  }
  return memories_.emplace_back(std::make_shared<Memory>(memory.invariants));
}

}  // namespace raft
