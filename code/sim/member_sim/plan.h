#pragma once
/// @file
/// The input of a run: settings, and a schedule of client operations and faults.

#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "sim/member_sim/simulated_cluster.h"

namespace raft::member_sim {

enum class Action : std::uint8_t {
  put,
  delete_keys,
  read,
  transaction,
  compact,
  hash,
  disarm,
  change_roles,
  invalid_request,
  watch,
  reconnect_watch,
  cancel_watch,
  request_progress,
  grant_lease,
  regrant_lease,
  renew_lease,
  revoke_lease,
  query_lease,
  lock,
  observe,
  log_in,
  change_permissions,
  change_users,
  inspect,
  limited_request,
  add_member,
  remove_member,
  change_member,
  interrupt_change,
  move_leader,
  rotate_leaders,
  erase_disk,
  fail_disk,
  backup,
  restore,
  crash,
  shut_down,
  blackout,
  pause,
  partition,
  cut_link,
  degrade_network,
  slow_disk,
  slow_jobs,
  change_clock,
};

/// Its details come from its own seed and the state of the run, so a plan stays valid when other
/// steps are left out.
struct Step {
  Millis at{0};
  Action action = Action::put;
  std::uint64_t seed = 0;
};

struct Plan {
  std::uint64_t seed = 0;
  ClusterSettings cluster = {};
  unsigned keys = 1;             ///< clients use the keys k0, k1 and so on; at most 10
  bool auth = false;             ///< whether the cluster starts with authentication enabled
  std::uint64_t max_drift = 0;   ///< of any clock, in thousandths
  Millis length{0};              ///< all faults end by then, and the cluster must recover
  std::vector<Step> steps = {};  ///< in order of time
};

/// A random duration.
inline Millis any_millis(Dice& dice, std::uint64_t low, std::uint64_t high) {
  return Millis(dice.number(low, high));
}

/// One of the choices, each with the same probability.
template <class Choice>
Choice one_of(Dice& dice, std::initializer_list<Choice> choices) {
  return choices.begin()[dice.number(0, choices.size() - 1)];
}

/// The same seed always gives the same plan.
Plan generate_plan(std::uint64_t seed);

/// The plan's settings, in a few lines.
std::string describe_settings(const Plan& plan);

}  // namespace raft::member_sim
