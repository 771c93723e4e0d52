#pragma once
/// @file
/// What the workloads of one cluster share. A restore replaces all of it.

#include <fmt/format.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "sim/campaign/dice.h"
#include "sim/member_sim/clients.h"
#include "sim/member_sim/plan.h"

namespace raft::member_sim {

/// Users other than root. The first has a role of its own name from the start.
inline constexpr const char* limited_user = "alice";
inline constexpr const char* other_user = "bob";

/// A state to start a cluster from, and the model of it.
struct SavedState {
  member::Backup state = {};  ///< null: an empty cluster
  Model model = {};
};

struct World {
  World(const Plan& run, Report& findings, Millis start, const SavedState& initial);

  const Plan& plan;
  Report& report;
  SimulatedCluster cluster;
  History history;
  Health health{cluster};
  Clients clients{cluster, history, health, report};

  Millis now() const { return cluster.now(); }
  const Model& model() const { return history.model(); }
  /// Whether the plan is over, so that clients must wind down.
  bool ending() const { return now() >= plan.length; }
  void count(Counter counter) { ++report.coverage[counter]; }

  template <class... Arguments>
  void fail(Guarantee guarantee, fmt::format_string<Arguments...> text, Arguments&&... arguments) {
    report.fail(now(), guarantee, fmt::format(text, std::forward<Arguments>(arguments)...));
  }
  /// Describes what the current step of the plan does.
  template <class... Arguments>
  void note(fmt::format_string<Arguments...> text, Arguments&&... arguments) {
    cluster.note(text, std::forward<Arguments>(arguments)...);
  }
  /// Sends a request as a step of the plan.
  void send(Host& host, member::Request request, Clients::Then then = {}, CallOptions options = {});

  /// A running host, if there is any.
  Host& any_host(Dice& dice);
  /// The leader with this probability, if there is one, and otherwise any_host().
  Host& leader_or_any(Dice& dice, unsigned percent);
  std::string any_key(Dice& dice) const {
    return fmt::format("k{}", dice.number(0, plan.keys - 1));
  }
  /// A `key` and a `range_end` that cover one or more of the clients' keys, and no lock.
  std::pair<std::string, std::string> any_keys(Dice& dice) const;
  /// One of the latest leases, which may have ended, or 0 if there has been none.
  store::LeaseId any_lease(Dice& dice) const;
  /// If the plan has authentication, a caller other than root with this probability.
  member::Credentials any_caller(Dice& dice, unsigned percent) const;
  /// Sometimes with another caller, a short timeout, a cancellation or `require_leader`.
  CallOptions any_options(Dice& dice) const;
  /// The least true time that passes while any member's clock advances by `local`.
  Millis at_least(Millis local) const;
  /// The most.
  Millis at_most(Millis local) const;
};

/// One kind of client, and the checks of its guarantees.
class Workload {
 public:
  explicit Workload(World& world) : world_(world) {}
  virtual ~Workload() = default;
  Workload(const Workload&) = delete;
  Workload& operator=(const Workload&) = delete;

  /// Ignores the actions of other workloads.
  virtual void perform(Action action, Dice& dice) = 0;
  /// Called every `poll_interval`.
  virtual void poll() {}
  /// After the end of the plan: describes something that has yet to happen, if anything has.
  virtual std::optional<std::string> unfinished() { return std::nullopt; }
  /// The last checks, once nothing is unfinished.
  virtual void finish() {}

 protected:
  World& world_;
};

}  // namespace raft::member_sim
