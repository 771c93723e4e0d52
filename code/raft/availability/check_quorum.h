#pragma once
/// @file
/// A leader that no majority answers cannot commit anything, and keeps the others from electing one
/// that could, as long as they hear it. So it leaves office when a majority has been silent for an
/// election timeout. Dissertation section 6.2, last paragraph.
///
/// Likewise when its own disk has been silent for so long. A leader that sends before it has saved
/// can be heard, and the others may even commit without its disk; but no client hears of it, since
/// answers wait for that disk.

#include <concepts>
#include <cstdint>
#include <optional>
#include <tuple>

#include "raft/availability/parallel_write.h"
#include "raft/core/server_set.h"
#include "raft/election/election.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// A leader is as patient with its followers as they are with it.
struct CheckQuorum {
  using builds_on = After<Election, Replication, IfListed<ParallelWrite>>;
  using hears = Events<Elected, Every<Current>, Tick>;

  explicit CheckQuorum(const Setup&) {}

  ServerSet heard;                ///< since the last look
  std::uint32_t unheard_for = 0;  ///< ticks since then
  LogIndex awaited;  ///< the first entry that its disk still had to write at the last look; 0: none

  // [look]
  void on(const Elected&, auto& node) { look_again_later(node); }

  template <class M>
  void on(const Current<M>& message, auto& node) {
    if (!node.leads()) return;
    // These two do not wait for the sender's disk, so they don't show that it can store entries.
    if constexpr (std::same_as<M, VerifyLeaderReply> || std::same_as<M, ReadIndex>) return;
    heard.add(message.from);
    // Two leaders in one term: a vote was damaged on its way. A later term must decide.
    if constexpr (std::same_as<M, AppendEntries>) node.follow(std::nullopt, node);
  }

  void on(const Tick&, auto& node) {
    if (!node.leads() || ++unheard_for < node.election_timer.timeout()) return;
    const bool enough = disk_answers(node) && node.agreed(Decision{heard.with(node.me)});
    look_again_later(node);
    if (!enough) node.follow(std::nullopt, node);
  }

  void look_again_later(const auto& node) {
    heard = {};
    unheard_for = 0;
    awaited = on_disk(node) < node.log.last_index() ? on_disk(node).next() : LogIndex{};
  }
  // [look]-end

  // Only a leader that sends before it has saved can be heard while its disk stands still.
  template <class NodeType>
  static LogIndex on_disk(const NodeType& node) {
    if constexpr (std::derived_from<NodeType, ParallelWrite>) {
      return node.written;
    } else {
      return node.log.last_index();
    }
  }
  // What came after the last look may have come just now.
  bool disk_answers(const auto& node) const { return on_disk(node) >= awaited; }

  auto fields() const { return std::tie(heard, unheard_for, awaited); }
  friend bool operator==(const CheckQuorum&, const CheckQuorum&) = default;
};

}  // namespace raft
