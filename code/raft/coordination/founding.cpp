#include "raft/coordination/founding.h"

#include <algorithm>
#include <ranges>

namespace raft::coordination {

bool Founding::meet(Member peer, std::uint64_t number, const Incarnations& met_by_peer) {
  if (!std::ranges::contains(founders_, peer)) return false;
  met_by_[peer] = met_by_peer;
  if (met_.find(peer) == number) return false;
  met_.set(peer, number);
  return true;
}

// It is not enough that we have met everyone. A founder that we met long ago may have started over
// since, and the others would then found the cluster with its new directory.
std::vector<std::uint64_t> Founding::missing() const {
  std::vector<std::uint64_t> unmet;
  std::vector<std::uint64_t> unmet_by_others;
  for (const Member founder : founders_) {
    const auto number = met_.find(founder);
    const auto agrees = [&](const Incarnations& met) { return met.find(founder) == number; };
    if (!number) unmet.push_back(founder.id);
    if (!std::ranges::all_of(std::views::values(met_by_), agrees)) {
      unmet_by_others.push_back(founder.id);
    }
  }
  return unmet.empty() ? unmet_by_others : unmet;
}

}  // namespace raft::coordination
