#pragma once
/// @file
/// A state machine's state as bytes, so that it can be kept in a snapshot and taken up again, here
/// or on another server. Paper section 7; dissertation section 5.1.

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/state_machine.h"

namespace raft {

/// The state of one moment, as bytes, which come out piece by piece while the machine goes on. Made
/// of a machine; equal states have equal bytes. Each machine that is to be kept in snapshots
/// specialises it.
template <class Machine>
class ImageOf;

/// Makes a machine of an image's bytes, however they are cut. Specialised like ImageOf.
template <class Machine>
class RestoringOf;

/// A machine whose state can be kept in a snapshot.
template <class Machine>
concept SnapshotableMachine = StateMachine<Machine> &&
    requires(const Machine& machine, ImageOf<Machine> image, RestoringOf<Machine> restoring,
             std::string_view piece) {
  ImageOf<Machine>(machine);
  { image.size() } -> std::same_as<std::uint64_t>;               // what is still to come, in bytes
  { image.next(std::uint64_t{}) } -> std::same_as<std::string>;  // at most so many; empty: the end
  restoring.add(piece);
  { restoring.finish() } -> std::same_as<std::optional<Machine>>;  // none: they are no state
};

}  // namespace raft
