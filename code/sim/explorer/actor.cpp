#include "sim/explorer/actor.h"

namespace raft {

void Wake::begin(std::shared_ptr<const Memory> before, std::size_t servers) {
  messages.clear();
  reads.clear();
  violation.reset();
  occurrences.clear();
  before_ = std::move(before);
  after_.reset();
  if (servers == servers_) return;
  servers_ = servers;
  own_names_ = {};
  for (unsigned i = 0; i < servers; ++i) own_names_.call({static_cast<std::uint8_t>(i + 1)}, i);
}

Invariants& Wake::invariants() {
  if (!after_) after_ = memories_.copy_of(*before_);
  return after_->invariants;
}

}  // namespace raft
