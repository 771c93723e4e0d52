#pragma once
/// @file
/// Records the steps of the library's Raft, with the names that raft.h and progress.h give its
/// variables. `node` is the simulator's copy of a Raft, whose marks report the lines that run.

#include <array>
#include <concepts>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include "analysis/invariants/raft_view.h"
#include "sim/plain_host/step_recorder.h"
#include "sim/simulation/input.h"

namespace raft::library_steps {

/// A variable that changes in almost every step, most of which are idle ticks.
struct Counter {
  const char* name;
  std::uint64_t value;
};
using Counters = std::array<Counter, 7>;

/// Collects variables or a message's fields, as text.
struct Values {
  NamedValues values;

  void add(const char* name, std::string text);
  void add(const char* name, std::uint64_t number);
  void add(const char* name, LogIndex index);
  void add(const char* name, LogPosition position);
  void add(const char* name, bool flag);
  void add(const char* name, ServerSet servers);
  void add(const char* name, const Snapshot& snapshot);
  void add(const char* name, const IncomingSnapshot& incoming);
  void add(const char* name, const PendingChange& change);
  void add(const char* name, std::span<const PendingRead> reads);
  template <class Value>
  void add(const char* name, const std::optional<Value>& value) {
    value ? add(name, *value) : add(name, std::string("none"));
  }
  /// Adds one map for each field of Progress.
  void add_followers(std::span<const Progress> followers);
};

/// The variables that the plain Raft has too.
Values shared_variables(const View& view);

Counters counters_of(const auto& node) {
  return {{{"ticks_since_leader", node.ticks_since_leader},
           {"ticks_since_check", node.ticks_since_check},
           {"ticks_since_forward", node.ticks_since_forward},
           {"transfer_ticks_left", node.transfer_ticks_left},
           {"round_ticks", node.round_ticks},
           {"lease_ticks_left", node.lease_ticks_left},
           {"uncommitted.bytes()", node.uncommitted.bytes()}}};
}

[[gnu::cold]] NamedValues variables_of(const auto& node) {
  Values variables = shared_variables(view_of(node));
  // A reader's saved copy may be older than a field, but the library must have each.
#define RAFT_ADD_VARIABLE(name)             \
  static_assert(requires { &Raft::name; }); \
  if constexpr (requires { node.name; }) variables.add(#name, node.name)
  RAFT_ADD_VARIABLE(last_applied);
  RAFT_ADD_VARIABLE(written_index);
  RAFT_ADD_VARIABLE(votes);
  RAFT_ADD_VARIABLE(pre_votes);
  RAFT_ADD_VARIABLE(poll);
  variables.add_followers(node.followers);
  RAFT_ADD_VARIABLE(peers);
  RAFT_ADD_VARIABLE(pending_change);
  RAFT_ADD_VARIABLE(snapshot);
  RAFT_ADD_VARIABLE(snapshot_corrupt);
  RAFT_ADD_VARIABLE(incoming);
  RAFT_ADD_VARIABLE(pending_reads);
  RAFT_ADD_VARIABLE(round);
  RAFT_ADD_VARIABLE(confirmed_round);
  RAFT_ADD_VARIABLE(confirmations);
  RAFT_ADD_VARIABLE(lease_revoked);
  RAFT_ADD_VARIABLE(forwarded_batch);
  RAFT_ADD_VARIABLE(responded);
  RAFT_ADD_VARIABLE(awaited_write);
  RAFT_ADD_VARIABLE(timeout_now_sent);
#undef RAFT_ADD_VARIABLE
  variables.add("transfer_target",
                node.is_transferring() ? to_string(node.transfer_target) : "none");
  variables.add("ticks", std::uint64_t{node.ticks});
  variables.add("election_timeout", std::uint64_t{node.election_timeout});
  variables.add("settings.timing.heartbeat_interval",
                std::uint64_t{node.settings.timing.heartbeat_interval});
  for (const auto& [name, value] : counters_of(node)) variables.add(name, value);
  return std::move(variables.values);
}

/// Each begins the recording of a step. A server starts with what it has saved.
void begin(const Input& input);
void begin(const ServerEvent& event);
void begin(const Saved& saved);

/// Adds the step to the trace.
void end(NamedValues variables, const Counters& before, const Effects& effects,
         const Occurrences& occurrences);

/// Calls `take_step`, which passes the input to the node and fills in the effects and occurrences.
/// Call this only if plain_host::is_recording().
void record(const auto& node, const auto& input, const Effects& effects,
            const Occurrences& occurrences, const auto& take_step) {
  const Counters before = counters_of(node);
  const std::uint32_t ticks = node.ticks;
  const std::uint32_t ticks_since_check = node.ticks_since_check;
  const bool was_transferring = node.is_transferring();
  begin(input);
  plain_host::note_ticks(ticks);
  take_step();

  if constexpr (std::same_as<decltype(input), const Input&>) {
    const bool timer_fired = node.ticks <= ticks || node.ticks_since_check < ticks_since_check ||
                             node.is_transferring() != was_transferring;
    const bool is_idle = !timer_fired && effects.empty() && occurrences.empty();
    if (is_idle && std::holds_alternative<Tick>(input)) return;
  }
  end(variables_of(node), before, effects, occurrences);
}

}  // namespace raft::library_steps
