#pragma once
/// @file
/// What can happen next in a world, and the world that comes of it. A move is one thing that
/// happens to one server: it is what a scenario says on one line (but for a crash and the restart,
/// which are two or three).

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/invariants/violation.h"
#include "sim/explorer/world.h"

namespace raft {

/// One thing that can happen.
struct Move {
  enum class Kind : std::uint8_t {
    deliver,
    time_out,
    propose,
    crash,           ///< and start again
    end_operations,  ///< of its disk, up to one of which it hears
    make_snapshot,
    heartbeat,
    change,
    duplicate,
    drop,
    read,
  };
  Kind kind = Kind::deliver;
  ServerId server = {};     ///< to whom it happens; for a message, its receiver
  std::size_t flight = 0;   ///< its place in World::in_flight
  ServerSet voters = {};    ///< of a change
  unsigned operations = 0;  ///< that its disk ends; of a crash, before that

  friend bool operator==(const Move&, const Move&) = default;
};

/// The command that the next proposal brings: x=1, then x=2 and so on.
std::string next_command(const World& world);

/// Writes all that can happen in `world` into `moves`, always in the same order. Of messages that
/// are equal, the first stands for all.
void list_moves(const Space& space, const World& world, std::vector<Move>& moves);

/// What came of a move: another world, or a broken invariant, or neither. Nothing comes of a move
/// that changes no server and sends nothing: a message that arrives in vain might as well stay on
/// its way for ever.
struct Consequence {
  std::optional<World> world = {};
  std::optional<Violation> violation = {};
};

/// Performs moves. Holds what is needed for a step, so that it is allocated once. Not for use from
/// two threads at once.
class Mover {
 public:
  Consequence perform(const Space& space, const World& world, const Move& move);

 private:
  Actor::Next act(const Space& space, const World& world, const Move& move);

  Wake wake_;
};

}  // namespace raft
