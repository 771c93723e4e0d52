#include "sim/member_sim/world.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

#include "sim/member_sim/request_words.h"

namespace raft::member_sim {
namespace {

// A restored cluster gets new IDs, and its members new seeds.
ClusterSettings settings_at(const Plan& plan, Millis start) {
  ClusterSettings settings = plan.cluster;
  settings.seed = stirred(settings.seed) + static_cast<std::uint64_t>(start.count());
  return settings;
}

}  // namespace

World::World(const Plan& run, Report& findings, Millis start, const SavedState& initial)
    : plan(run),
      report(findings),
      cluster(settings_at(run, start), findings, start, initial.state.get()),
      history(initial.model, findings) {
  cluster.hooks.applied = [this](const Host& host, LogIndex index, std::string_view command) {
    history.applied(host, index, command, now());
  };
  cluster.hooks.shutting_down = [this](const Host& host) { health.expect_transfer(host); };
}

void World::send(Host& host, member::Request request, Clients::Then then, CallOptions options) {
  if (report.recording) {
    const auto& cancel = options.cancel_after;
    const std::string caller = describe(options.context.credentials);
    note("{}{} at {}{}", caller == "root" ? "" : "as " + caller + ", ", describe(request),
         host.name, cancel ? ", and cancel it after " + in_seconds(*cancel) : "");
  }
  clients.send(host, std::move(request), std::move(then), std::move(options));
}

Host& World::any_host(Dice& dice) { return SimulatedCluster::host_of(cluster.any_machine(dice)); }

Host& World::leader_or_any(Dice& dice, unsigned percent) {
  return SimulatedCluster::host_of(cluster.leader_or_any(dice, percent));
}

std::pair<std::string, std::string> World::any_keys(Dice& dice) const {
  const std::string key = any_key(dice);
  const std::string other = any_key(dice);
  if (dice.chance(35)) return {"k", "l"};
  if (dice.chance(50) || other <= key) return {key, ""};
  return {key, other + "~"};
}

store::LeaseId World::any_lease(Dice& dice) const {
  const std::vector<Model::Lease>& leases = model().leases();
  const std::size_t age = dice.number(0, 2);
  return leases.empty() ? 0 : leases[leases.size() - 1 - age % leases.size()].id;
}

member::Credentials World::any_caller(Dice& dice, unsigned percent) const {
  if (!plan.auth || !dice.chance(percent)) return member::CommonName{"root"};
  const std::string user = dice.chance(85) ? limited_user : other_user;
  if (dice.chance(70)) return member::CommonName{user};
  if (dice.chance(70)) return member::SignedToken{{{user, model().auth().revision}}};
  if (dice.chance(70)) return member::Anonymous{};
  return member::SignedToken{};
}

CallOptions World::any_options(Dice& dice) const {
  CallOptions options{{any_caller(dice, 10)}};
  options.context.require_leader = dice.chance(10);
  if (dice.chance(10)) options.context.timeout = any_millis(dice, 0, 1500);
  if (dice.chance(5)) options.cancel_after = any_millis(dice, 0, 30);
  return options;
}

// Clocks are read in whole milliseconds.
Millis World::at_least(Millis local) const {
  return local * 1000 / static_cast<std::int64_t>(1000 + plan.max_drift) - Millis(2);
}

Millis World::at_most(Millis local) const {
  return local * 1000 / static_cast<std::int64_t>(1000 - plan.max_drift) + Millis(2);
}

}  // namespace raft::member_sim
