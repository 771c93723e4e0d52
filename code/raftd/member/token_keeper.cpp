#include "raftd/member/token_keeper.h"

#include <utility>

namespace raft::member {

void TokenKeeper::poll() {
  report();
  if (!core_.raft.leads() || term_ != core_.raft.term()) last_used_.clear();
  term_ = core_.raft.term();
  if (core_.raft.leads()) expire();
}

void TokenKeeper::report() {
  if (unreported_.empty() || cluster_.leader() == 0) return;
  core_.send(cluster_.leader(), TokensUsed{{unreported_.begin(), unreported_.end()}});
  unreported_.clear();
}

// The next poll starts the timer again, with a fresh reading of the clock.
void TokenKeeper::receive(const TokensUsed& report) {
  for (const std::string& hash : report.hashes) last_used_.erase(hash);
}

void TokenKeeper::expire() {
  const auto& sessions = core_.users().sessions();
  std::erase_if(last_used_, [&](const auto& entry) { return !sessions.contains(entry.first); });
  // A use is reported up to one heartbeat interval late.
  const auto grace =
      core_.duration_of(std::uint64_t{2} * core_.settings.raft.timing.heartbeat_interval);
  for (const auto& [hash, session] : sessions) {
    const auto last_used = last_used_.try_emplace(hash, core_.now.monotonic).first->second;
    if (core_.now.monotonic < last_used + core_.settings.token_ttl + grace) continue;
    if (!ending_.insert(hash).second) continue;
    core_.propose_as_leader(AuthRequest{security::KeepSession{.token_hash = hash}},
                            [this, ended = hash](const Response&) { ending_.erase(ended); });
  }
}

}  // namespace raft::member
