#pragma once
/// @file
/// One batch of calls into the application. It is all that the state machine's thread shares with
/// the rest of the replica, so the calls can take any time.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/log.h"
#include "raft/core/move_only_function.h"
#include "raft/core/snapshot.h"
#include "raft/net/replica_types.h"
#include "raft/net/state_machine.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

using Callback = MoveOnlyFunction<void(Result)>;

/// A finished request, whose caller has not been told yet.
struct Completion {
  Callback done;
  Result result;
};

/// A read for which the state is recent enough.
struct Query {
  RequestId id = 0;
  std::string text;
};

/// What the rest of the replica knows about the state machine.
struct MachineInfo {
  std::uint32_t declared_version = 0;
  bool has_deterministic_results = true;
  std::uint32_t version = 0;  ///< in effect
  bool extended = false;      ///< the state includes an entry of EntryKind::extension
  std::uint64_t request_id_bytes = 0;
};

/// MachineScheduler fills in the first half, and MachineRunner the second. Reuse the object, so
/// that its vectors are allocated once.
struct MachineWork {
  enum class Kind : std::uint8_t { callbacks, apply, snapshot, restore, leadership };

  Kind kind = Kind::callbacks;
  std::vector<Completion> callbacks;
  std::vector<Entry> entries;  ///< to apply, before the queries
  LogIndex first_index;        ///< of those
  std::vector<Query> queries;
  Snapshot snapshot;   ///< to restore
  bool leads = false;  ///< for StateMachine::leadership_changed()

  std::vector<Result> results;           ///< one for each entry that was applied in the time slice
  std::vector<std::uint32_t> checksums;  ///< of those, if they are deterministic
  std::vector<Result> answers;           ///< one for each query that ran in the time slice
  MachineInfo machine;                   ///< afterwards
  std::chrono::nanoseconds apply_start{0};
  std::chrono::nanoseconds apply_end{0};
  SnapshotView view;
  std::optional<std::string> failure;  ///< the replica must stop
};

}  // namespace raft::net
