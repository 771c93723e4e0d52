#include "raft/storage/saved_state.h"

#include <utility>

#include "raft/storage/recovery.h"

namespace raft::storage {

std::expected<Saved, Unrecoverable> read_saved_state(const DiskReader& disk, const LogOwner& owner,
                                                     const VisitPiece& visit) {
  const auto found = recover_snapshot(disk, owner, visit);
  if (!found) return std::unexpected(found.error());
  auto recovered = recover(disk, {.owner = owner});
  if (!recovered) return std::unexpected(recovered.error());
  Saved saved = std::move(recovered->saved);
  saved.snapshot = found->snapshot;
  if (auto missing = missing_between(saved.snapshot, saved.log)) {
    return std::unexpected(*std::move(missing));
  }
  // A crash while a leader's snapshot is installed can leave the log that it was to replace.
  if (saved.log.holds(saved.snapshot.last)) {
    saved.log.compact(saved.snapshot.last.index);
  } else {
    saved.log.reset(saved.snapshot.last);
  }
  return saved;
}

}  // namespace raft::storage
