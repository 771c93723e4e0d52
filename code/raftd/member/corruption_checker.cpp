#include "raftd/member/corruption_checker.h"

#include <fmt/format.h>

#include <cstdint>
#include <utility>
#include <variant>

namespace raft::member {

void CorruptionChecker::tick() {
  const std::uint64_t interval = core_.settings.hash_interval;
  if (interval == 0 || core_.ticks % interval != 0 || !core_.raft.leads()) return;
  if (core_.store().alarmed(store::AlarmType::corrupt) || std::exchange(hashing_, true)) return;
  core_.submit(HashRequest{}, {.credentials = Internal{}}, [this](const Response& response) {
    hashing_ = false;
    if (!response.result) return;
    const auto& mine = std::get<store::StateHash>(*response.result);
    cluster_.broadcast(LeaderHash{mine.hash, mine.revision, mine.compacted});
  });
}

// Hashes are comparable only at the same compaction. The next check will do if they are not.
void CorruptionChecker::receive(const LeaderHash& leader) {
  if (std::exchange(hashing_, true)) return;
  const auto compare = [this, leader](const Response& response) {
    hashing_ = false;
    if (!response.result) return;
    const auto& mine = std::get<store::StateHash>(*response.result);
    if (mine.compacted != leader.compacted || mine.hash == leader.hash || !alarm_.raise()) return;
    core_.log(LogLevel::error,
              fmt::format("hash mismatch with the leader at revision {}; raising the CORRUPT alarm",
                          leader.revision));
  };
  core_.submit(HashRequest{.revision = leader.revision, .linearizable = true},
               {.credentials = Internal{}}, compare);
}

}  // namespace raft::member
