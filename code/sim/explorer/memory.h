#pragma once
/// @file
/// What the invariants remember of the way to a world. Nearly every move makes another memory, so
/// those that no world has any more are used again.

#include <cstddef>
#include <memory>
#include <vector>

#include "analysis/invariants/invariants.h"
#include "sim/explorer/known_digests.h"

namespace raft {

struct Memory {
  Invariants invariants;
  KnownDigests digests = {};
};

/// Where copies come from. Not for use from two threads at once.
class Memories {
 public:
  std::shared_ptr<Memory> copy_of(const Memory& memory);

 private:
  std::vector<std::shared_ptr<Memory>> memories_;
  std::size_t next_ = 0;
};

}  // namespace raft
