#include "raft/coordination/successor_search.h"

#include <algorithm>

namespace raft::coordination {

void SuccessorSearch::start() {
  if (search_ || !server_.leads() || server_.transferring()) return;
  search_ = {probe_.start(), server_.commit_index()};
}

void SuccessorSearch::poll(ServerSet avoided) {
  if (!tried_.empty() && !server_.leads()) tried_ = {};
  if (search_ && (!server_.leads() || probe_.expired(search_->round))) search_.reset();
  if (search_) choose_successor(*search_, avoided);
}

// The first voter to respond may be far behind, so wait a little for a better one.
void SuccessorSearch::choose_successor(Search search, ServerSet avoided) {
  const ServerSet responsive =
      (probe_.responsive(search.round) & server_.configuration().voters).without(server_.slot());
  const bool waited =
      server_.ticks() - search.round.started >= server_.timing().election_timeout_min / 2;
  // A voter whose disk is stuck responds but cannot take over, so give each voter a turn.
  if (waited && tried_.contains_all(responsive)) tried_ = {};
  const ServerSet candidates = responsive - tried_ - (waited ? ServerSet{} : avoided);
  if (candidates.empty()) return;
  const auto match_index = [this](ServerId voter) { return server_.match_index(voter); };
  const ServerId best = std::ranges::max(candidates, {}, match_index);
  if (match_index(best) < search.commit_index && !waited) return;
  tried_.add(best);
  server_.transfer_leadership(best);
  search_.reset();
}

}  // namespace raft::coordination
