#pragma once
/// @file
/// Moves snapshots between a ServerCore and a state machine that is a value with an image
/// (core/state_image.h). Each call handles one chunk, so the caller can run it between inputs.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "raft/core/ensure.h"
#include "raft/core/snapshot.h"
#include "raft/core/state_image.h"
#include "raft/storage/snapshot_recovery.h"

namespace raft {

/// A regular value. If the machine has no image, no snapshot can be restored.
template <class Machine>
class MachineSnapshots {
 public:
  /// Pass this to ServerCore::start(), and then call recovered().
  storage::VisitPiece reader() {
    restoring_.emplace();
    return [this](std::string_view chunk) { restoring_->add(chunk); };
  }
  /// The machine that the server starts with.
  std::expected<Machine, storage::Unrecoverable> recovered(const Snapshot& latest) {
    auto machine = latest == Snapshot{} ? std::optional(Machine{}) : restoring_->finish();
    restoring_.reset();
    if (!machine) return std::unexpected(storage::no_state_of_this_machine(latest));
    return *std::move(machine);
  }

  /// Takes a chunk from CoreOutputs::restore. Returns true if it has replaced `machine`.
  bool restore(const SnapshotPiece& chunk, Machine& machine) {
    if (chunk.offset == 0) restoring_.emplace();
    restoring_->add(chunk.bytes);
    if (!chunk.last()) return false;
    auto restored = restoring_->finish();
    restoring_.reset();
    ensure(restored.has_value(), "a snapshot that a machine of the same kind has made");
    machine = *std::move(restored);
    return true;
  }

  /// Begins a snapshot of `machine`, which has applied the entries up to core.applied_index().
  bool begin(auto& core, const Machine& machine)
    requires SnapshotableMachine<Machine>
  {
    if constexpr (requires { machine.has_backlog(); }) {
      if (machine.has_backlog()) return false;  // it has yet to finish an applied entry
    }
    const LogIndex last = core.applied_index();
    return core.can_snapshot(last) && core.begin_snapshot(last, image_.emplace(machine).size());
  }
  /// Writes the next chunk of that snapshot, if the server wants one.
  void write(auto& core) {
    if (const std::uint64_t size = core.snapshot_bytes_wanted(); size > 0) {
      core.write_snapshot(image_->next(size));
    }
    if (!core.writing_snapshot()) image_.reset();
  }

 private:
  struct NoImage {
    void add(std::string_view) {}
    std::optional<Machine> finish() const { return std::nullopt; }
    std::string next(std::uint64_t) const { return {}; }
  };
  template <class T>
  using IfImage = std::conditional_t<SnapshotableMachine<Machine>, T, NoImage>;

  std::optional<IfImage<ImageOf<Machine>>> image_;
  std::optional<IfImage<RestoringOf<Machine>>> restoring_;
};

}  // namespace raft
