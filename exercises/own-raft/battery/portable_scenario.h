#pragma once
/// @file
/// Scenarios that every correct Raft passes, made from the lines of a fuzzer run.
///
/// The fuzzer looks at the servers before it writes each line, so a line such as `expect leader S2`
/// is justified only in that run. A portable scenario keeps the faults, and demands only what holds
/// in any run: safety, and progress once a majority works and is connected.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/core/server_set.h"

namespace raft {

/// A fuzzer's line in a form that no Raft can fail on. Returns nothing for an expectation or note.
std::optional<std::string> portable_line(const std::string& line);

/// Faults, and the demand that follows them. A regular value.
struct PortableScenario {
  enum class Demand : std::uint8_t {
    safety,
    linearizability,
    recovery,       ///< the faults end, and a command must be committed
    stable_leader,  ///< a recovery, after which no server may start an election
  };

  /// A scenario that demands safety after these lines of a fuzzer run.
  static PortableScenario from(std::span<const std::string> fuzzer_lines);

  /// The scenario's text. It omits the faults that name a server which no earlier line has added.
  std::vector<std::string> lines() const;
  /// Whether every correct Raft meets the demand. For a recovery, `down` must be a minority of
  /// every configuration to which the faults can lead. A stable leader needs fixed membership.
  bool is_fair() const;
  bool recovers() const { return demand >= Demand::recovery; }

  unsigned servers = 0;
  std::uint64_t seed = 0;
  std::vector<std::string> settings = {};  ///< the node, timing and snapshot lines
  std::vector<std::string> faults = {};    ///< any of these can be left out
  Demand demand = Demand::safety;
  ServerSet down = {};  ///< the servers that take no part in the recovery
  /// A removed server can disrupt elections for long, so after a membership change a recovery may
  /// take 15 times as long. A search can turn that off, as long as it checks its result.
  bool allows_for_disruption = true;
};

}  // namespace raft
