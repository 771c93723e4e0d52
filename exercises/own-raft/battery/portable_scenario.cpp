#include "portable_scenario.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/core/majority.h"
#include "sim/scenario/scenario.h"

namespace raft {
namespace {

// In longest election timeouts. These are the fuzzer's own limits (campaign/demands.cpp).
constexpr std::uint64_t recovery_limit = 20, disrupted_recovery_limit = 300;

template <class... Kinds>
bool is_action(const Action& action) {
  return (std::holds_alternative<Kinds>(action) || ...);
}

bool cannot_fail(const Action& action) {
  if (const auto* disk = std::get_if<action::ChangeDisk>(&action)) return !disk->server;
  if (const auto* heal = std::get_if<action::Heal>(&action)) return !heal->server;
  return begins_stage(action) ||
         is_action<action::RunFor, action::ChangeNetwork, action::Clients, action::StopClients>(
             action);
}

// Everything that the faults can have done, whichever of them a Raft let happen.
struct FaultEffects {
  explicit FaultEffects(const PortableScenario& scenario)
      : known(ServerSet::first(scenario.servers)), configurations{known} {
    for (const std::string& line : scenario.faults) {
      const auto statement = parse_statement(line, {.servers = known});
      if (!statement || !*statement) continue;
      lines.push_back(line);
      note((*statement)->action);
    }
  }

  void note(const Action& action) {
    if (const auto* crash = std::get_if<action::Crash>(&action)) crashed = crashed | crash->servers;
    if (const auto* pause = std::get_if<action::Pause>(&action)) paused = paused | pause->servers;
    if (const auto* clock = std::get_if<action::SetClock>(&action)) skewed.add(clock->server);
    if (const auto* join = std::get_if<action::Join>(&action)) known.add(join->server);
    if (const auto* add = std::get_if<action::Add>(&action)) {
      known.add(add->server);
      reconfigure([&](ServerSet voters) { return voters | ServerSet{add->server}; });
    }
    if (const auto* remove = std::get_if<action::Remove>(&action)) {
      reconfigure([&](ServerSet voters) { return voters.without(remove->server); });
    }
    if (const auto* set = std::get_if<action::SetVoters>(&action)) {
      known = known | set->voters;
      reconfigure([&](ServerSet) { return set->voters; });
      replaces_voters = true;
    }
    cuts |= is_action<action::Cut, action::Partition, action::Isolate>(action);
    holds |= is_action<action::Hold>(action);
    network |= is_action<action::ChangeNetwork>(action);
    disks |= is_action<action::ChangeDisk>(action);
    clients |= is_action<action::Clients>(action);
  }

  // The server that gets the request can have any earlier configuration, and can reject it.
  void reconfigure(const auto& change) {
    for (const ServerSet before : std::vector(configurations)) {
      const ServerSet after = change(before);
      if (after.empty() || std::ranges::count(configurations, after) > 0) continue;
      configurations.push_back(after);
    }
  }

  ServerSet known;
  std::vector<ServerSet> configurations;
  std::vector<std::string> lines;
  ServerSet crashed, paused, skewed;
  bool replaces_voters = false;
  bool cuts = false, holds = false, network = false, disks = false, clients = false;
};

std::uint64_t longest_election_timeout(const PortableScenario& scenario) {
  StageSetup setup;
  for (const std::string& line : scenario.settings) begin_with(statement_of(line).action, setup);
  return setup.timing.election_timeout_max;
}

void append_recovery(const PortableScenario& scenario, const FaultEffects& effects,
                     std::vector<std::string>& lines) {
  const auto for_each = [&](ServerSet servers, std::string_view verb, std::string_view rest = "") {
    for (const ServerId server : servers) {
      lines.push_back(fmt::format("try {} {}{}", verb, to_string(server), rest));
    }
  };
  const ServerSet working = effects.known - scenario.down;
  lines.push_back(fmt::format("note \"The faults end. {} can work and reach each other.\"",
                              to_string(working)));
  for_each(effects.known & scenario.down, "crash");
  if (effects.clients) lines.emplace_back("stop clients");
  if (effects.cuts) lines.emplace_back("heal");
  if (effects.holds) lines.emplace_back("release");
  if (effects.network) lines.emplace_back("network delay 1..5ms loss 0% duplicate 0%");
  if (effects.disks) lines.emplace_back("disk well");
  for_each(effects.skewed & working, "clock", " x1");
  for_each(effects.paused & working, "resume");
  for_each(effects.crashed & working, "restart");
  const bool disrupted = scenario.allows_for_disruption && effects.configurations.size() > 1;
  const std::uint64_t timeouts = disrupted ? disrupted_recovery_limit : recovery_limit;
  const std::uint64_t timeout = longest_election_timeout(scenario);
  lines.push_back(fmt::format("agree probe=1 within {}ms", timeouts * timeout));
  if (scenario.demand != PortableScenario::Demand::stable_leader) return;
  constexpr std::string_view caption = "\"Nothing disturbs the leader now.\"";
  lines.push_back(fmt::format("run {}ms", 4 * timeout));
  lines.push_back(fmt::format("agree probe=2 within {}ms", timeouts * timeout));
  lines.push_back(fmt::format("run {}ms", timeout));
  lines.push_back(fmt::format("note {}", caption));
  lines.push_back(fmt::format("run {}ms", 4 * timeout));
  lines.push_back(fmt::format("expect sent RequestVote = 0 since {}", caption));
}

}  // namespace

std::optional<std::string> portable_line(const std::string& line) {
  const Statement statement = statement_of(line);
  if (is_action<action::Expect, action::Note>(statement.action)) return std::nullopt;
  return statement.tolerant || cannot_fail(statement.action) ? line : "try " + line;
}

PortableScenario PortableScenario::from(std::span<const std::string> fuzzer_lines) {
  PortableScenario scenario;
  for (const std::string& line : fuzzer_lines) {
    const Action action = statement_of(line).action;
    if (const auto* servers = std::get_if<action::Servers>(&action)) {
      scenario.servers = servers->count;
    } else if (const auto* seed = std::get_if<action::Seed>(&action)) {
      scenario.seed = seed->seed;
    } else if (begins_stage(action)) {
      scenario.settings.push_back(line);
    } else if (auto fault = portable_line(line)) {
      scenario.faults.push_back(*std::move(fault));
    }
  }
  return scenario;
}

std::vector<std::string> PortableScenario::lines() const {
  const FaultEffects effects(*this);
  std::vector<std::string> all = {fmt::format("servers {}", servers), fmt::format("seed {}", seed)};
  all.insert(all.end(), settings.begin(), settings.end());
  all.insert(all.end(), effects.lines.begin(), effects.lines.end());
  if (recovers()) append_recovery(*this, effects, all);
  if (demand == Demand::linearizability) all.emplace_back("expect linearizable");
  all.emplace_back("expect safe");
  return all;
}

bool PortableScenario::is_fair() const {
  if (!recovers()) return true;
  const FaultEffects effects(*this);
  if (demand == Demand::stable_leader && effects.configurations.size() > 1) return false;
  // A Raft may replace the voters one at a time, in any order.
  if (effects.replaces_voters) return down.empty();
  return std::ranges::all_of(effects.configurations,
                             [&](ServerSet voters) { return has_majority(voters - down, voters); });
}

}  // namespace raft
