#include "raftd/datadir/revision_bump.h"

#include <fmt/format.h>

#include "raftd/datadir/backup.h"

namespace raft::service {
namespace {

// Far below the limit of 2^63, so that neither a bump nor later writes can overflow.
constexpr store::Revision max_bumped_revision = store::Revision{1} << 62;

// An earlier time means that the clock is not set, as on a machine that starts in 1970.
constexpr std::chrono::sys_days earliest_plausible_time = std::chrono::year(2025) / 1 / 1;

}  // namespace

std::expected<store::Revision, std::string> safe_revision_bump(
    store::Revision revision, std::chrono::system_clock::time_point now) {
  const store::Revision target =
      std::chrono::floor<std::chrono::microseconds>(now).time_since_epoch().count();
  if (now >= earliest_plausible_time && target > revision) return target - revision;
  return std::unexpected(fmt::format(
      "cannot choose a revision bump: this machine's clock is behind, or an earlier bump raised "
      "the revision ({}) above the time in microseconds ({}).\nSet the clock, or add "
      "--bump-revision N, where the revision plus N exceeds every revision that a client has seen.",
      revision, target));
}

std::expected<void, std::string> bump_revision(security::GuardedStore& state,
                                               store::Revision bump) {
  if (bump == 0) return {};
  const store::Revision max_bump = max_bumped_revision - state.store().revision();
  if (bump > max_bump) {
    return std::unexpected(fmt::format("--bump-revision must be at most {}", max_bump));
  }
  state = with_bumped_revision(state, bump);
  return {};
}

}  // namespace raft::service
