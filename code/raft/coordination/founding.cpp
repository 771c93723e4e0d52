#include "raft/coordination/founding.h"

#include <algorithm>
#include <set>

namespace raft::coordination {

bool Founding::meet(Member peer, std::uint64_t number, const Incarnations& met_by_peer) {
  if (std::ranges::count(founders_, peer) == 0) return false;
  met_by_[peer] = met_by_peer;
  if (met_.find(peer) == number) return false;
  met_.set(peer, number);
  return true;
}

// It is not enough that we have met everyone. A founder that we met long ago may have started over
// since, and the others would then found the cluster with its new directory.
std::vector<std::uint64_t> Founding::missing() const {
  std::set<std::uint64_t> unmet;
  std::set<std::uint64_t> unmet_by_others;
  for (const Member founder : founders_) {
    if (!met_.find(founder)) unmet.insert(founder.id);
    for (const auto& [peer, met] : met_by_) {
      if (met.find(founder) == met_.find(founder)) continue;
      unmet_by_others.insert(founder == self_ ? peer.id : founder.id);
    }
  }
  const std::set<std::uint64_t>& ids = unmet.empty() ? unmet_by_others : unmet;
  return {ids.begin(), ids.end()};
}

}  // namespace raft::coordination
