#pragma once
/// @file
/// Lets a server's onlooker apply entries itself, to keep typed results or to spread one entry's
/// work over several calls of OldServer::proceed().

#include <concepts>
#include <optional>
#include <string>

#include "raft/core/log.h"
#include "raft/core/state_machine.h"

namespace raft {

/// An onlooker that applies entries. Its apply() must change the machine as execute() would. If
/// can_apply() returns false, a node with ParallelWrite asks again in the next proceed().
template <class Onlooker, class Machine>
concept AppliesEntries = requires(Onlooker onlooker, const Entry& entry, Machine& machine) {
  { onlooker.can_apply(entry, machine) } -> std::same_as<bool>;
  { onlooker.apply(entry, machine) } -> std::same_as<std::optional<std::string>>;
};

/// Whether the entry after `applied` can be applied now.
template <class Machine, class Onlooker>
bool can_apply_next(const Log& log, LogIndex applied, const Machine& machine, Onlooker& onlooker) {
  if constexpr (AppliesEntries<Onlooker, Machine>) {
    return onlooker.can_apply(log[applied.next()], machine);
  } else {
    return true;
  }
}

template <class Machine, class Onlooker>
std::optional<std::string> apply_entry(const Entry& entry, Machine& machine, Onlooker& onlooker) {
  if constexpr (AppliesEntries<Onlooker, Machine>) {
    return onlooker.apply(entry, machine);
  } else {
    return execute(entry, machine);
  }
}

/// Whether the machine has yet to finish an applied entry, so that no snapshot can be taken.
template <class Machine>
bool has_backlog(const Machine& machine) {
  if constexpr (requires { machine.has_backlog(); }) {
    return machine.has_backlog();
  } else {
    return false;
  }
}

}  // namespace raft
